import Chain
import Codec
import Cryptography
import Ledger
import StateTree

// The treasury's totals by block, so that a chart of years reads no journals.
extension Journal {
    /// A page ends with the day in which it has read this many rows.
    private static var flowsPerPage: Int { 8_192 }

    func addFlows(of journal: BlockJournal, before: some StateReader, in writes: inout [RowWrite]) {
        let treasury = ModuleAccounts.treasury
        let own = Dictionary(
            grouping: journal.movements.filter { $0.involves(treasury) }, by: \.asset)
        for (asset, movements) in own.sorted(by: { $0.key < $1.key }) {
            var flow = TreasuryFlow(
                time: journal.time, balance: State(over: before).balance(of: treasury, asset: asset)
            )
            for movement in movements {
                let total = movement.to == treasury ? \TreasuryFlow.income : \.spending
                flow[keyPath: total] = flow[keyPath: total].advanced(by: movement.amount.value)
            }
            flow.balance = flow.balance.advanced(by: flow.income.value).lowered(
                by: flow.spending.value)
            put(flow, of: asset, in: &writes)
        }
    }

    func putOpeningFlows(
        at time: Timestamp, over state: some StateReader, in writes: inout [RowWrite]
    ) {
        let balances = Self.balances(of: ModuleAccounts.treasury, over: state)
        for (asset, balance) in balances.sorted(by: { $0.key < $1.key }) {
            put(TreasuryFlow(time: time, balance: balance), of: asset, in: &writes)
        }
    }

    func put(_ flow: TreasuryFlow, of asset: AssetID, in writes: inout [RowWrite]) {
        writes.append(.put(.index, JournalKey.flow(asset, flow.time), flow.encoded()))
    }

    static func balances(of account: Address, over state: some StateReader) -> [AssetID: Amount] {
        let entries = State(over: state).entries(in: .balances(of: account), limit: .max)
        return Dictionary(
            uniqueKeysWithValues: entries.map { (AssetID(endOf: $0.key), State.decode($0.value)) })
    }

    /// After the last recorded block.
    func lastTreasuryBalances() -> [AssetID: Amount] {
        var balances: [AssetID: Amount] = [:]
        var last: [UInt8]?
        while let row = tables.rows(.index, prefix: JournalKey.flows, after: last, limit: 1).first {
            let asset = AssetID(endOf: row.key.dropLast(8))
            balances[asset] = try? TreasuryFlow(decoding: row.value).balance
            last = JournalKey.flow(asset, Timestamp(0))
        }
        return balances
    }

    /// The totals of UTC days, newest first, and the cursor if older ones follow.
    public func treasuryDays(of asset: AssetID, before cursor: Timestamp?, limit: Int) -> (
        days: [TreasuryFlow], next: Timestamp?
    ) {
        var (days, count) = ([TreasuryFlow](), 0)
        var last = cursor.map { JournalKey.flow(asset, $0) }
        repeat {
            let rows = tables.rows(.index, prefix: JournalKey.flows(asset), after: last, limit: 256)
            for flow in rows.compactMap({ try? TreasuryFlow(decoding: $0.value) }) {
                if days.last?.time != flow.time.startOfDay {
                    guard days.count < limit, count < Self.flowsPerPage else {
                        return (days, days.last?.time)
                    }
                    days.append(TreasuryFlow(time: flow.time.startOfDay, balance: flow.balance))
                }
                let day = days.count - 1
                days[day].income = days[day].income.advanced(by: flow.income.value)
                days[day].spending = days[day].spending.advanced(by: flow.spending.value)
                count += 1
            }
            last = rows.last?.key
        } while last != nil
        return (days, nil)
    }
}

extension Timestamp {
    var startOfDay: Timestamp { lowered(by: value % Milliseconds.day) }
}
