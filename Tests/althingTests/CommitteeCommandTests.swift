import API
import Chain
import Cryptography
import KeyTool
import Terminal
import Testing

@testable import ClientCommands
@testable import CommandSupport

@Suite struct CommitteeCommandTests {
    private let chain: ChainInfo
    private let board = Committee.address(electedAs: "board")
    private let other = Committee.address(electedAs: "other")

    init() throws {
        chain = try ChainInfo(Sample.value(TestChain.changes()), electedCommittees: ["board"])
    }

    @Test func `an elected name resolves only if it exists, and never captures a contact`() throws {
        let home = try ScratchFolder()
        #expect(try chain.address("board", home: home.path) == board)
        #expect(throws: CommandError.self) { try chain.address("other", home: home.path) }
        try Keystore(home: home.path).contacts.add(Contacts.Contact(name: "board", address: other))
        #expect(try chain.address("board", home: home.path) == other)
    }

    @Test func `only the derived address is shown as the elected committee`() throws {
        let home = try ScratchFolder()
        var names = NameBook(chain, home: home.path)
        let impostor = chain.description.text(other)
        #expect(names.long(chain.text(board)).hasPrefix("board (elected committee, "))
        names.add([LabelJSON(impostor, kind: "electedCommittee", name: "board")], chain)
        #expect(names.long(impostor.text) == impostor.text)
        names.add([LabelJSON(impostor, kind: "committee", name: "board")], chain)
        #expect(names.long(impostor.text).contains("committee, self-declared, RESEMBLES"))
    }

    @Test func `a suggested command acts for the same committee`() {
        let arguments = ["--as=crew", "--from", "bob"]
        let claim = { NextCommand.text(["stake", "claim"], from: [$0], arguments: arguments) }
        #expect(claim("crew") == "althing stake claim --as crew --from bob")
        #expect(claim("bob") == "althing stake claim --from bob")
    }

    @Test func `the default title names the actions`() {
        let claim = Action.claimStream(StreamID(1))
        #expect(MotionContent.defaultTitle(for: [claim]) == "Claim stream")
        #expect(MotionContent.defaultTitle(for: [claim, claim]) == "Claim stream (2 actions)")
        let draft = ProposalDraft(title: "Logo", body: "", decisions: [], deposit: .zero)
        #expect(MotionContent.defaultTitle(for: [.submitProposal(draft)]) == "Propose: Logo")
    }

    @Test func `a new key takes over the weight of the old one`() {
        let keys = (1...3).map { (byte: UInt8) in
            AccountKey.ed25519(SigningKey(seed: Array(repeating: byte, count: 32)).publicKey)
        }
        let signers = SignerSet(
            keys: [Signer(key: keys[0], weight: 2), Signer(key: keys[1])], threshold: 3)
        let list = { FormerKeys.keys(of: signers, replacing: [keys[0]], with: $0, NameBook([:])) }
        #expect(list(keys[2]) == "\(keys[1].text),\(keys[2].text)=2")
        #expect(list(keys[1]) == "\(keys[1].text)=3")
        #expect(list(nil) == "\(keys[1].text),NEWKEY=2")
    }
}
