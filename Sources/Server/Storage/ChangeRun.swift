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
            newest = last.writes
            steps = newest.indices.map { Step(layer: 0, index: $0, earlier: nil) }
            return
        }
        let (steps, keys, ends) = Self.link(versions)
        let order = keys.indices.sorted { BytesKey.precedes(keys[$0], keys[$1]) }
        self.steps = steps
        newest = order.map { number in
            let step = steps[ends[number]]
            return StateWrite(
                key: keys[number], value: versions[step.layer].writeList.value(at: step.index))
        }
    }

    /// - Returns: all steps, the keys as they first come, and the number of each key's last step.
    private static func link(
        _ versions: [StateChanges]
    ) -> (steps: [Step], keys: [[UInt8]], ends: [Int]) {
        var numbers = HashIndex()
        var (steps, keys, ends) = ([Step](), [[UInt8]](), [Int]())
        steps.reserveCapacity(versions.reduce(0) { $0 + $1.writeList.count })
        for layer in versions.indices {
            let writes = versions[layer].writeList
            for index in 0..<writes.count {
                let hash = writes.quickHash(at: index)
                let known = numbers.number(of: hash) {
                    writes.rows.order(ofKeyAt: index, to: keys[$0]) == 0
                }
                steps.append(Step(layer: layer, index: index, earlier: known.map { ends[$0] }))
                if let known {
                    ends[known] = steps.count - 1
                } else {
                    numbers.append(hash)
                    keys.append(writes.rows.key(at: index))
                    ends.append(steps.count - 1)
                }
            }
        }
        return (steps, keys, ends)
    }

    /// What each version replaced.
    ///
    /// - Parameter before: what a key held before the run.
    func changesets(before: ([UInt8]) -> [UInt8]?) -> [Changeset] {
        var changesets = versions.map { Changeset(version: $0.version) }
        for step in steps {
            let write =
                versions.count == 1
                ? newest[step.index] : versions[step.layer].writeList[step.index]
            let old =
                if let earlier = step.earlier { value(of: steps[earlier]) } else {
                    before(write.key)
                }
            changesets[step.layer].entries.append(
                Changeset.Entry(
                    key: write.key, keyHash: versions[step.layer].keyHashes[step.index], old: old,
                    isRemoval: write.value == nil))
        }
        return changesets
    }

    private func value(of step: Step) -> [UInt8]? {
        versions[step.layer].writeList.value(at: step.index)
    }
}
