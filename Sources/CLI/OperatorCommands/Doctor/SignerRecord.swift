import Chain
import Cryptography
import Host
import Storage
import Terminal

/// What a home's signer has signed, read beside a node that may go on signing.
enum SignerRecord {
    /// The epoch and view of the last vote; nil if the record is missing or has no such vote.
    ///
    /// - Parameter instance: nil for the one in which the key voted last.
    static func lastVote(in record: String, of instance: Digest? = nil) throws(StorageError)
        -> (epoch: Epoch, view: View)?
    {
        try history(in: record).lastVote(in: instance)
    }

    static func history(in record: String) throws(StorageError) -> SigningHistory {
        try SignedVoteFile(path: record, on: ReadOnlyFiles(), createIfMissing: true).content
    }

    /// Whether a record keeps its key from voting at the start of a restarted chain. The marks of
    /// an incomplete record name no chain, so those of dropped blocks apply to the new one too.
    static func silences(in record: String, _ chain: Genesis) throws -> Bool {
        guard FileSystem.exists(record) else { return true }
        do {
            let file = try SignedVoteFile(path: record, on: ReadOnlyFiles(), createIfMissing: true)
            return file.loss.map { $0.time >= chain.time } == true
                || file.resumed.map { $0.epoch >= chain.firstEpoch } == true
        } catch {
            throw CommandError(
                "signer.record_damaged", error.description,
                hint: "move only \(record) aside, and try again", exit: .storage)
        }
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
