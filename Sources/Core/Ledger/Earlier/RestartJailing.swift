// Restarts of format 1, under any protocol version, only jail the excluded validators.

import Chain
import Cryptography
import StateTree

extension Ledger {
    /// The exclusion of format 1, after which a validator can return with all its power.
    static func jail(_ absent: [Address], at block: BlockContext, in state: inout State) {
        for account in absent {
            guard let record: ValidatorRecord = state.read(.validator(account)), record.jail == nil
            else { continue }
            Staking.jail(record, for: .downtime, until: block.now, in: &state)
        }
    }
}
