import Chain
import Codec
import Cryptography
import StateTree

/// One run of a proposal's decisions with everything that must hold after them, in a branch that
/// the caller keeps or throws away: what is simulated is what is executed.
struct DecisionRun {
    private(set) var gas: UInt64 = 0
    private(set) var changes: [RecordedChange] = []

    /// - Parameter limits: nil if no outflow limit is to be checked.
    mutating func run(
        _ alternative: Alternative, limits: OutflowLimits?, at block: BlockContext,
        in state: inout State
    ) throws(Rejection) {
        state.beginRecording()
        defer { state.endRecording() }
        let supply = state.supply()
        limits?.offsetRecalls(in: alternative.decisions, &state)
        try Decisions.perform(
            alternative.decisions, of: alternative.proposal, at: block, gas: &gas,
            limit: alternative.gasLimit, in: &state)
        try limits?.take(Tracks.sums(of: Tracks.outflows(of: alternative.decisions)), in: &state)
        changes = state.recordedChanges()
        try Decisions.checkInvariants(supplyBefore: supply, in: state)
        try Decisions.checkSums(of: changes)
    }
}

// What must hold after the decisions (<doc:Governance#Execution>).
extension Decisions {
    static func checkInvariants(supplyBefore: Amount, in state: State) throws(Rejection) {
        let escrow = state.balance(of: ModuleAccounts.depositEscrow)
        let owed = Governance.depositsTotal(in: state)
        guard escrow >= owed else {
            throw .governance(.escrowShort(balance: escrow, needed: owed))
        }
        guard state.supply() == supplyBefore else { throw .governance(.supplyChanged) }
    }

    /// Supply = Σ of all balances, if it was so before: what all balances changed by is what the
    /// supply changed by. The costs follow the changes, not the accounts.
    static func checkSums(of changes: [RecordedChange]) throws(Rejection) {
        var differences: [(asset: AssetID, difference: Int128)] = []
        for change in changes {
            guard let key = BankKey(change.key) else { continue }
            let before = amount(change.old)
            let after = amount(change.new)
            let difference = Int128(after.value) - Int128(before.value)
            switch key {
            case .balance(_, let asset): differences.append((asset, difference))
            case .supply(let asset): differences.append((asset, -difference))
            }
        }
        differences.sort { $0.asset < $1.asset }
        var sum: Int128 = 0
        for (index, entry) in differences.enumerated() {
            sum += entry.difference
            let isLast =
                index + 1 == differences.count || differences[index + 1].asset != entry.asset
            guard isLast else { continue }
            guard sum == 0 else { throw .decision(.supplyBroken(entry.asset)) }
        }
    }

    private static func amount(_ bytes: [UInt8]?) -> Amount {
        bytes.map { State.decode($0) } ?? .zero
    }
}

/// A key of the bank, taken apart.
enum BankKey {
    case balance(Address, AssetID)
    case supply(AssetID)

    init?(_ key: [UInt8]) {
        let balances = StateKeyRange.balances.lower
        let supply = StateKey.supply(.native).bytes
        if key.count == balances.count + 40, key.starts(with: balances) {
            self = .balance(
                Address(Array(key[balances.count..<balances.count + 32])), AssetID(endOf: key))
        } else if key.count == supply.count, key.starts(with: supply.dropLast(8)) {
            self = .supply(AssetID(endOf: key))
        } else {
            return nil
        }
    }
}
