import Chain
import Codec
import Consensus
import Cryptography

/// The core of a remote signer: a `VoteSigner` that serves one session at a time.
///
/// The signing rules alone prevent double-signing. Fencing adds that the history which a node
/// loads stays complete, because no earlier session can sign once a new one has opened.
public struct FencedSigner<Disk: Files>: ~Copyable {
    private let chain: ChainID
    private let files: Disk
    private let sessionPath: String
    private var signer: VoteSigner<Disk>
    /// Durable, so that a node keeps its session when the signer restarts.
    public private(set) var session: Digest?

    /// - Throws: if the signing record is missing or corrupt.
    public init(
        chain: ChainID, record: String, session sessionPath: String, on files: Disk,
        rowsMax: Int = 4_096
    ) throws(StorageError) {
        let session = try files.read(sessionPath).flatMap { try? Digest(decoding: $0) }
        signer = try VoteSigner(keys: nil, record: record, on: files, rowsMax: rowsMax)
        self.session = session
        self.chain = chain
        self.files = files
        self.sessionPath = sessionPath
    }

    public var history: SigningHistory { signer.history }

    /// Fences the current session, and returns what all sessions have signed.
    public mutating func open(_ session: Digest) throws(StorageError) -> SigningHistory {
        _ = try files.replace(sessionPath, by: session.encoded())
        self.session = session
        return history
    }

    /// Returns only after the vote is durable. A repeated request gets the same signature.
    public mutating func sign(
        _ request: VoteRequest, in session: Digest, with key: ([UInt8]) -> Signature?
    ) -> SignerReply {
        guard session == self.session else { return .fenced }
        let intent = request.intent(on: chain)
        switch signer.sign(intent, with: key) {
        case .refused: return .refused
        case .repeated(let vote): return .signed(vote.value.signature)
        case .signed(let vote):
            signer.sync()
            signer.prune(before: intent.epoch)
            signer.prune(
                instance: intent.instance, through: min(request.floor, intent.view.lowered(by: 1)))
            return .signed(vote.value.signature)
        }
    }
}

extension FencedSigner: Sendable where Disk: Sendable, Disk.File: Sendable {}
