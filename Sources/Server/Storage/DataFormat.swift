import Chain
import Codec
import StateTree

/// What a release must understand to open a database. `Migration` converts the first four formats
/// to the fifth. Each format includes the protocol versions of the earlier ones, and a new protocol
/// version needs a new format.
enum DataFormat: UInt32 {
    case initial = 1
    /// A history row can hold several changes.
    case sharedHistory = 2
    /// A tree node can be a patch.
    case treePatches = 3
    /// The state, blocks and receipts can follow protocol version 4.
    case protocolFour = 4
    /// Account records lie together, history is stored as changesets, and the tree is in files.
    case changesets = 5
    /// The state, blocks and receipts can follow protocol version 5. An existing database gets this
    /// format only when that version activates, so that operators can go back until then.
    case protocolFive = 6
    /// The same for protocol version 6.
    case protocolSix = 7
    /// The same for protocol version 7.
    case protocolSeven = 8

    static let newest = DataFormat.protocolSeven

    /// Nil unless the write activates a protocol version that raises the format.
    init?(requiredBy write: StateWrite) {
        guard write.key == Self.versionKey, let value = write.value,
            let active = try? ProtocolVersion(decoding: value)
        else { return nil }
        switch Revision(version: active.hash) {
        case nil, .one, .two, .three, .four: return nil
        case .five: self = .protocolFive
        case .six: self = .protocolSix
        case .seven: self = .protocolSeven
        }
    }

    static let versionKey = StateKey.upgrades(.version).bytes
}
