import Cryptography
import Ledger
import StateTree
import Synchronization

/// Who sits where in the state that was asked about last, so that answers about one block hold one
/// election together.
package final class ValidatorIndexCache: Sendable {
    private let last = Mutex<(root: Digest, index: ValidatorIndex)?>(nil)

    package init() {}

    package func of(_ state: some StateReader) -> ValidatorIndex {
        let root = state.root
        if let found = last.withLock({ $0?.root == root ? $0?.index : nil }) { return found }
        let index = ValidatorIndex(over: state)
        last.withLock { $0 = (root, index) }
        return index
    }
}
