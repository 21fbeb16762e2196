import Chain
import Codec
import Cryptography
import Foundation
import Testing

@testable import API

/// What signers and voters read determines what they sign.
@Suite struct ReviewTests {
    private static let chain = ChainDescription(
        chainID: FakeChain().transfer().transaction.chainID, genesisHash: .zero, kind: "main",
        addressPrefix: "alth", symbol: "alt", decimals: 6, genesisTime: Timestamp(0),
        validatorCount: 1)

    private func review(_ action: Action) -> [String] {
        ActionSentences(amount: { "\($0) of asset \($1)" }).lines(ActionJSON(action, Self.chain))
    }

    /// A proof of possession is a signature: any other one only makes the action fail.
    private func proof(in action: Action) -> Signature? {
        if case .staking(.createValidator(let draft)) = action { return draft.consensusKey.proof }
        if case .staking(.rotateKey(let key)) = action { return key.proof }
        return nil
    }

    @Test(arguments: ActionSamples.all)
    func `changing any field changes the review`(action: Action) {
        let (bytes, shown) = (action.encoded(), review(action))
        let hidden = bytes.indices.filter { index in
            var changed = bytes
            changed[index] ^= 1
            guard let other = try? Action(decoding: changed) else { return false }
            return proof(in: other) == proof(in: action) && review(other) == shown
        }
        #expect(hidden == [], "\(shown)")
    }

    @Test func `the web app is tested with the same actions`() throws {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../EndToEnd/Page/vectors/review-vectors.txt")
        let vectors = ActionSamples.all.map { "\($0.name) \($0.encoded().hex)\n" }.joined()
        if ProcessInfo.processInfo.environment["ALTHING_REGENERATE"] == "1" {
            try vectors.write(to: file, atomically: true, encoding: .utf8)
        }
        let isCurrent = try String(contentsOf: file, encoding: .utf8) == vectors
        #expect(isCurrent, "run this test with ALTHING_REGENERATE=1")
    }

    @Test func `user text stays inside its quotation marks`() {
        let draft = ProposalDraft(
            title: "a”\u{202E}b\u{9B}c\nd", body: "", decisions: [], deposit: .zero)
        #expect(review(.submitProposal(draft))[0].hasPrefix("Propose “a'\u{FFFD}b c d” with"))
    }
}
