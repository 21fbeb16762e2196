import Chain
import Host
import Storage

/// What a home's signer has signed, read beside a node that may go on signing.
enum SignerRecord {
    /// The epoch and view of the last vote; nil if the record is missing or has no vote.
    static func lastVote(in record: String) throws(StorageError) -> (Epoch, View)? {
        let file = try SignedVoteFile(path: record, on: ReadOnlyFiles(), createIfMissing: true)
        return file.rows.map { ($0.vote.epoch, $0.vote.view) }.max { $0 < $1 }
    }
}

/// Discards all writes. Opening a record would otherwise truncate a vote that is being appended.
private struct ReadOnlyFiles: Files {
    struct File: GrowingFile {
        func append(_ bytes: [UInt8]) {}
        func sync() {}
    }

    let system = SystemFiles()

    func names(in folder: String) throws(StorageError) -> [String] { try system.names(in: folder) }
    func read(_ path: String) throws(StorageError) -> [UInt8]? { try system.read(path) }
    func open(_ path: String, keeping count: Int) throws(StorageError) -> File { File() }
    func replace(_ path: String, by bytes: [UInt8]) throws(StorageError) -> File { File() }
    func store(_ bytes: [UInt8], at path: String) throws(StorageError) {}
    func remove(_ path: String) throws(StorageError) {}
    func makeFolder(_ path: String) throws(StorageError) {}
    func removeFolder(_ path: String) throws(StorageError) {}

    func fail(_ operation: String, _ path: String, _ error: StorageError) -> Never {
        system.fail(operation, path, error)
    }
}
