/// What the schema says of an action, besides its encoding.
public struct ActionDefinition: Sendable {
    /// What may contain an action.
    public struct Places: OptionSet, Sendable {
        public static let transaction = Places(rawValue: 1)
        public static let motion = Places(rawValue: 2)
        public static let proposal = Places(rawValue: 4)

        public let rawValue: UInt8

        public init(rawValue: UInt8) { self.rawValue = rawValue }
    }

    /// What a client must know to build a transaction and to report its result.
    public struct Traits: OptionSet, Sendable {
        public let rawValue: UInt16

        public init(rawValue: UInt16) { self.rawValue = rawValue }
    }

    /// The first protocol version that decodes it.
    public let since: Revision
    public let places: Places
    /// Nil if no session key may sign it.
    public let permission: Session.Permission?
    public let traits: Traits
    /// The part of an account action's gas that does not depend on its fields.
    public let gas: UInt64
    let activity: Activity
    let pausedBy: PausableModule?
}
