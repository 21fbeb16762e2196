import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Builds one page of a statement from the journal.
///
/// Rewards and slashes change the value of shares without touching their owners. The builder
/// therefore revalues the account's stake at the end of each day, around each of its movements and
/// around each slash, and books the differences.
public struct StatementBuilder<Disk: Tables> {
    private typealias Position = AccountStatement.Position
    private typealias Entry = AccountStatement.Entry

    /// The work of one page, in decoded movements.
    private static var workMax: Int { 65_536 }
    private static var workPerBlock: Int { 256 }

    private let journal: Journal<Disk>
    private let state: Disk.State
    private let request: AccountStatement.Request
    /// Several in a consolidated statement, which omits the movements between them.
    private let accounts: Set<Address>
    private let isPermanent: Bool
    private var stakes = StakeHistory<Disk>()
    private var account: Address { request.account }

    public init(
        _ request: AccountStatement.Request, _ blocks: BlockStore<Disk>, over state: Disk.State
    ) {
        (journal, self.state, self.request) = (Journal(blocks), state, request)
        accounts = request.isConsolidated ? journal.permanentAccounts : [request.account]
        let funding = journal.proposal(funding: request.account)
        isPermanent = request.account == ModuleAccounts.treasury || funding != nil
        if request.asset == .native, !isPermanent {
            stakes = StakeHistory(of: account, past(state.height))
        }
    }

    /// - Precondition: the heights of the request's cursor are in order, and not above the state's.
    public func page() throws(JournalPruned) -> AccountStatement {
        var page = AccountStatement()
        let held = Set(accounts.sorted().flatMap(assets)).sorted()
        page.assets = Array(held.prefix(AccountStatement.assetsMax))
        let gaps = gaps
        page.missing = gaps.filter {
            request.period.lowerBound <= $0.until && $0.since < request.period.upperBound
        }
        guard
            let cursor = request.cursor ?? firstCursor(after: gaps.last { $0.first == Height(1) })
        else { return page }
        (page.opening, page.closing) = (position(at: cursor.opening), position(at: cursor.closing))
        page.next = fill(&page.entries, from: cursor)
        // Last, because the pruner runs meanwhile.
        if !isPermanent { try journal.checkAvailable(cursor.opening, isContinued: true) }
        return page
    }

    private var gaps: [JournalGap] {
        guard isPermanent else { return journal.unavailable.map { [$0] } ?? [] }
        let hasStreams = request.isConsolidated || account != ModuleAccounts.treasury
        return hasStreams ? journal.streamGaps : journal.gaps
    }

    private func assets(of owner: Address) -> [AssetID] {
        let balances = StateKeyRange.balances(of: owner)
        return past(state.height).keys(from: balances.lower, to: balances.upper)
            .prefix(AccountStatement.assetsMax).map { AssetID(endOf: $0) }
    }

    /// Nil if the period ends before the journal begins.
    private func firstCursor(after gap: JournalGap?) -> AccountStatement.Cursor? {
        if let gap, request.period.upperBound <= gap.until { return nil }
        func height(before time: Timestamp) -> Height {
            guard time < Timestamp(.max) else { return state.height }
            return min(max(journal.lastHeight(before: time), gap?.last ?? .genesis), state.height)
        }
        let opening = height(before: request.period.lowerBound)
        return .init(
            opening: opening, closing: height(before: request.period.upperBound), height: opening,
            skip: 0)
    }

    /// - Returns: the cursor of the next page.
    private func fill(_ entries: inout [Entry], from start: AccountStatement.Cursor)
        -> AccountStatement.Cursor?
    {
        let end = journal.lastHeight(through: start.closing)
        var (cursor, position, work) = (start, position(at: start.height), 0)
        var upcoming = accounts.sorted().map { (owner: $0, height: start.height) }
        while cursor.height < end {
            for index in upcoming.indices where upcoming[index].height <= position.height {
                upcoming[index].height = nextMovement(of: upcoming[index].owner, after: position)
            }
            let stop = nextStop(
                after: position, through: upcoming.reduce(end) { min($0, $1.height) })
            guard let block = journal.journal(at: stop) else { break }
            guard work < Self.workMax else { return cursor }
            let due = self.entries(in: block, updating: &position).dropFirst(cursor.skip)
            let space = request.limit - entries.count
            entries += due.prefix(space)
            guard due.count <= space else {
                cursor.skip += space
                return cursor
            }
            (cursor.height, cursor.skip) = (block.height, 0)
            let positionCount = stakes.openCount(at: block.height)
            work += Self.workPerBlock * (1 + positionCount / 2) + block.movements.count
        }
        return nil
    }

    private func nextMovement(of owner: Address, after position: Position) -> Height {
        journal.firstChange(of: BalanceID(owner, request.asset).key, after: position.height)
            .map { Height(endOf: $0.key) } ?? Height(.max)
    }

    private func nextStop(after position: Position, through stop: Height) -> Height {
        guard position.stake > 0,
            let next = journal.firstJournal(after: position.height, through: stop)
        else { return stop }
        let endOfDay = journal.lastHeight(
            before: next.time.startOfDay.advanced(by: Milliseconds.day))
        let slash = nextMovement(of: ModuleAccounts.slashEscrow, after: position)
        return min(stop, max(next.height, endOfDay), slash)
    }

    private func entries(in block: BlockJournal, updating position: inout Position) -> [Entry] {
        let own = block.movements.filter {
            $0.asset == request.asset && $0.leaves(accounts) != $0.enters(accounts)
        }
        let hasSlash = block.movements.contains { $0.to == ModuleAccounts.slashEscrow }
        var entries: [Entry] = []
        func revalue(at height: Height, loss: Movement.Kind) {
            let change = Int128(stake(at: height).value) - position.stake
            guard change != 0 else { return }
            entries.append(
                Entry(
                    change > 0 ? .reward : loss, at: block.time, amount: 0, stakeChange: change,
                    updating: &position))
        }
        position.height = block.height
        if hasSlash || !own.isEmpty { revalue(at: block.height.lowered(by: 1), loss: .rounding) }
        for movement in own { entries.append(entry(for: movement, in: block, updating: &position)) }
        revalue(at: block.height, loss: hasSlash ? .slash : .rounding)
        return entries
    }

    private func entry(
        for movement: Movement, in block: BlockJournal, updating position: inout Position
    ) -> Entry {
        let isIncoming = movement.enters(accounts)
        let amount = Int128(movement.amount.value) * (isIncoming ? 1 : -1)
        let other = isIncoming ? movement.from : movement.to
        let isOwnStake = other == ModuleAccounts.bondedPool && !ModuleAccounts.all.contains(account)
        var entry = Entry(
            movement.kind, at: block.time, amount: amount, stakeChange: isOwnStake ? -amount : 0,
            updating: &position)
        if request.isConsolidated { entry.account = isIncoming ? movement.to : movement.from }
        let source = block.source(of: movement)
        (entry.counterparty, entry.proposal) = (other, movement.proposal)
        (entry.transaction, entry.memo) = (
            source?.id, String(decoding: source?.memo ?? [], as: UTF8.self)
        )
        return entry
    }

    private func position(at height: Height) -> Position {
        let balances = State(over: past(height))
        let total = accounts.sorted().reduce(Amount.zero) {
            $0.advanced(by: balances.balance(of: $1, asset: request.asset).value)
        }
        return Position(height: height, balance: total, stake: stake(at: height))
    }

    private func stake(at height: Height) -> Amount {
        stakes.value(over: past(height))
    }

    private func past(_ height: Height) -> PastBalances<Disk> {
        PastBalances(journal: journal, current: state, height: height)
    }
}
