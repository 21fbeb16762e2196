import Chain
import Codec
import Consensus
import Cryptography
import StateTree
import Testing

@testable import Host
@testable import Ledger
@testable import LedgerFixtures
@testable import Simulator

/// Budget 1 pays in every tenth block and closes at 150. Budget 2 pays only at 130 and 190.
@Suite struct ConsolidatedStatementTests {
    private static let budgets = [StreamID(1), StreamID(2)]
    private static let recorded = Result { try record() }

    private let history: RecordedHistory
    private let group = budgets.map(\.account) + [ModuleAccounts.treasury]

    init() throws {
        history = try Self.recorded.get()
    }

    private static func record() throws -> RecordedHistory {
        var chain = RandomHistory(.newest, kind: .main).chain
        chain.log = []
        let (manager, payee) = (Community.members[0], Community.members[1])
        let funds = AssetBalance(amount: Amount(1_000 * Community.token))
        let budget = Decision.community(
            .budget(manager: manager, funds, over: 0, lifetime: 300 * Milliseconds.day))
        let draft = ProposalDraft(
            title: "Payroll", body: "", decisions: [budget, budget],
            deposit: try GovernanceQueries.classify([budget, budget], over: chain.state)
                .requiredDeposit)
        func pay(from id: StreamID) -> Action {
            .community(
                .payFromStream(id, to: payee, AssetBalance(amount: Amount(7)), paidBefore: nil))
        }
        for height in 1...200 {
            var moves: [(Address, [Action])] = []
            if height == 1 { moves = [(manager, [.submitProposal(draft)])] }
            if let proposal = GovernanceQueries.proposal(ProposalID(1), over: chain.state)?
                .proposal, proposal.vote?.ballots == 0
            {
                let ballot = BallotCast(
                    proposal: proposal.id, contentHash: proposal.contentHash,
                    weights: BallotWeights(yes: 10_000))
                moves = Community.accounts.map { ($0, [.castBallot(ballot)]) }
            }
            if height >= 100, height < 150, height % 10 == 1 {
                moves = [(manager, [pay(from: budgets[0])])]
            }
            if height == 150 { moves = [(manager, [.community(.closeStream(budgets[0]))])] }
            if height == 130 || height == 190 { moves = [(manager, [pay(from: budgets[1])])] }
            let transactions = moves.map { chain.signed(chain.transaction($1, from: $0)) }
            try chain.append(transactions, after: Milliseconds.day / 2)
        }
        return RecordedHistory(chain)
    }

    /// Checked against the states at both ends.
    private func consolidated(_ node: BlockStore<NodeDisk>, limit: Int = 100) throws
        -> AccountStatement
    {
        let whole = try statement(
            of: ModuleAccounts.treasury, limit: limit, isConsolidated: true, node)
        for position in [try #require(whole.opening), try #require(whole.closing)] {
            let state = history.state(at: Int(position.height.value))
            let total = group.reduce(0) { $0 + Queries.balance(of: $1, over: state).value }
            #expect(position.balance == Int128(total))
        }
        return whole
    }

    private func payments(in whole: AccountStatement) -> [UInt64] {
        whole.entries.filter { $0.kind == .stream }.map(\.position.height.value)
    }

    /// Prunes without the grace period. Release 0.3 kept only the treasury, and wrote no marker.
    private func prune(_ node: BlockStore<NodeDisk>, through last: UInt64, asOldRelease: Bool) {
        let journal = Journal(node)
        let kept = asOldRelease ? [ModuleAccounts.treasury] : journal.permanentAccounts
        var writes: [RowWrite] = []
        for height in 1...last {
            journal.prune(
                behind: Height(height + Journal<NodeDisk>.graceBlocks), keeping: kept, in: &writes)
        }
        node.putLowest(Height(last + 1), in: &writes)
        journal.putStreamsLowest(Height(last + 1), in: &writes)
        if asOldRelease {
            writes.append(.delete(.meta, MetaKey.streamsLowest.bytes))
            writes += group.map { .delete(.index, JournalKey.stream($0)) }
        }
        node.tables.write(writes)
    }

    @Test func `it lists what the budgets paid, and omits their funding`() throws {
        let node = try history.node()
        let whole = try consolidated(node)
        #expect(payments(in: whole) == [101, 111, 121, 130, 131, 141, 190])
        #expect(whole.entries.last { $0.kind == .stream }?.account == Self.budgets[1].account)
        #expect(try consolidated(node, limit: 1).entries == whole.entries)
    }

    @Test func `pruning and a restart keep the books of open and ended budgets`() throws {
        let node = try history.node()
        func books() throws -> [[AccountStatement.Entry]] {
            try group.map { try statement(of: $0, node).entries } + [consolidated(node).entries]
        }
        let before = try books()
        prune(node, through: 195, asOldRelease: false)
        Journal(node).begin(at: history.head(at: 200), over: try #require(node.tables.state()))
        #expect(try books() == before)
        #expect(try consolidated(node).missing == [])
    }

    @Test func `it opens after the blocks that an older release pruned`() throws {
        let node = try history.node()
        prune(node, through: 125, asOldRelease: true)
        Journal(node).begin(at: history.head(at: 200), over: try #require(node.tables.state()))
        let whole = try consolidated(node)
        #expect(whole.missing.map(\.last) == [Height(125)])
        #expect(payments(in: whole) == [130, 131, 141, 190])
        #expect(Journal(node).proposal(funding: Self.budgets[0].account) == ProposalID(1))
        #expect(try statement(of: ModuleAccounts.treasury, node).missing == [])
    }

    @Test func `a snapshot that replaces an older release's database keeps its budgets`() throws {
        let old = try history.node(through: 155)
        old.tables.write(group.map { .delete(.index, JournalKey.stream($0)) })
        let whole = try consolidated(history.node(from: 160, replacing: old))
        #expect(payments(in: whole) == [101, 111, 121, 130, 131, 141, 190])
    }

    @Test(arguments: [(0, 20), (0, 125), (104, 125)])
    func `it continues across the blocks that state sync skipped`(first: Int, last: Int) throws {
        let old = try history.node(from: first, through: last)
        let node = try history.node(from: 160, replacing: old)
        let whole = try consolidated(node)
        #expect(whole.opening?.height == Height(UInt64(first)))
        #expect(payments(in: whole) == payments(in: try consolidated(old)) + [190])
        #expect(whole.missing.last?.last == Height(160))
    }
}
