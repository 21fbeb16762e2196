import Chain
import Cryptography
import StateTree

/// A place in a contract's storage.
struct StorageSlot {
    let contract: Address
    let table: UInt8
    let key: [UInt8]

    var stateKey: StateKey { .contracts(.storage(contract, table: table, key: key)) }
}

/// What one action deposits and gets back for room in the state (<doc:Contracts#Storage-deposits>).
///
/// Each entry remembers its own deposit, so that a new price touches none that was made before, and
/// no caller can write at one price and free at another. The sender pays or gets the difference of
/// all of them at the end.
struct StorageDeposits {
    /// What an entry counts besides its key and value.
    static let entryBytes = 40
    /// What the records of a token, or of a contract, count together.
    static let recordBytes = 256

    private let parameters: Parameters
    /// Below 0 if the sender gets something.
    private var owed: Int128 = 0
    /// The accounts whose native balance began below the least.
    private var small: [Address] = []

    init(_ parameters: Parameters) {
        self.parameters = parameters
    }

    /// At most 2^16 bytes cost at most 10^9 each.
    static func price(ofBytes count: Int, _ parameters: Parameters) -> Amount {
        Amount(UInt64(count) * parameters.byteDeposit.value)
    }

    @discardableResult
    mutating func take(bytes count: Int) -> Amount {
        let deposit = Self.price(ofBytes: count, parameters)
        owed += Int128(deposit.value)
        return deposit
    }

    mutating func release(_ deposit: Amount) {
        owed -= Int128(deposit.value)
    }

    /// Writes an entry, or with nil removes it.
    mutating func store(_ value: [UInt8]?, in slot: StorageSlot, _ state: inout State) {
        let old: StorageEntry? = state.read(slot.stateKey)
        let before = old.map { Self.entryBytes + slot.key.count + $0.value.count } ?? 0
        let after = value.map { Self.entryBytes + slot.key.count + $0.count } ?? 0
        let held = old?.deposit.value ?? 0
        var deposit = held
        if after >= before {
            deposit += take(bytes: after - before).value
        } else {
            let freed = UInt64(UInt128(held) * UInt128(before - after) / UInt128(before))
            release(Amount(freed))
            deposit -= freed
        }
        if let value {
            state.write(slot.stateKey, StorageEntry(deposit: Amount(deposit), value: value))
        } else if old != nil {
            state.remove(slot.stateKey)
        }
        guard after != before else { return }
        // What was settled is part of a supply below 2^63, and gas bounds what is not settled yet.
        let key = StateKey.contracts(.usage(slot.contract))
        var usage: ContractUsage = state.read(key) ?? ContractUsage()
        usage.bytes = usage.bytes - UInt64(before) + UInt64(after)
        usage.deposit = Amount(usage.deposit.value - held + deposit)
        if usage.bytes == 0 { state.remove(key) } else { state.write(key, usage) }
    }

    /// As `BalanceDeposits.begin`, but the sender of the action deposits and not a contract, which
    /// may have no native tokens or hold them for others.
    ///
    /// The sender also fills up a native balance that is too small. An account could otherwise
    /// empty itself, and so hold up each call that owes it a little and another account much.
    mutating func beginBalance(_ balance: AssetBalance, of owner: Address, in state: inout State) {
        let least = BalanceDeposits.least(parameters)
        guard least > .zero else { return }
        if balance.asset != .native {
            state.write(.balanceDeposit(owner, balance.asset), least)
            owed += Int128(least.value)
        } else if balance.amount < least, !Contracts.exists(owner, in: state) {
            small.append(owner)
        }
    }

    mutating func endBalance(of owner: Address, _ asset: AssetID, in state: inout State) {
        release(BalanceDeposits.release(of: owner, asset, in: &state) ?? .zero)
    }

    func settle(with sender: Address, limit: Amount, in state: inout State) throws(Rejection) {
        // `BalanceDeposits.checkRest` judges what the sender is left with.
        let gaps = small.filter { $0 != sender }.compactMap { owner in
            BalanceDeposits.least(parameters).subtracting(state.balance(of: owner))
                .map { (owner: owner, amount: $0) }
        }
        let owed = gaps.reduce(owed) { $0 + Int128($1.amount.value) }
        guard owed <= limit.value else {
            throw .contract(.deposit(needed: owed.magnitude, limit: limit))
        }
        let account = BalanceDeposits.account
        if owed != 0 {
            let (payer, payee) = owed > 0 ? (sender, account) : (account, sender)
            try Transfers.transfer(
                Amount(UInt64(owed.magnitude)), of: .native, from: payer, to: payee,
                as: owed > 0 ? .deposit : .refund, in: &state)
        }
        for (owner, amount) in gaps where amount > .zero {
            try Transfers.transfer(
                amount, of: .native, from: account, to: owner, as: .refund, in: &state)
        }
    }

    /// Counts all entries again.
    ///
    /// - Returns: what is held for storage and tokens, and the contracts whose usage says other.
    static func recount(in state: State) -> (held: UInt128, miscounted: [Address]) {
        var held: UInt128 = 0
        var miscounted: [Address] = []
        for entry in state.entries(in: .contracts, limit: .max) {
            let contract = Address(Array(entry.key.suffix(32)))
            let range = StateKeyRange.storage(of: contract)
            var usage = ContractUsage()
            for entry in state.entries(in: range, limit: .max) {
                let stored: StorageEntry = State.decode(entry.value)
                let keyCount = entry.key.count - range.lower.count
                usage.bytes += UInt64(entryBytes + keyCount + stored.value.count)
                usage.deposit = Amount(usage.deposit.value + stored.deposit.value)
            }
            held += UInt128(usage.deposit.value)
            if state.read(.contracts(.usage(contract))) ?? ContractUsage() != usage {
                miscounted.append(contract)
            }
        }
        for entry in state.entries(in: .tokens, limit: .max) {
            held += UInt128(State.decode(entry.value, as: TokenRecord.self).deposit.value)
        }
        return (held, miscounted)
    }
}
