import Ledger

public struct ArchiveStatusJSON: Codable, Sendable {
    /// The node lacks all or some of these parts.
    public let missing: [Name<ArchivePart>]
    /// These came from a peer, and the chain keeps no hash of them.
    public let unverified: [Name<ArchivePart>]

    init(_ status: ArchiveStatus) {
        missing = status.missing.map { Name($0) }
        unverified = status.unverified.map { Name($0) }
    }
}

extension ArchivePart: Named {
    public var name: String { "\(self)" }
}
