// Only an upgrade from protocol version 1 shifts voting power, by lifting the power cap.

import Chain
import Cryptography
import StateTree

/// A validator's share of the voting power before and after an upgrade, in basis points.
public struct PowerShift: Hashable, Sendable {
    public let validator: ValidatorRecord
    public let before: UInt16
    public let after: UInt16
}

extension Queries {
    /// Compares two elections on today's stake, under the active rules and under `target`.
    ///
    /// - Returns: the validators whose share changes, the largest new share first.
    public static func powerShifts(
        upgradingTo target: Revision, over reader: some StateReader
    ) -> [PowerShift] {
        let state = State(over: reader)
        let active = revision(over: reader)
        guard target > active,
            let next = validatorSet(of: Epochs.current(in: state).advanced(by: 1), over: reader)
        else { return [] }
        let parameters = parameters(over: reader)
        let records: [ValidatorRecord] = state.values(in: .validators, limit: .max)
        let contenders = Staking.contenders(records, after: next, in: state)
        func shares(under revision: Revision) -> [PublicKey: UInt16] {
            let seats = StakeElection.elect(
                contenders, minimum: Int(parameters.minValidators),
                maximum: Int(parameters.maxValidators), revision: revision)
            let total = max(1, seats.reduce(UInt128(0)) { $0 + UInt128($1.power) })
            return seats.reduce(into: [:]) {
                $0[$1.key] = UInt16(UInt128($1.power) * 10_000 / total)
            }
        }
        let (before, after) = (shares(under: active), shares(under: target))
        return records.map {
            PowerShift(
                validator: $0, before: before[$0.consensusKey] ?? 0,
                after: after[$0.consensusKey] ?? 0)
        }
        .filter { $0.before != $0.after }.sorted { $0.after > $1.after }
    }
}
