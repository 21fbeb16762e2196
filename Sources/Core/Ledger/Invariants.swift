import Chain
import Cryptography
import StateTree

/// Something that must never be true of a state.
public enum InvariantViolation: Hashable, Sendable, CustomStringConvertible {
    case supply(asset: AssetID, recorded: UInt64, sum: UInt128)
    /// What all pools have, and what the account has that holds their tokens and the buckets'.
    case bonded(recorded: UInt64, pools: UInt128)
    case bondedPool(balance: UInt64, pools: UInt128, buckets: UInt128)
    case slashEscrow(balance: UInt64, held: UInt128)
    /// The shares of a record, and those of its positions and lots.
    case shares(String, recorded: UInt128, sum: UInt128)
    /// An account's summary is not what its positions say.
    case stakeAccount(Address)
    case zeroBalance(Address, AssetID)
    /// What the account of deposits has, and what it owes.
    case balanceDeposits(balance: UInt64, owed: UInt128)
    /// What a stream's account has, and what it may still have to pay.
    case stream(StreamID, balance: UInt64, owed: UInt64)
    /// What a representative was lent from one place, and the parts of all who lend it.
    case lent(recorded: UInt128, sum: UInt128)
    /// What is wrong with the order of the lots that representatives are lent from.
    case lentLots(String)
    /// A contract's usage is not the sum of its entries.
    case usage(Address)
    /// A count of proposals or elected committees.
    case count(recorded: UInt64, found: UInt64)

    public var description: String {
        switch self {
        case .supply(let asset, let recorded, let sum):
            "the supply of asset \(asset) is \(recorded), all balances sum to \(sum)"
        case .bonded(let recorded, let pools):
            "bonded are \(recorded), the pools sum to \(pools)"
        case .bondedPool(let balance, let pools, let buckets):
            "the bonded pool has \(balance), its pools \(pools) and its buckets \(buckets)"
        case .slashEscrow(let balance, let held):
            "the escrow of slashes has \(balance) and holds \(held)"
        case .shares(let record, let recorded, let sum):
            "\(record) has \(recorded) shares, its positions and lots sum to \(sum)"
        case .stakeAccount(let account):
            "the summary of the stake of \(account) is not what its positions say"
        case .stream(let id, let balance, let owed):
            "the account of stream \(id) has \(balance) and owes \(owed)"
        case .zeroBalance(let account, let asset):
            "the balance 0 of \(account) in asset \(asset) has an entry"
        case .balanceDeposits(let balance, let owed):
            "the account of deposits has \(balance) and owes \(owed)"
        case .lent(let recorded, let sum):
            "a representative was lent \(recorded) shares, the parts sum to \(sum)"
        case .usage(let contract): "the usage of \(contract) is not the sum of its entries"
        case .count(let recorded, let found):
            "the state counts \(recorded) proposals or committees, but has \(found)"
        case .lentLots(let problem): "lots that a representative is lent from: \(problem)"
        }
    }
}

/// What must hold after every block, recomputed from all entries: for tests and on demand.
public enum Invariants {
    /// - Complexity: O(accounts), with a search for each.
    public static func violations(over reader: some StateReader) -> [InvariantViolation] {
        let state = State(over: reader)
        return supplyViolations(in: state) + Staking.violations(in: state)
            + Streams.violations(in: state) + Representation.violations(in: state)
            + countViolations(in: state)
    }

    private static func countViolations(in state: State) -> [InvariantViolation] {
        guard Upgrades.recordedRevision(in: state).countsOpenBusiness else { return [] }
        return CountedRange.all.compactMap { range in
            let recorded: UInt64 = state.read(range.count) ?? 0
            let found = range.recount(in: state)
            return recorded == found ? nil : .count(recorded: recorded, found: found)
        }
    }

    private static func supplyViolations(in state: State) -> [InvariantViolation] {
        var violations: [InvariantViolation] = []
        var sums: [AssetID: UInt128] = [:]
        state.forEach(in: .balances) { key, value in
            let amount: Amount = State.decode(value)
            // Module u16, kind u8, address, asset (big-endian).
            let account = Address(Array(key[3..<35]))
            let asset = AssetID(UInt64(keyField: key[35...]))
            if amount == .zero { violations.append(.zeroBalance(account, asset)) }
            sums[asset, default: 0] += UInt128(amount.value)
        }
        // Holders can burn every balance of an asset, and then its supply must be gone too.
        let supplies = StateKeyRange(from: .supply(.native), to: .supply(AssetID(.max)))
        state.forEach(in: supplies) { key, _ in
            if case .supply(let asset) = BankKey(key), sums[asset] == nil { sums[asset] = 0 }
        }
        for asset in sums.keys.sorted() {
            let recorded = state.supply(of: asset).value
            let sum = sums[asset] ?? 0
            if UInt128(recorded) != sum {
                violations.append(.supply(asset: asset, recorded: recorded, sum: sum))
            }
        }
        let storage = StorageDeposits.recount(in: state)
        violations += storage.miscounted.map { .usage($0) }
        var owed = storage.held + CommitteeDeposits.recount(in: state)
        for range in [StateKeyRange.balanceDeposits, .recordDeposits] {
            state.forEach(in: range) { _, value in
                owed += UInt128(State.decode(value, as: Amount.self).value)
            }
        }
        let balance = state.balance(of: BalanceDeposits.account).value
        if UInt128(balance) < owed {
            violations.append(.balanceDeposits(balance: balance, owed: owed))
        }
        return violations
    }
}
