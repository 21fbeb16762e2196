import Codec
import Cryptography

/// An entry of a list that nodes keep outside the state. Its hash covers `number` and `previous`.
public protocol HashChainEntry: CanonicalCodable, Hashable, Sendable {
    /// Counted from 1.
    var number: UInt64 { get }
    /// The hash of the previous entry; zero for the first.
    var previous: Digest { get }
    var hash: Digest { get }
}

extension HashChain {
    public static let empty = HashChain(count: 0, hash: .zero)

    public init(through entry: some HashChainEntry) {
        self.init(count: entry.number, hash: entry.hash)
    }

    /// Whether these are the list's latest entries, newest first, unaltered and without gaps.
    public func ends(with entries: [some HashChainEntry]) -> Bool {
        var rest = self
        for entry in entries {
            guard rest.count > 0, HashChain(through: entry) == rest else { return false }
            rest = HashChain(count: rest.count - 1, hash: entry.previous)
        }
        return true
    }
}
