/// The part of the schema that the version of the rules and its upgrade are kept under; see
/// `StateKey`.
public enum UpgradeKey: Hashable, Sendable {
    /// `ScheduledUpgrade`; absent for none.
    case upgrade
    /// `ProtocolVersion`; absent until the first upgrade.
    case version
    /// `ReadinessTable`: what the seats of an epoch's set signalled; absent for nothing.
    case readiness(Epoch)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .upgrade: writer.kind(70)
        case .version: writer.kind(71)
        case .readiness(let epoch): writer.kind(72, epoch)
        }
    }
}
