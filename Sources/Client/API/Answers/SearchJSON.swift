import Chain

/// Something that a search found.
public struct FoundJSON: Codable, Hashable, Sendable {
    /// `block`, `transaction`, `account`, `validator`, `proposal`, `epoch`, `asset`, `parameter`,
    /// `contract`, `code`, `committee` or `motion`.
    public let type: String
    /// What the path of its type takes: a height, a hash, an address, a number or a name.
    public let id: String
    /// For people.
    public let title: String

    public init(type: String, id: String, title: String) {
        self.type = type
        self.id = id
        self.title = title
    }
}

public struct SearchJSON: Codable, Sendable {
    /// The best first.
    public let items: [FoundJSON]

    public init(_ items: [FoundJSON]) {
        self.items = items
    }
}
