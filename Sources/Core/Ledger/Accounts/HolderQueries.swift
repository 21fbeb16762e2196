import Chain
import Cryptography
import StateTree

public struct HolderView: Hashable, Sendable {
    public let account: Address
    public let balance: Amount
    public let bonded: Amount
}

extension Queries {
    /// Balances are ordered by account, so a rare asset can leave a page short or empty.
    private static let holdersScannedMax = 1_000

    /// The accounts with a balance or stake in an asset, and the cursor if more may follow.
    public static func holders(
        of asset: AssetID, after cursor: Address?, limit: Int, over reader: some StateReader
    ) -> (found: [HolderView], next: Address?) {
        let state = State(over: reader)
        var (found, last) = ([HolderView](), cursor)
        for _ in 0..<holdersScannedMax {
            guard let account = nextOwner(after: last, in: state) else { return (found, nil) }
            let holder = HolderView(
                account: account, balance: state.balance(of: account, asset: asset),
                bonded: asset == .native ? Staking.bonded(of: account, in: state) : .zero)
            if holder.balance > .zero || holder.bonded > .zero {
                guard found.count < limit else { break }
                found.append(holder)
            }
            last = account
        }
        return (found, last)
    }

    /// A member who has staked everything has no balance, so both kinds of record are searched.
    /// Storage interleaves balances with other records, so the next staker bounds that scan.
    private static func nextOwner(after last: Address?, in state: State) -> Address? {
        func owner(_ entry: StateEntry) -> Address {
            Address(Array(entry.key.dropFirst(3).prefix(32)))
        }
        let (positions, balances) = (StateKeyRange.stakePositions, StateKeyRange.balances)
        let staker = state.firstEntry(
            from: last.map { StateKeyRange.positions(of: $0).upper } ?? positions.lower,
            to: positions.upper
        ).map(owner)
        let holder = state.firstEntry(
            from: last.map { StateKeyRange.balances(of: $0).upper } ?? balances.lower,
            to: staker.map { StateKeyRange.balances(of: $0).upper } ?? balances.upper)
        return holder.map(owner) ?? staker
    }
}
