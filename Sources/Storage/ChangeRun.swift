import Codec
import StateTree

/// The changes of consecutive versions, and what remains of them: of a key that many blocks write
/// only the last value is the newest.
struct ChangeRun {
    let versions: [StateChanges]
    let last: StateChanges
    /// The last write of each key, in the order of the keys.
    let newest: [StateWrite]
    /// For each write of one version after the other, the place of its key in `newest`.
    let places: [Int]

    /// - Precondition: there is at least one version, and each follows the one before it.
    init(_ versions: [StateChanges]) {
        guard let last = versions.last else { preconditionFailure("a run has a version") }
        for (earlier, later) in zip(versions, versions.dropFirst()) {
            precondition(
                later.version == earlier.version + 1,
                "version \(later.version) follows \(earlier.version)")
        }
        self.versions = versions
        self.last = last
        (newest, places) =
            versions.count == 1 ? (last.writes, Array(last.writes.indices)) : Self.merge(versions)
    }

    private static func merge(_ versions: [StateChanges]) -> ([StateWrite], [Int]) {
        // Keys are numbered as they first come.
        var numberOfKey: [BytesKey: Int] = [:]
        var writes: [StateWrite] = []
        var numbers: [Int] = []
        for changes in versions {
            for write in changes.writes {
                let key = BytesKey(write.key)
                if let number = numberOfKey[key] {
                    writes[number] = write
                    numbers.append(number)
                } else {
                    numberOfKey[key] = writes.count
                    numbers.append(writes.count)
                    writes.append(write)
                }
            }
        }
        let order = writes.indices.sorted { BytesKey.precedes(writes[$0].key, writes[$1].key) }
        var placeOfNumber = [Int](repeating: 0, count: order.count)
        for (place, number) in order.enumerated() { placeOfNumber[number] = place }
        return (order.map { writes[$0] }, numbers.map { placeOfNumber[$0] })
    }
}
