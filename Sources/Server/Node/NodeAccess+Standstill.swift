import API
import Chain
import Ledger
import Storage

extension AccessParts {
    /// How much longer than between two blocks of an idle chain nothing comes before that is told:
    /// leaders may fail one after the other without any harm.
    private static let patienceMilliseconds: UInt64 = 10_000

    /// - Parameters:
    ///   - age: how long ago the last final block was made.
    ///   - present: the seats that take part, as far as the node can tell.
    static func standstill(
        age: UInt64, present: [UInt16]?, at current: StateView.Published
    ) -> Standstill? {
        let parameters = current.rules.parameters
        let usual = max(parameters.idleInterval, parameters.blockInterval)
        guard age > usual + patienceMilliseconds else { return nil }
        return Standstill(
            milliseconds: age, presence: present.map { presence(of: $0, at: current) })
    }

    private static func presence(
        of seats: [UInt16], at current: StateView.Published
    ) -> Standstill.Presence {
        let set = current.instance.validators
        var missing: [Standstill.Missing] = []
        var power: UInt64 = 0
        // A set is ordered by power.
        for (index, validator) in set.validators.enumerated() {
            guard !seats.contains(UInt16(index)) else {
                power += validator.power
                continue
            }
            let record = Queries.validator(key: validator.key, over: current.snapshot)
            missing.append(
                Standstill.Missing(
                    index: UInt16(index), moniker: record?.moniker ?? "validator \(index)",
                    operatorAddress: record?.operatorAddress, power: validator.power))
        }
        return Standstill.Presence(power: power, totalPower: set.totalPower, missing: missing)
    }

    /// How high the others are: what most of them said when they connected. Nobody is believed
    /// alone.
    static func claimedHeight(_ heads: [UInt64]) -> Height {
        let ascending = heads.sorted()
        return ascending.isEmpty ? .genesis : Height(ascending[(ascending.count - 1) / 2])
    }
}
