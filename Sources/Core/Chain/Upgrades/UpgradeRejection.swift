import Cryptography

/// Why the ledger refuses something that concerns an upgrade.
public enum UpgradeRejection: Hashable, Sendable {
    case upgradeName
    case upgradeWithoutVersion
    case upgradeWindow(firstEpoch: Epoch, lastEpoch: Epoch, current: Epoch)
    case upgradeActive
    case upgradeScheduled(version: Digest)
    case upgradeNotScheduled(version: Digest)

    var reason: Reason {
        switch self {
        case .upgradeName: Reason("gov.upgrade_name")
        case .upgradeWithoutVersion: Reason("gov.upgrade_without_version")
        case .upgradeWindow(let first, let last, let current):
            Reason(
                "gov.upgrade_window",
                ["first": .epoch(first), "last": .epoch(last), "current": .epoch(current)])
        case .upgradeActive: Reason("gov.upgrade_active")
        case .upgradeScheduled(let version):
            Reason("gov.upgrade_scheduled", ["version": .version(version)])
        case .upgradeNotScheduled(let version):
            Reason("gov.upgrade_not_scheduled", ["version": .version(version)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .upgradeWindow, .upgradeScheduled: true
        case .upgradeName, .upgradeWithoutVersion, .upgradeActive, .upgradeNotScheduled: false
        }
    }
}
