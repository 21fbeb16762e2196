import Codec
import StateTree

/// The changes of consecutive versions, and what remains of them: of a key that many blocks write
/// only the last value is the newest.
struct ChangeRun {
    /// Where a write stands in the versions.
    struct Step {
        let layer: Int
        let index: Int
        /// The number of the step before it that wrote the same key.
        let earlier: Int?
    }

    let versions: [StateChanges]
    let last: StateChanges
    /// All writes, of one version after the other.
    let steps: [Step]
    /// The last write of each key, in the order of the keys.
    let newest: [StateWrite]
    /// The numbers of their steps.
    let newestSteps: [Int]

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
        guard versions.count > 1 else {
            steps = last.writes.indices.map { Step(layer: 0, index: $0, earlier: nil) }
            (newest, newestSteps) = (last.writes, Array(last.writes.indices))
            return
        }
        let (steps, ends) = Self.link(versions)
        let writes = ends.map { versions[steps[$0].layer].writes[steps[$0].index] }
        let order = writes.indices.sorted { BytesKey.precedes(writes[$0].key, writes[$1].key) }
        self.steps = steps
        (newest, newestSteps) = (order.map { writes[$0] }, order.map { ends[$0] })
    }

    /// - Returns: all steps, and the number of each key's last one.
    private static func link(_ versions: [StateChanges]) -> (steps: [Step], ends: [Int]) {
        // Keys are numbered as they first come.
        var numberOfKey: [BytesKey: Int] = [:]
        var (steps, ends) = ([Step](), [Int]())
        steps.reserveCapacity(versions.reduce(0) { $0 + $1.writes.count })
        for (layer, changes) in versions.enumerated() {
            for index in changes.writes.indices {
                let key = BytesKey(changes.writes[index].key)
                var earlier: Int?
                if let number = numberOfKey[key] {
                    earlier = ends[number]
                    ends[number] = steps.count
                } else {
                    numberOfKey[key] = ends.count
                    ends.append(steps.count)
                }
                steps.append(Step(layer: layer, index: index, earlier: earlier))
            }
        }
        return (steps, ends)
    }

    func version(of step: Step) -> UInt64 { last.version - UInt64(versions.count - 1 - step.layer) }

    func value(of step: Step) -> [UInt8]? { versions[step.layer].writes[step.index].value }
}
