import Chain
import Cryptography
import StateTree

/// The names of validators: each is one validator's at a time, so that nobody takes stake under
/// another's.
///
/// Names count as the same that differ in spaces or in capitals of ASCII alone.
///
/// Names that two validators had before revision two stay what they are; the older one holds the
/// entry, and nobody else gets it.
enum Monikers {
    private static func key(of moniker: String) -> StateKey {
        .staking(.operatorOfMoniker(ValidatorProfile.likeness(of: moniker)))
    }

    private static func holder(of moniker: String, in state: State) -> Address? {
        state.read(key(of: moniker))
    }

    /// Throws if another validator has the name.
    static func check(
        _ moniker: String, for validator: Address, in state: State
    ) throws(Rejection) {
        guard let holder = holder(of: moniker, in: state), holder != validator else { return }
        throw .staking(.monikerTaken(moniker, by: holder))
    }

    /// Enters a validator's name, unless another one holds it.
    static func take(_ record: ValidatorRecord, in state: inout State) {
        guard holder(of: record.moniker, in: state) == nil else { return }
        state.write(key(of: record.moniker), record.operatorAddress)
    }

    static func free(_ record: ValidatorRecord, in state: inout State) {
        guard holder(of: record.moniker, in: state) == record.operatorAddress else { return }
        state.remove(key(of: record.moniker))
    }
}
