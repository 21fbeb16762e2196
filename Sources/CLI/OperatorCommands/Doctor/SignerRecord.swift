import Chain
import Foundation
import Host
import Storage

/// What a home's signer has signed, read beside a node that may go on signing.
enum SignerRecord {
    /// The place of the last vote; nil if the record is empty or cannot be read.
    ///
    /// Opening a record cuts off what a crash left unfinished, so that a copy is opened.
    static func lastVote(in record: String) -> (Epoch, View)? {
        let manager = FileManager.default
        let copy = manager.temporaryDirectory.appendingPathComponent(UUID().uuidString).path
        defer { unlink(copy) }
        guard (try? manager.copyItem(atPath: record, toPath: copy)) != nil,
            let file = try? SignedVoteFile(path: copy, on: SystemFiles(), createIfMissing: false)
        else { return nil }
        return file.rows.map { ($0.vote.epoch, $0.vote.view) }.max { $0 < $1 }
    }
}
