import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct GenesisInvitationTests {
    private let day = Milliseconds.day
    private let first = InvitationID(1)

    private func invitation(_ number: Int, days: UInt64 = 1) -> GenesisInvitation {
        GenesisInvitation(
            key: Community.signingKey(500 + number).publicKey, amount: .whole(50),
            lifetime: days * day)
    }

    /// Bob has no tokens, and the fixtures can sign for the last invitation.
    private func founded(count: Int = 1, days: UInt64 = 1) throws -> Mainnet {
        try Mainnet(age: 0) { genesis in
            genesis.accounts.removeAll { $0.address == Mainnet.bob }
            genesis.invitations = (1..<count).map { invitation($0, days: days) }
            genesis.invitations.append(
                GenesisInvitation(key: Community.keys[11], amount: .whole(50), lifetime: days * day)
            )
        }
    }

    private func expiries(_ net: Mainnet) -> [Timestamp] {
        Queries.invitations(of: ModuleAccounts.treasury, limit: 100, over: net.chain.state)
            .map(\.invitation.expiry)
    }

    /// Remedy for ALT-04.
    @Test func `a member accepts once, and no founder can cancel`() throws {
        let net = try founded()
        #expect(
            try net.attempt(.cancelInvitation(first), by: Mainnet.alice) == "invitation.not_funder")
        #expect(try net.attempt(.acceptInvitation(first), by: Mainnet.bob) == "ok")
        #expect(net.tokens(of: Mainnet.bob) == 49 && net.treasury == 1_000_000)
        #expect(try net.attempt(.acceptInvitation(first), by: Mainnet.bob) == "invitation.ended")
        try net.send(
            .community(.createInvitation(key: Community.keys[11], amount: .whole(9), lifetime: day))
        )
        #expect(net.tokens(of: InvitationID(2).account) == 9)
        try net.chain.audit()
    }

    @Test(arguments: [(1, 21), (23, 23)] as [(UInt64, UInt64)])
    func `unused funds go to the treasury, at least a week after the opening delay`(
        lifetime: UInt64, end: UInt64
    ) throws {
        let net = try founded(days: lifetime)
        try net.wait(hours: 24 * end - 1)
        #expect(net.tokens(of: first.account) == 50)
        try net.wait(hours: 8)
        let refund = CommunityEvent.invitationReturned(
            first, funder: ModuleAccounts.treasury, key: Community.keys[11], .whole(50))
        #expect(net.events.contains(.community(refund)) && expiries(net).isEmpty)
    }

    @Test func `a late start postpones 32 invitations a block, and the others stay usable`() throws
    {
        let net = try founded(count: 70)
        try net.chain.append(after: 365 * day)
        #expect(expiries(net).count { $0 > net.now } == 32)
        #expect(try net.attempt(.acceptInvitation(InvitationID(70)), by: Mainnet.bob) == "ok")
        try net.wait(hours: 8)
        #expect(expiries(net).count { $0 > net.now.advanced(by: 20 * day) } == 69)
    }

    @Test func `founders cannot pause transfers until invitations lapse`() throws {
        let net = try Mainnet(age: 0) {
            $0.invitations = [
                GenesisInvitation(key: Community.keys[11], amount: .whole(50), lifetime: day)
            ]
        }
        for _ in 0..<4 {
            _ = try net.approve(.pause(ModulePause(module: .transfers, duration: 7 * day)))
            try net.wait(days: 6)
            #expect(Pauses.table(in: net.state)[.transfers] != nil)
        }
        // The record says day 28 until it falls due again. 25 paused days then move it to day 46.
        try net.wait(days: 5)
        #expect(try #require(expiries(net).first) > net.now.advanced(by: 17 * day))
        #expect(try net.attempt(.acceptInvitation(first), by: Mainnet.bob) == "ok")
    }

    @Test func `invitations extend the encoding, and an empty list is not canonical`() throws {
        var genesis = Community.genesis(.newest, .standard)
        let plain = genesis.encoded()
        genesis.invitations = [invitation(1)]
        let emptySections = [UInt8](repeating: 0, count: 5)
        #expect(genesis.encoded() == plain + emptySections + [1] + invitation(1).encoded())
        #expect(try Genesis(decoding: genesis.encoded()) == genesis)
        (genesis.invitations, genesis.community.name) = ([], "Harbour")
        #expect(throws: DecodeError.self) { try Genesis(decoding: genesis.encoded() + [0]) }
    }

    private func problems(_ edit: (inout Genesis) -> Void) -> [String] {
        var genesis = Community.genesis(.newest, .standard)
        genesis.invitations = [invitation(1, days: 180)]
        edit(&genesis)
        return genesis.check().map(\.path)
    }

    @Test func `the check names each invalid field`() {
        func adding(key: PublicKey? = nil, _ amount: Amount, _ lifetime: UInt64 = 1) -> [String] {
            let entry = GenesisInvitation(
                key: key ?? invitation(2).key, amount: amount, lifetime: lifetime)
            return problems { $0.invitations.append(entry) }
        }
        let minimum = Parameters.standard.minInvitation
        #expect(adding(minimum).isEmpty)
        #expect(adding(minimum.lowered(by: 1)) == ["invitations[1].amount"])
        #expect(adding(Amount(.max)) == [""])
        #expect(adding(minimum, 0) == ["invitations[1].lifetime"])
        #expect(adding(minimum, 180 * day + 1) == ["invitations[1].lifetime"])
        #expect(adding(key: invitation(1).key, minimum) == ["invitations[1].key"])
        #expect(adding(key: PublicKey(Digest.zero.bytes), minimum) == ["invitations[1].key"])
    }

    @Test func `the check refuses invitations that a genesis cannot hold`() {
        #expect(problems { $0.revision = .three } == ["invitations"])
        #expect(problems { $0.accounts = [] }.contains("invitations"))
        let many = Array(repeating: invitation(1), count: Genesis.accountsMax)
        #expect(problems { $0.invitations = many } == ["invitations"])
        let reserved = GenesisAccount(address: first.account, balances: [])
        #expect(problems { $0.accounts.insert(reserved, at: 0) } == ["accounts[0].address"])
        let continuation = Continuation(
            genesisHash: .zero, height: Height(1), blockHash: .zero, stateRoot: .zero,
            firstEpoch: Epoch(1), seats: [], absent: [])
        #expect(problems { $0.continuation = continuation }.contains("invitations"))
    }
}
