import Chain
import Codec

/// What a release must understand to open a database: row layouts and protocol versions, in the
/// order of their introduction. Each format includes the earlier ones.
///
/// A database records the lowest format that its contents allow, so that an operator can return to
/// the previous release during a rolling upgrade.
enum DataFormat: UInt32, Comparable {
    case initial = 1
    /// A history row can hold several changes. Only this format is temporary.
    case sharedHistory = 2
    /// A tree node can be a patch.
    case treePatches = 3
    /// The state, blocks and receipts can follow protocol version 4.
    case protocolFour = 4

    static let newest = DataFormat.protocolFour

    /// The format that the protocol versions of a state require.
    ///
    /// An upgrade writes the active version one block before the history. The history still counts,
    /// because a development chain can activate a version that names no rules.
    static func required(byState value: (_ key: [UInt8]) -> [UInt8]?) -> DataFormat {
        let active = value(StateKey.upgrades(.version).bytes)
            .flatMap { try? ProtocolVersion(decoding: $0) }
        let history = value(StateKey.revisions.bytes).flatMap { try? RevisionHistory(decoding: $0) }
        let revisions = [active?.hash, history?.changes.last?.version]
            .compactMap { $0.flatMap(Revision.init(version:)) }
        switch revisions.max() ?? .one {
        case .one, .two, .three: return .initial
        case .four: return .protocolFour
        }
    }

    static func < (a: DataFormat, b: DataFormat) -> Bool { a.rawValue < b.rawValue }
}
