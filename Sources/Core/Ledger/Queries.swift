import Chain
import Cryptography
import StateTree

/// An account as a query shows it.
public struct AccountView: Hashable, Sendable {
    public let address: Address
    /// The next sequence of lane 0.
    public let sequence: UInt64
    /// nil while the account has signed nothing: its key is not known yet.
    public let authority: Authority?
    /// There if the authority says so.
    public let rights: Rights?
    /// Those that have ended may be among them.
    public let sessions: [SessionRecord]
    /// Only assets of which it has something.
    public let balances: [AssetBalance]
    /// What its shares of pools and lots are worth.
    public let bonded: Amount
}

/// A seat of the present set with the record behind it.
public struct SeatView: Hashable, Sendable {
    public let index: UInt16
    public let power: UInt64
    /// The consensus key in this set; the record may have another one by now.
    public let key: PublicKey
    public let record: ValidatorRecord
    public let stake: ValidatorStake
}

/// What is behind a validator.
public struct ValidatorStake: Hashable, Sendable {
    /// All stake.
    public let bonded: Amount
    /// What the operator's own shares are worth.
    public let selfBond: Amount
}

/// Reads for the API and the command line: functions of a state, which one request reads at one
/// height.
public enum Queries {
    /// Assets listed for one account.
    public static let balancesMax = 100

    public static func account(_ address: Address, over reader: some StateReader) -> AccountView {
        let state = State(over: reader)
        let account = state.read(.account(address), as: Account.self)
        return AccountView(
            address: address, sequence: account?.sequence ?? 0, authority: account?.authority,
            rights: account?.authority == .rights ? state.read(.rights(address)) : nil,
            sessions: Sessions.all(of: address, in: state),
            balances: balances(of: address, in: state),
            bonded: Staking.bonded(of: address, in: state))
    }

    /// The value of an account's stake with all validators.
    public static func bonded(of address: Address, over reader: some StateReader) -> Amount {
        Staking.bonded(of: address, in: State(over: reader))
    }

    /// Visits every account that has changed its keys.
    public static func forEachRights(
        over reader: some StateReader, _ body: (Address, Rights) -> Void
    ) {
        State(over: reader).forEach(in: StateKeyRange(.rights)) { key, value in
            body(Address(Array(key.suffix(32))), State.decode(value))
        }
    }

    /// Nil for an account that has never changed its keys.
    public static func rights(of address: Address, over reader: some StateReader) -> Rights? {
        State(over: reader).read(.rights(address))
    }

    public static func balance(
        of address: Address, asset: AssetID = .native, over reader: some StateReader
    ) -> Amount {
        State(over: reader).balance(of: address, asset: asset)
    }

    /// The native balance is read by its own key, so that who asks for a proof also has one that
    /// there is none.
    private static func balances(of address: Address, in state: State) -> [AssetBalance] {
        let native = state.balance(of: address, asset: .native)
        let first = native > .zero ? [AssetBalance(asset: .native, amount: native)] : []
        let limit = balancesMax - first.count
        return first + balances(of: address, after: .native, limit: limit, over: state.base)
    }

    /// A page of an account's balances: strangers may send it any number of tokens.
    public static func balances(
        of address: Address, after last: AssetID?, limit: Int, over reader: some StateReader
    ) -> [AssetBalance] {
        let range = StateKeyRange(
            from: .balance(address, last?.advanced(by: 1) ?? .native),
            to: .balance(address, AssetID(.max)))
        return State(over: reader).entries(in: range, limit: limit).map { entry in
            AssetBalance(
                asset: AssetID(endOf: entry.key),
                amount: State.decode(entry.value))
        }
    }

    /// The sequence that the next transaction of a lane has in a block of `height`.
    public static func nextSequence(
        of address: Address, lane: UInt16 = 0, at height: Height, over reader: some StateReader
    ) -> UInt64 {
        Lanes.nextSequence(of: address, lane: lane, at: height, in: State(over: reader))
    }

    /// The lanes other than 0 that are in use in a block of `height`.
    public static func liveLaneCount(
        of address: Address, at height: Height, over reader: some StateReader
    ) -> Int {
        let table = State(over: reader).read(.lanes(address), as: LaneTable.self)
        return table?.liveCount(at: height) ?? 0
    }

    public static func chainFacts(over reader: some StateReader) -> ChainFacts {
        Rules(over: reader).facts
    }

    public static func parameters(over reader: some StateReader) -> Parameters {
        Rules(over: reader).parameters
    }

    /// An asset as people are shown it: the symbol of a token has its number.
    public static func asset(_ id: AssetID, over reader: some StateReader) -> Asset? {
        let state = State(over: reader)
        let asset: Asset? = state.read(.asset(id))
        return Tokens.isToken(id, in: state) ? asset?.numbered(id) : asset
    }

    public static func supply(
        of asset: AssetID = .native, over reader: some StateReader
    ) -> Amount {
        State(over: reader).supply(of: asset)
    }

    public static func bondedTotal(over reader: some StateReader) -> Amount {
        State(over: reader).read(.bondedTotal) ?? .zero
    }

    public static func treasury(over reader: some StateReader) -> [AssetBalance] {
        balances(of: ModuleAccounts.treasury, in: State(over: reader))
    }

    public static func validatorSet(
        of epoch: Epoch, over reader: some StateReader
    ) -> ValidatorSet? {
        Epochs.validators(of: epoch, in: State(over: reader))
    }

    /// The hash of an epoch's set; kept for ever, unlike the set.
    public static func validatorSetHash(of epoch: Epoch, over reader: some StateReader) -> Digest? {
        State(over: reader).read(.validatorSetHash(epoch))
    }

    public static func validator(
        operator address: Address, over reader: some StateReader
    ) -> ValidatorRecord? {
        State(over: reader).read(.validator(address))
    }

    /// The record of the validator that votes with a consensus key.
    public static func validator(
        key: PublicKey, over reader: some StateReader
    ) -> ValidatorRecord? {
        let state = State(over: reader)
        guard let address: Address = state.read(.operatorOfKey(key)) else { return nil }
        return state.read(.validator(address))
    }

    public static func validator(
        networkKey: PublicKey, over reader: some StateReader
    ) -> ValidatorRecord? {
        let state = State(over: reader)
        return state.read(.staking(.operatorOfNetworkKey(networkKey)), as: Address.self)
            .flatMap { state.read(.validator($0)) }
    }

    /// The seats of an epoch's set by index, each with its operator and network key.
    public static func seats(of epoch: Epoch, over reader: some StateReader) -> [SeatView] {
        guard let set = validatorSet(of: epoch, over: reader) else { return [] }
        return set.validators.enumerated().compactMap { index, seat in
            validator(key: seat.key, over: reader).map { record in
                SeatView(
                    index: UInt16(index), power: seat.power, key: seat.key, record: record,
                    stake: stake(of: record.operatorAddress, over: reader))
            }
        }
    }

    /// What is behind a validator; nothing for an unknown one.
    public static func stake(
        of operatorAddress: Address, over reader: some StateReader
    ) -> ValidatorStake {
        let state = State(over: reader)
        return ValidatorStake(
            bonded: Staking.bonded(with: operatorAddress, in: state),
            selfBond: Staking.selfBond(of: operatorAddress, in: state))
    }

    /// All validators by the order of their operators' addresses, elected or not.
    public static func validators(
        over reader: some StateReader, limit: Int = Limits.validatorsMax
    ) -> [ValidatorRecord] {
        State(over: reader).values(in: .validators, limit: limit)
    }
}
