import Chain
import Ledger
import StateTree

extension State {
    /// Whether the links are one chain through the linked keys, without a gap or a spare link.
    var hasSoundKeyLinks: Bool {
        let links = entries(in: KeyLink.records, limit: .max)
        guard let last = links.last else { return true }
        let keys = KeyLink.linkedRanges.flatMap { entries(in: $0, limit: .max).map(\.key) }
        let isComplete = last.key == KeyLink.recordKey(of: KeyLink.end)
        let linked = isComplete ? keys : Array(keys.prefix(links.count - 1))
        let ends = linked + [isComplete ? KeyLink.end : KeyLink.frontier]
        return links.map(\.key) == ends.map(KeyLink.recordKey)
            && links.map(\.value) == [[]] + linked
    }
}
