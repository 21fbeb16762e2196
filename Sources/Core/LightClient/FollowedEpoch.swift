import Chain
import Codec
import Cryptography

/// What is known of an epoch before its validators are.
struct EpochBeginning: CanonicalCodable, Hashable, Sendable {
    let epoch: Epoch
    /// The block that it builds on.
    let base: Digest
    /// The hash of its set.
    let validators: Digest

    init(epoch: Epoch, base: Digest, validators: Digest) {
        self.epoch = epoch
        self.base = base
        self.validators = validators
    }

    /// - Parameter header: of the last block of the epoch before.
    init(after header: Header) {
        self.init(
            epoch: header.epoch.advanced(by: 1), base: header.hash,
            validators: header.nextSetHash)
    }

    init(from reader: inout ByteReader) throws(DecodeError) {
        (epoch, base, validators) = try reader.read()
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(epoch, base, validators)
    }
}

/// An epoch whose validators are known.
struct FollowedEpoch: CanonicalCodable, Hashable, Sendable {
    let epoch: Epoch
    /// The id of the instance, which every signature of the epoch covers.
    let instance: Digest
    let validators: StoredValidatorSet

    init(_ beginning: EpochBeginning, _ validators: ValidatorSet, of chainID: ChainID) {
        epoch = beginning.epoch
        instance = Instance.id(
            of: chainID, beginning.epoch, base: beginning.base, validators: validators.hash)
        self.validators = StoredValidatorSet(validators)
    }

    init(from reader: inout ByteReader) throws(DecodeError) {
        (epoch, instance, validators) = try reader.read()
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(epoch, instance, validators)
    }
}
