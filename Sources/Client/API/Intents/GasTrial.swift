import Chain
import Ledger

/// The gas limits with which a dry run is tried.
///
/// Its highest fee is set aside before the actions, so that with a great limit an account that has
/// little could do nothing, and with a small one the gas may not suffice. Between the two a limit
/// is found that is at most a quarter above what is used: an account that can pay for the
/// transaction can pay for its trial.
public struct GasTrial: Sendable {
    private static let limitMin: UInt64 = 20_000
    private static let firstLimit: UInt64 = 10_000_000

    /// Ascending, up to the first one tried each a quarter above the one before.
    private let limits: [UInt64]
    /// Those that may still do.
    private var open: Range<Int>
    private var index: Int
    private let most: UInt64

    /// - Parameter most: what a block has for all.
    public init(most: UInt64) {
        self.most = most
        var limits: [UInt64] = []
        var limit = GasTrial.limitMin
        while limit < min(most, GasTrial.firstLimit) {
            limits.append(limit)
            limit += limit / 4
        }
        // Nearly everybody can pay for this one, and only a long call of a contract needs more.
        index = limits.count
        self.limits = limits + (most > GasTrial.firstLimit ? [GasTrial.firstLimit, most] : [most])
        open = 0..<self.limits.count
    }

    public var limit: UInt64 { limits[index] }

    /// The account cannot pay for this limit.
    ///
    /// - Returns: whether there is another to try.
    public mutating func isTooDear() -> Bool { next(in: open.lowerBound..<index) }

    /// The transaction uses more than this limit.
    ///
    /// - Returns: whether there is another to try.
    public mutating func isTooLittle() -> Bool {
        next(in: min(index + 1, open.upperBound)..<open.upperBound)
    }

    private mutating func next(in range: Range<Int>) -> Bool {
        open = range
        guard !range.isEmpty else { return false }
        index = range.lowerBound + range.count / 2
        return true
    }

    // MARK: What a dry run says

    /// Why a dry run fails whose fee leaves too little for the actions.
    public static let shortOfFunds: Set = [
        "bank.insufficient_funds", "bank.balance_too_small", "fee.cannot_pay",
        "account.daily_limit",
    ]
    public static let shortOfGas: Set = ["fee.out_of_gas", "fee.gas_limit_too_low"]

    /// Moves on after a dry run with this code, and returns whether another limit is worth trying.
    package mutating func retries(after code: String) -> Bool {
        if GasTrial.shortOfFunds.contains(code) { return isTooDear() }
        return GasTrial.shortOfGas.contains(code) && isTooLittle()
    }

    /// What a transaction asks for after its dry run, which had no signature. The state may change
    /// a little until the block; what is not used is given back.
    public static func limit(
        simulated used: UInt64, of actions: [Action] = [], signatures count: UInt64 = 1
    ) -> UInt64 {
        let signature =
            GasSchedule.signature
            + UInt64(TransactionSignature.encodedByteCount) * GasSchedule.transactionByte
        let gas = used.addingClamping(count * signature)
        let varies = actions.contains { $0.actionType.definition.traits.contains(.hasVaryingGas) }
        return gas.addingClamping(gas / 4).addingClamping(varies ? spare : 0)
    }

    /// Like `limit(simulated:of:signatures:)`, but no more than a block has. If a higher limit
    /// was too expensive, spare gas ends at the current one, which the payer can afford.
    package func finalLimit(simulated used: UInt64, of actions: [Action], signatures: UInt64 = 1)
        -> UInt64
    {
        let needed = GasTrial.limit(simulated: used, signatures: signatures)
        let wanted = GasTrial.limit(simulated: used, of: actions, signatures: signatures)
        let isShortOfFunds = open.upperBound < limits.count
        return min(wanted, isShortOfFunds ? max(needed, limit) : wanted, most)
    }

    /// What others do meanwhile can lead a contract another way. This is twice what a new entry
    /// changes: itself, the contract's usage, and two balances for the deposit. It also covers
    /// the votes that other members add to a motion.
    private static let spare = 8 * GasSchedule.Contract.changedRecord
}

extension UInt64 {
    /// The sum, or the greatest number.
    fileprivate func addingClamping(_ other: UInt64) -> UInt64 {
        let (sum, overflow) = addingReportingOverflow(other)
        return overflow ? .max : sum
    }
}
