import Chain
import Codec
import Cryptography
import Ledger
import StateTree

// The budgets, grants and other streams that the treasury funded. Their books are permanent.
extension Journal {
    /// The treasury and its streams. Each took a vote, so the set stays small.
    var permanentAccounts: Set<Address> {
        let rows = tables.rows(.index, prefix: JournalKey.streams, limit: .max)
        return Set(rows.map { Address(Array($0.key.dropFirst())) } + [ModuleAccounts.treasury])
    }

    /// Like `gaps`, including the blocks that an older release pruned with the streams' rows.
    var streamGaps: [JournalGap] {
        guard let lost: JournalGap = tables.decoded(.meta, MetaKey.streamsGap.bytes) else {
            return gaps
        }
        return [lost] + gaps.filter { $0.last > lost.last }
    }

    /// False if another release has pruned since this one last did.
    private var hasKeptStreams: Bool {
        blocks.lowest == tables.decoded(.meta, MetaKey.streamsLowest.bytes) ?? Height(1)
    }

    /// Also for a stream that has ended, which the state has forgotten.
    public func proposal(funding account: Address) -> ProposalID? {
        tables.decoded(.index, JournalKey.stream(account))
    }

    func addStreams(of journal: BlockJournal, in writes: inout [RowWrite]) {
        for movement in journal.movements
        where movement.kind == .stream && movement.from == ModuleAccounts.treasury {
            guard let account = movement.to, let proposal = movement.proposal else { continue }
            writes.append(.put(.index, JournalKey.stream(account), proposal.encoded()))
        }
    }

    func putStreamsLowest(_ height: Height, in writes: inout [RowWrite]) {
        writes.append(.put(.meta, MetaKey.streamsLowest.bytes, height.encoded()))
    }

    /// Adds the streams that were created under an older release or in skipped blocks.
    func discoverStreams(over state: some StateReader) {
        var writes: [RowWrite] = []
        let last = State(over: state).read(.streams(.lastStream), as: StreamID.self)?.value ?? 0
        for id in (0..<last).reversed().lazy.map({ StreamID($0 + 1) })
        where proposal(funding: id.account) == nil {
            let record: StreamRecord? = State(over: state).read(.streams(.stream(id)))
            // This and all earlier streams are from the genesis.
            if record?.proposal == ProposalID(0) { break }
            guard let proposal = record?.proposal ?? recordedProposal(of: id.account) else {
                continue
            }
            writes.append(.put(.index, JournalKey.stream(id.account), proposal.encoded()))
        }
        if !writes.isEmpty { tables.write(writes) }
    }

    /// Notes where the streams' books begin, and the balances that have had no movement since.
    func openStreams(over state: some StateReader) {
        guard blocks.lowest > Height(1) else { return }
        var writes: [RowWrite] = []
        if !hasKeptStreams, let unavailable {
            writes.append(.put(.meta, MetaKey.streamsGap.bytes, unavailable.encoded()))
            putStreamsLowest(blocks.lowest, in: &writes)
        }
        // No reader restores a row at the genesis; only `lastBalances` needs it.
        for account in permanentAccounts.subtracting([ModuleAccounts.treasury]).sorted() {
            writes += State(over: state).entries(in: .balances(of: account), limit: .max)
                .filter { lastChange(of: $0.key) == nil }
                .map { .put(.index, JournalKey.undo($0.key, .genesis), $0.value) }
        }
        if !writes.isEmpty { tables.write(writes) }
    }

    func copyStreamCoverage(to other: Journal, in writes: inout [RowWrite]) {
        guard hasKeptStreams else { return }
        putStreamsLowest(other.blocks.lowest, in: &writes)
        guard let lost = tables.value(.meta, MetaKey.streamsGap.bytes) else { return }
        writes.append(.put(.meta, MetaKey.streamsGap.bytes, lost))
    }

    /// A stream's balances after the last recorded block.
    func lastBalances(of account: Address) -> [AssetID: Amount] {
        var balances: [AssetID: Amount] = [:]
        for (asset, _, height) in changes(of: account) {
            let undo = JournalKey.undo(BalanceID(account, asset).key, height)
            var balance: Amount = tables.decoded(.index, undo) ?? .zero
            for movement in journal(at: height)?.movements ?? [] where movement.asset == asset {
                if movement.to == account { balance = balance.advanced(by: movement.amount.value) }
                if movement.from == account { balance = balance.lowered(by: movement.amount.value) }
            }
            balances[asset] = balance
        }
        return balances
    }

    /// From a stream's funding or, if that is pruned, from a payout.
    private func recordedProposal(of account: Address) -> ProposalID? {
        let movements = changes(of: account).flatMap { [$0.first, $0.last] }
            .flatMap { journal(at: $0)?.movements ?? [] }
        return movements.lazy.filter { $0.kind == .stream && $0.involves(account) }
            .filter { $0.leaves([account, ModuleAccounts.treasury]) }.compactMap(\.proposal).first
    }

    /// The first and last recorded blocks that changed each of an account's balances.
    private func changes(of account: Address) -> [(asset: AssetID, first: Height, last: Height)] {
        let prefix = JournalKey.undos + StateKeyRange.balances(of: account).lower
        var changes: [(asset: AssetID, first: Height, last: Height)] = []
        var cursor: [UInt8]?
        while let row = tables.rows(.index, prefix: prefix, after: cursor, limit: 1).first {
            let (balance, first) = (BalanceID(key: row.key.dropLast(8)), Height(endOf: row.key))
            changes.append((balance.asset, first, lastChange(of: balance.key) ?? first))
            cursor = JournalKey.undo(balance.key, Height(.max))
        }
        return changes
    }
}
