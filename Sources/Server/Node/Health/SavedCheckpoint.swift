import Chain
import Cryptography
import HomeDirectory
import Host
import Storage

/// A node's latest checkpoint, stored outside `data` so that the node can state sync after losing
/// its database. It applies only to the genesis and the `snapshots.checkpoint` that it was saved
/// under, so an operator overrides it by changing that setting.
public struct SavedCheckpoint: Sendable {
    private let directory: String
    private let path: String
    private let prefix: [UInt8]

    public init(_ home: HomeFolder, _ genesis: Genesis, _ settings: DiskSettings) {
        directory = home.signer
        path = HomeEntry.checkpoint.path(in: home.path)
        prefix = Array("\(genesis.hash.hex) \(settings.checkpoint?.description ?? "-") ".utf8)
    }

    /// Nil for a damaged file too, which is no reason not to start.
    public func read() -> Checkpoint? {
        guard let bytes = try? SystemFiles().read(path), bytes.starts(with: prefix) else {
            return nil
        }
        return Checkpoint(String(decoding: bytes.dropFirst(prefix.count), as: UTF8.self))
    }

    func write(_ checkpoint: Checkpoint) throws(StorageError) {
        try SystemFiles().makeFolder(directory)
        try SystemFiles().store(prefix + checkpoint.description.utf8, at: path)
    }

    func remove() { try? SystemFiles().remove(path) }
}
