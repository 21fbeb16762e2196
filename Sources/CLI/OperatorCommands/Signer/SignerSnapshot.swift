import API
import Chain
import Foundation
import HomeDirectory
import Terminal

/// The content of `status.json`, through which a running signer informs the other commands.
struct SignerSnapshot: Codable, Sendable {
    struct Node: Codable, Sendable {
        let name: String
        let isActive: Bool
        let state: NodeContact.State
        let lastContact: Timestamp?
        let height: UInt64?

        /// In milliseconds.
        var contactAge: UInt64? { lastContact.map { Timestamp.now.lowered(by: $0.value).value } }
    }

    /// The signer writes it twice a second.
    private static let lifetime: TimeInterval = 10

    var time = Date()
    var networkKey = ""
    var keys: [String] = []
    var nodes: [Node] = []
    var problems: [HealthJSON.Issue] = []

    var isCurrent: Bool { abs(time.timeIntervalSinceNow) < Self.lifetime }

    subscript(name: String) -> Node? { nodes.first { $0.name == name } }
}

extension SignerHome {
    private var snapshotFile: URL { URL(fileURLWithPath: HomeEntry.signerStatus.path(in: path)) }

    /// Nil unless a signer is running and keeps the file current.
    var snapshot: SignerSnapshot? {
        guard let data = try? Data(contentsOf: snapshotFile),
            let snapshot = try? JSONDecoder().decode(SignerSnapshot.self, from: data)
        else { return nil }
        return snapshot.isCurrent && isLocked ? snapshot : nil
    }

    /// Never synced, so that it does not delay the signing record.
    func publish(_ snapshot: SignerSnapshot?) {
        guard let snapshot else { return _ = unlink(snapshotFile.path) }
        try? DurableFile.replace(
            snapshotFile.path, with: Array(JSONEncoder().encode(snapshot)),
            access: HomeEntry.signerStatus.access, sync: false,
            temporary: snapshotFile.path + ".part")
    }
}
