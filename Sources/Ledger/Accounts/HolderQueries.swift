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
    private static func nextOwner(after last: Address?, in state: State) -> Address? {
        let balances = last.map { StateKeyRange.balances.after(.balance($0, AssetID(.max))) }
        let stakers = last.map { StateKeyRange.stakers.after(.staking(.account($0))) }
        let keys = [
            state.firstEntry(in: balances ?? .balances)?.key.dropLast(8).suffix(32),
            state.firstEntry(in: stakers ?? .stakers)?.key.suffix(32),
        ]
        return keys.compactMap(\.self).min { $0.lexicographicallyPrecedes($1) }.map {
            Address(Array($0))
        }
    }
}

extension StateKeyRange {
    fileprivate static let stakers = StateKeyRange(
        from: .staking(.account(Address([UInt8](repeating: 0, count: 32)))),
        to: .staking(.account(Address([UInt8](repeating: .max, count: 32)))))
}
