import Chain
import Codec
import Cryptography
import Host
import StateTree

/// The committed state as rows of a virtual disk: what blocks are executed over and queries read. A
/// copy of the tables, so that later commits do not change it.
struct DiskState: CommittedState {
    let root: Digest
    let height: Height
    let values: RowTable
    let tree: StateTree

    func value(for key: [UInt8]) -> [UInt8]? { values[key] }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        values.first(from: lower, to: upper).map { StateEntry(key: $0.key, value: $0.value) }
    }
}
