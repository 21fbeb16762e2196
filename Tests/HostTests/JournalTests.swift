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

@Suite struct JournalTests {
    private let history: RecordedHistory
    private let treasury = ModuleAccounts.treasury

    init() throws {
        history = try RecordedHistory.newest.get()
    }

    @Test(arguments: [Revision.one, .two, .newest])
    func `statements agree with the state after every block`(revision: Revision) throws {
        let history = revision == .newest ? history : try RecordedHistory(revision, steps: 300)
        let node = try history.node()
        var kinds: Set<Movement.Kind> = []
        for account in RecordedHistory.accounts {
            let whole = try statement(of: account, node)
            #expect(whole.missing == [])
            #expect(whole.opening == history.positions.first?[account])
            #expect(whole.closing == history.positions.last?[account])
            let ends = Dictionary(
                whole.entries.map { (Int($0.position.height.value), $0.position) }
            ) { $1 }
            #expect(ends.allSatisfy { history.positions[$0][account] == $1 })
            #expect(whole.entries.filter { $0.kind == .rounding && $0.stakeChange < -16 } == [])
            let paid = whole.entries.filter { [.spend, .forfeit].contains($0.kind) }
            #expect(paid.allSatisfy { $0.proposal != nil })
            #expect(whole.entries.allSatisfy { $0.kind != .fee || $0.transaction != nil })
            for asset in whole.assets.dropFirst() {
                _ = try statement(of: account, asset: asset, node)
            }
            kinds.formUnion(whole.entries.map(\.kind))
        }
        let expected: Set<Movement.Kind> =
            revision == .newest
            ? [.reward, .slash, .stake, .unbond, .inflation, .invitation, .forfeit]
            : [.reward, .fee]
        #expect(expected.subtracting(kinds) == [])
    }

    @Test func `a period opens and closes with the balances of its dates, at any page size`() throws
    {
        let (node, dice) = (try history.node(), Dice(seed: 1))
        for _ in 0..<40 {
            let (account, first) = (dice.pick(RecordedHistory.accounts), 1 + dice.below(1_300))
            let end = first + dice.below(100)
            let period = history.head(at: first).timestamp..<history.head(at: end).timestamp
            let whole = try statement(of: account, in: period, node)
            for (found, height) in [(whole.opening, first - 1), (whole.closing, end - 1)] {
                let expected = history.positions[height][account]
                #expect([found?.balance, found?.stake] == [expected?.balance, expected?.stake])
            }
            #expect(whole.entries.allSatisfy { period.contains($0.time) })
            #expect(try statement(of: account, in: period, limit: 1, node).entries == whole.entries)
        }
    }

    @Test func `past balances list every account`() throws {
        let node = try history.node(through: 600)
        for height in [0, 333, 600] {
            var (found, cursor) = ([StateEntry](), BalanceID?.none)
            repeat {
                let page = try Journal(node).balances(
                    at: Height(UInt64(height)), after: cursor, limit: 3,
                    over: try #require(node.tables.state()))
                found += page.found.map { StateEntry(key: $0.key, value: $1.encoded()) }
                cursor = page.next
            } while cursor != nil
            #expect(
                found == State(over: history.state(at: height)).entries(in: .balances, limit: .max))
        }
    }

    @Test func `pruning keeps the treasury's statement and nothing of other accounts`() throws {
        let node = try history.node()
        let (journal, before) = (Journal(node), try statement(of: treasury, node))
        var writes: [RowWrite] = []
        for block in history.blocks[..<1_424] {
            node.remove(block.block, in: &writes)
            journal.prune(behind: block.block.header.height, keeping: [treasury], in: &writes)
        }
        node.putLowest(Height(1_425), in: &writes)
        node.tables.write(writes)

        let after = try statement(of: treasury, node)
        #expect(after.entries == before.entries && after.missing.isEmpty)
        let old = node.tables.rows(.index, prefix: JournalKey.undos, limit: .max).filter {
            Height(endOf: $0.key) <= Height(400)
        }
        #expect(Set(old.map { BalanceID(key: $0.key.dropLast(8)).account }) == [treasury])
        let kept = (1...400).flatMap { journal.journal(at: Height($0))?.movements ?? [] }
        #expect(kept.allSatisfy { $0.involves(treasury) })

        let member = Community.members[0]
        let recent = try statement(of: member, node)
        #expect(recent.missing.map { [$0.first.value, $0.last.value] } == [[1, 1_424]])
        #expect(recent.opening == history.positions[1_424][member])
        let early = try statement(
            of: member, in: Timestamp(0)..<history.head(at: 900).timestamp, node)
        #expect(early.opening == nil && early.missing.count == 1)
        #expect(
            try statement(of: member, in: history.head(at: 1_430).timestamp..<Timestamp(.max), node)
                .missing == [])
        let state = try #require(node.tables.state())
        #expect(throws: JournalPruned(oldest: Height(1_424))) {
            try journal.balances(at: Height(1_423), after: nil, limit: 1, over: state)
        }
    }

    @Test func `a lagging node that jumps to a snapshot keeps the treasury's books`() throws {
        let old = try history.node(through: 200)
        let node = try history.node(from: 400, through: 600, replacing: old)
        let whole = try statement(of: treasury, node)
        #expect(whole.opening == history.positions[0][treasury])
        #expect(whole.entries.starts(with: try statement(of: treasury, old).entries))
        #expect(whole.missing.map { [$0.first.value, $0.last.value] } == [[201, 400]])
        #expect(
            whole.entries.filter { $0.kind == .unrecorded }.map(\.position) == [
                history.positions[400][treasury]
            ])
        #expect(Journal(node).movements(at: Height(400)) == nil)
        #expect(try statement(of: Community.members[0], node).opening?.height == Height(400))
    }

    @Test(arguments: [400, 450])
    func `the books of a continued chain omit the discarded blocks`(oldHead: Int) throws {
        let node = try history.node(
            from: 400, through: 500, replacing: try history.node(through: oldHead))
        let whole = try statement(of: treasury, node)
        #expect(whole.opening == history.positions[0][treasury])
        #expect(whole.missing.map { [$0.first.value, $0.last.value] } == [[400, 400]])
        #expect(
            whole.entries.allSatisfy { $0.position.height != Height(400) || $0.kind == .unrecorded }
        )
    }

    @Test func `the treasury's days add up to its statement`() throws {
        let node = try history.node(through: 600)
        var (days, cursor) = ([TreasuryFlow](), Timestamp?.none)
        repeat {
            let page = Journal(node).treasuryDays(of: .native, before: cursor, limit: 7)
            (days, cursor) = (days + page.days, page.next)
        } while cursor != nil
        let entries = Dictionary(grouping: try statement(of: treasury, node).entries) {
            $0.time.value / 86_400_000
        }
        #expect(entries.count > 7)
        for (day, entries) in entries {
            let found = try #require(days.first { $0.time.value == day * 86_400_000 })
            #expect(Int128(found.income.value) == entries.reduce(0) { $0 + max($1.amount, 0) })
            #expect(Int128(found.spending.value) == entries.reduce(0) { $0 - min($1.amount, 0) })
            #expect(Int128(found.balance.value) == entries.last?.position.balance)
        }
    }

    @Test func `an interrupted replay rebuilds the rows that an older release did not write`()
        throws
    {
        let node = try history.node(through: 480)
        func rows() -> [(Column, Row)] {
            node.tables.rows(.receipts, prefix: JournalKey.blocks, limit: .max).map {
                (.receipts, $0)
            }
                + "dgow".utf8.flatMap { node.tables.rows(.index, prefix: [$0], limit: .max) }.map {
                    (.index, $0)
                }
        }
        let expected = rows()
        node.tables.write(
            expected.map { .delete($0, $1.key) } + [.delete(.meta, MetaKey.journalThrough.bytes)])
        Journal(node).begin(at: history.head(at: 480), over: try #require(node.tables.state()))
        for steps in [100, 480] {
            #expect(try statement(of: treasury, node).missing.map(\.last) == [Height(480)])
            let started = RecordReplay(
                history.genesis, node, software: SoftwareVersions(),
                signatures: SignatureCheck { _, _, _ in true })
            var replay = try #require(started)
            for _ in 0..<steps { _ = replay.step() }
        }
        #expect(rows().map(\.1) == expected.map(\.1))
        #expect(try statement(of: treasury, node).missing == [])
    }
}

/// All pages, checked to add up.
func statement(
    of account: Address, asset: AssetID = .native,
    in period: Range<Timestamp> = Timestamp(0)..<Timestamp(.max),
    limit: Int = 100, isConsolidated: Bool = false, _ node: BlockStore<NodeDisk>
) throws -> AccountStatement {
    let state = try #require(node.tables.state())
    var request = AccountStatement.Request(
        account: account, asset: asset, period: period, limit: limit)
    request.isConsolidated = isConsolidated
    var whole = try StatementBuilder(request, node, over: state).page()
    while let next = whole.next {
        request.cursor = next
        let page = try StatementBuilder(request, node, over: state).page()
        try #require(page.entries.count <= limit && page.next != next)
        (whole.entries, whole.next) = (whole.entries + page.entries, page.next)
    }
    guard let opening = whole.opening else { return whole }
    #expect(whole.entries.reduce(opening.balance) { $0 + $1.amount } == whole.closing?.balance)
    #expect(whole.entries.reduce(opening.stake) { $0 + $1.stakeChange } == whole.closing?.stake)
    return whole
}
