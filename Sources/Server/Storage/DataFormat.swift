/// What a release must understand to open a database. `Migration` converts all earlier formats to
/// the newest. Each format includes the protocol versions of the earlier ones, and a new protocol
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

    static let newest = DataFormat.changesets
}
