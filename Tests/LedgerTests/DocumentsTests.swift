import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

private func document(_ name: String = "budget.csv", _ length: UInt64 = 5 << 20) -> Document {
    Document(name: name, length: UInt32(length), root: Digest(.documentLeaf, Array(name.utf8)))
}

@Suite struct DocumentsTests {
    /// What a text needs on a development chain; as much is added by 10 MiB.
    private static let base: UInt64 = 10_000_000

    private var world = GovernanceWorld(revision: .newest)

    private static func action(_ documents: [Document], deposit: UInt64) -> Action {
        let draft = ProposalDraft(title: "T", body: "", decisions: [], deposit: Amount(deposit))
        return .proposeWithDocuments(draft, documents)
    }

    private mutating func propose(
        _ documents: [Document] = [document()], deposit: UInt64 = base * 3 / 2
    ) throws(Rejection) -> ProposalID {
        try world.perform(Self.action(documents, deposit: deposit), by: world.voters[0])
        return GovernanceQueries.lastProposal(in: world.state)
    }

    private func shown(_ id: ProposalID) -> [Document]? {
        var (state, memory) = (world.state, MemoryState())
        memory.apply(StateTree.apply(state.takeWrites(), version: 1, over: memory))
        return GovernanceQueries.proposal(id, over: memory)?.documents
    }

    private var hasNoRecords: Bool {
        world.state.firstEntry(in: .documents) == nil
            && !world.state.contains(.proposals(.documentBytes))
    }

    @Test func `no block of version 1 has the action`() throws {
        let action = Self.action([document()], deposit: Self.base)
        let (old, new) = (try ContractWorld(revision: .one), try ContractWorld(revision: .newest))
        let signers = [TestChain.alice, ContractWorld.payer]
        #expect(old.chain.rejection(old.transaction([action]), by: signers) == .needsRevision(.two))
        #expect(new.chain.rejection(new.transaction([action]), by: signers) == nil)
    }

    @Test mutating func `a ballot covers the documents`() throws {
        let id = try propose()
        world.advance()
        let content = Governance.content(of: id, in: world.state)
        #expect(shown(id) == [document()])
        #expect(world.proposal(id).contentHash == content.hash(with: [document()]))
        let plain = BallotCast(proposal: id, contentHash: content.hash, weights: .allYes)
        var other = world
        #expect(throws: Rejection.governance(.contentDiffers(id))) {
            try other.perform(.castBallot(plain), by: other.voters[0])
        }
        try world.vote(0, .allYes, on: id)
    }

    @Test(
        arguments: [
            ([], .documentCount(0)), ([document("")], .documentName(number: 1)),
            ([document("a", 1), document("b\n", 1)], .documentName(number: 2)),
            ([document("a", 1), document("a", 2)], .duplicateDocument("a")),
            ([document("a", 0)], .documentEmpty("a")),
            ([document("a"), document("b", 5 << 20 + 1)], .documentsTooLarge(bytes: 10 << 20 + 1)),
            (
                [document("a", 0xFFFF_FFFF), document("b", 2)],
                .documentsTooLarge(bytes: 0x1_0000_0001)
            ),
        ] as [([Document], GovernanceRejection)])
    func `what no proposal may have is refused`(list: [Document], reason: GovernanceRejection) {
        var tests = self
        #expect(throws: Rejection.governance(reason)) { try tests.propose(list) }
        #expect(tests.hasNoRecords)
    }

    @Test mutating func `eight documents of ten MiB together are taken`() throws {
        let list = (0..<8).map { document("\($0)", 10 << 17) }
        let id = try propose(list)
        #expect(shown(id) == list)
        #expect(world.proposal(id).deposit.required == Amount(2 * Self.base))
    }

    @Test(
        arguments: [
            (1, 0, 1), (10 << 20, 0, 100), (10 << 20, 1 << 30 - 1, 100), (10 << 20, 1 << 30, 200),
            (1 << 20 + 1, 3 << 30, 81), (10 << 20, 58 << 30, .max), (1, .max, .max),
        ] as [(UInt64, UInt64, UInt64)])
    func `the deposit is rounded up and doubles with each GiB`(
        bytes: UInt64, kept: UInt64, deposit: UInt64
    ) {
        #expect(Documents.deposit(forBytes: bytes, base: Amount(100), kept: kept).value == deposit)
    }

    @Test mutating func `a fifth of the greater deposit begins, and all of it opens`() throws {
        let whole = Self.base * 3 / 2
        var other = self
        let low = GovernanceRejection.depositTooLow(
            deposit: Amount(whole / 5 - 1), minimum: Amount(whole / 5))
        #expect(throws: Rejection.governance(low)) { try other.propose(deposit: whole / 5 - 1) }
        let id = try propose(deposit: Self.base)
        world.advance()
        #expect(world.status(id) == .deposit)
        // What others add later does not make these dearer.
        world.state.write(.proposals(.documentBytes), UInt64(4 << 30))
        try world.deposit(whole - Self.base, to: id, by: world.outsider)
        world.advance()
        #expect(world.status(id) == .voting)
        let later = try propose(deposit: whole * 2)
        #expect(world.proposal(later).deposit.required.value == 90_000_000)
        #expect(world.isSound)
    }

    @Test mutating func `a deposit that rose before the opening still pays for them`() throws {
        let id = try propose()
        var parameters = world.rules.parameters
        try parameters.set("gov.depositBase", to: .integer(Self.base + 1))
        world.state.write(.parameters, parameters)
        world.advance()
        #expect(world.status(id) == .deposit)
        #expect(world.proposal(id).deposit.missing == Amount(1))
    }

    @Test mutating func `without a vote they go with the end of the proposal`() throws {
        let expiring = try propose(deposit: Self.base)
        let cancelled = try propose([document("b", 7)], deposit: Self.base)
        #expect(Documents.bytes(in: world.state) == 5 << 20 + 7)
        try world.cancel(cancelled, by: world.voters[0])
        #expect(Documents.bytes(in: world.state) == 5 << 20)
        world.advance(by: world.rules.parameters.depositPeriod)
        #expect(world.status(expiring) == .expired)
        #expect(shown(expiring) == [])
        #expect(hasNoRecords)
    }

    @Test mutating func `after a vote they stay as long as the content`() throws {
        let id = try propose()
        world.advance()
        world.advance(to: try #require(world.proposal(id).vote?.end))
        #expect(world.status(id) == .rejected)
        world.advance(by: Retention.developmentPeriod - 1)
        #expect(shown(id) == [document()])
        world.advance(by: 1)
        #expect(world.proposal(id).isReceipt)
        #expect(hasNoRecords)
    }
}
