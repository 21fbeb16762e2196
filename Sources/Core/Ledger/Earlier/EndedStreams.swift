// Protocol versions 1 and 2 remove the accounts of ended streams, which an upgrade restores.

import Chain
import Cryptography
import StateTree

extension Streams {
    /// Migrates the streams that ended under earlier rules. Native tokens that were lost in their
    /// accounts go to the treasury.
    ///
    /// - Complexity: O(streams ever created), each of which took a vote.
    static func restoreEndedAccounts(in state: inout State) {
        guard let last: StreamID = state.read(.streams(.lastStream)) else { return }
        for id in (1...last.value).map({ StreamID($0) })
        where !state.contains(.streams(.stream(id))) {
            state.write(.account(id.account), account)
            // The treasury's balance cannot overflow, because the supply fits.
            try? pay(
                state.balance(of: id.account), of: id, .native, to: ModuleAccounts.treasury,
                in: &state)
        }
    }
}
