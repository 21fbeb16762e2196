import Codec
import Cryptography

/// The rules that a block follows, in the order in which they came. Each new rule is a named
/// predicate in `Rules.schema`.
///
/// A chain has the rules of its genesis until holders decide about newer ones (`UpgradePlan`), so
/// that every block of it can be executed again with the rules that it was made under.
public enum Revision: UInt8, CaseIterable, Comparable, Hashable, Sendable {
    case one = 1
    case two = 2
    case three = 3
    case four = 4
    case five = 5
    case six = 6
    case seven = 7

    /// What new chains begin with.
    public static let newest = Revision.seven

    /// What people call it. As long as the rules of a revision change, its name changes with them,
    /// so that a node refuses a chain of an older draft and does not leave it without a word.
    public var name: String {
        switch self {
        case .one: "1"
        case .two: "2"
        case .three: "3"
        case .four: "4"
        case .five: "5"
        case .six: "6"
        case .seven: "7-draft-3"
        }
    }

    /// Whether the rules may still change.
    public var isDraft: Bool { name.contains("-") }

    /// What validators signal and headers follow.
    public var version: Digest { ProtocolVersion.hash(of: name) }

    public init?(name: String) {
        guard let match = Revision.allCases.first(where: { $0.name == name }) else { return nil }
        self = match
    }

    public init?(version: Digest) {
        guard let match = Revision.allCases.first(where: { $0.version == version }) else {
            return nil
        }
        self = match
    }

    public static func < (a: Revision, b: Revision) -> Bool { a.rawValue < b.rawValue }
}

extension RevisionHistory {
    public mutating func append(_ revision: Revision, since epoch: Epoch) {
        changes.append(Change(version: revision.version, since: epoch))
    }

    /// The version whose rules an epoch has.
    public func version(of epoch: Epoch) -> Digest {
        changes.last { $0.since <= epoch }?.version ?? Revision.one.version
    }
}
