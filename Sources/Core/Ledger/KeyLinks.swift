import Chain
import Codec
import StateTree

/// Maintains the links that prove voting power complete (<doc:StateAndEncoding#Key-links>).
///
/// Invariant: the links form one chain through every linked key up to the frontier. A state without
/// links has no frontier, so earlier protocol versions write none.
enum KeyLinks {
    /// Bounds the work of a block after the genesis or an upgrade.
    static let linkedPerBlock = 1_024

    /// Call this before a linked key is written or removed.
    ///
    /// - Returns: whether a link was added, which the writer pays for.
    static func update(_ key: [UInt8], willExist: Bool, in overlay: inout Overlay) -> Bool {
        guard willExist != (overlay.value(for: key) != nil) else { return false }
        let own = KeyLink.recordKey(of: key)
        guard let next = overlay.firstEntry(from: own + [0], to: KeyLink.records.upper) else {
            return false
        }
        guard willExist else {
            guard let previous = overlay.value(for: own) else { return false }
            overlay.remove(own)
            overlay.set(next.key, to: previous)
            return false
        }
        guard KeyLink(recordKey: next.key, value: next.value).isFirst(from: key) else {
            return false
        }
        overlay.set(own, to: next.value)
        overlay.set(next.key, to: key)
        return true
    }

    static func isComplete(in state: State) -> Bool {
        state.value(for: KeyLink.recordKey(of: KeyLink.end)) != nil
    }

    /// Advances the frontier, until it reaches the end.
    static func extend(in state: inout State) {
        let end = KeyLink.recordKey(of: KeyLink.end)
        let frontier = KeyLink.recordKey(of: KeyLink.frontier)
        guard !isComplete(in: state) else { return }
        var previous = state.value(for: frontier) ?? []
        for _ in 0..<linkedPerBlock {
            guard let key = key(after: previous, in: state) else {
                if state.value(for: frontier) != nil { state.remove(key: frontier) }
                return state.write(key: end, bytes: previous)
            }
            state.write(key: KeyLink.recordKey(of: key), bytes: previous)
            previous = key
        }
        state.write(key: frontier, bytes: previous)
    }

    private static func key(after previous: [UInt8], in state: State) -> [UInt8]? {
        for range in KeyLink.linkedRanges where BytesKey.precedes(previous, range.upper) {
            let lower = BytesKey.precedes(previous, range.lower) ? range.lower : previous + [0]
            if let entry = state.firstEntry(from: lower, to: range.upper) { return entry.key }
        }
        return nil
    }
}
