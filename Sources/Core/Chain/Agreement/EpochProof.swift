import Codec
import Cryptography

/// An epoch's validators, and how it ended: a client that knows the validators of one epoch knows
/// those of the next one by it (<doc:Proofs#Track-validator-sets>).
public struct EpochProof: CanonicalCodable, Hashable, Sendable {
    /// The last block of an epoch, which names the next validators, and what makes it final.
    public struct End: CanonicalCodable, Hashable, Sendable {
        public let header: Header
        public let finalization: Certificate

        public init(header: Header, finalization: Certificate) {
            self.header = header
            self.finalization = finalization
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (header, finalization) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(header, finalization)
        }
    }

    /// Their keys need no check of their own: the hash that names the set stands for them.
    public let validators: StoredValidatorSet
    /// nil for the epoch that goes on.
    public let end: End?

    public init(validators: ValidatorSet, end: End?) {
        self.validators = StoredValidatorSet(validators)
        self.end = end
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (validators, end) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(validators, end)
    }
}

/// The proofs of epochs that follow one another, as a node gives them.
public struct EpochProofs: CanonicalCodable, Hashable, Sendable {
    public static let countMax = 100

    public let items: [EpochProof]

    public init(_ items: [EpochProof]) {
        self.items = items
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        items = try reader.readList(limit: EpochProofs.countMax, minimumElementSize: 42)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(items)
    }
}

/// An epoch that is over and its last block: where a client can begin to follow a chain if it
/// trusts the node that names it. As text, `12:3f0c…`.
public struct Checkpoint: CanonicalCodable, Hashable, Sendable, CustomStringConvertible {
    public let epoch: Epoch
    public let hash: Digest

    public init(epoch: Epoch, hash: Digest) {
        self.epoch = epoch
        self.hash = hash
    }

    /// nil for any other text than that of a checkpoint.
    public init?(_ text: String) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[0].utf8.allSatisfy({ (48...57).contains($0) }),
            let epoch = UInt64(parts[0]), let hash = Digest(hex: String(parts[1]))
        else { return nil }
        self.init(epoch: Epoch(epoch), hash: hash)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (epoch, hash) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(epoch, hash)
    }

    public var description: String { "\(epoch):\(hash.hex)" }
}
