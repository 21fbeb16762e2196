import Codec
import Cryptography

/// What a block's hash covers (<doc:ConsensusMessages#Block-header>). View and parent view stand
/// inside, so that who missed a slot is a pure function of the chain and the same bytes cannot be
/// proposed twice.
public struct Header: CanonicalCodable, Hashable, Sendable {
    public static let currentVersion: UInt16 = 1

    public var version: UInt16
    public var genesisHash: Digest
    public var epoch: Epoch
    public var height: Height
    public var view: View
    public var parentView: View
    public var parentHash: Digest
    public var timestamp: Timestamp
    /// The leader's index in this epoch's set.
    public var proposer: UInt16
    public var transactionsRoot: Digest
    /// The root of the state *after* this block.
    public var stateRoot: Digest
    public var receiptsRoot: Digest
    public var setHash: Digest
    /// The hash of the next epoch's set.
    public var nextSetHash: Digest
    public var evidenceRoot: Digest
    public var participationRoot: Digest
    public var gasUsed: UInt64
    public var gasLimit: UInt64
    /// At most 64 bytes whose meaning the version gives (upgrade readiness).
    public var extra: [UInt8]

    public init(
        version: UInt16 = Header.currentVersion, genesisHash: Digest, epoch: Epoch, height: Height,
        view: View, parentView: View, parentHash: Digest, timestamp: Timestamp, proposer: UInt16,
        transactionsRoot: Digest, stateRoot: Digest, receiptsRoot: Digest, setHash: Digest,
        nextSetHash: Digest, evidenceRoot: Digest, participationRoot: Digest, gasUsed: UInt64,
        gasLimit: UInt64, extra: [UInt8] = []
    ) {
        self.version = version
        self.genesisHash = genesisHash
        self.epoch = epoch
        self.height = height
        self.view = view
        self.parentView = parentView
        self.parentHash = parentHash
        self.timestamp = timestamp
        self.proposer = proposer
        self.transactionsRoot = transactionsRoot
        self.stateRoot = stateRoot
        self.receiptsRoot = receiptsRoot
        self.setHash = setHash
        self.nextSetHash = nextSetHash
        self.evidenceRoot = evidenceRoot
        self.participationRoot = participationRoot
        self.gasUsed = gasUsed
        self.gasLimit = gasLimit
        self.extra = extra
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (version, genesisHash, epoch, height, view, parentView) = try reader.read()
        (parentHash, timestamp, proposer) = try reader.read()
        (transactionsRoot, stateRoot, receiptsRoot) = try reader.read()
        (setHash, nextSetHash, evidenceRoot) = try reader.read()
        (participationRoot, gasUsed, gasLimit) = try reader.read()
        extra = try reader.readByteVector(limit: Limits.headerExtraBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(version, genesisHash, epoch, height, view, parentView)
        writer.write(parentHash, timestamp, proposer, transactionsRoot, stateRoot, receiptsRoot)
        writer.write(setHash, nextSetHash, evidenceRoot, participationRoot, gasUsed, gasLimit)
        writer.writeByteVector(extra)
    }

    /// The block's hash.
    public var hash: Digest { Digest(.block, encoding: self) }

    public var candidate: Candidate { Candidate(parentView: parentView, blockHash: hash) }

    public var summary: BlockSummary {
        BlockSummary(hash: hash, height: height, view: view, timestamp: timestamp)
    }
}
