import Chain
import Codec
import Cryptography

// What a client followed, for its next question.
extension LightClient: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        (chainID, genesisHash, origin) = try reader.read()
        (height, time, unbonding) = try reader.read()
        isForgeable = try reader.readBool()
        beginning = try EpochBeginning(from: &reader)
        epochs = try reader.readList(
            limit: LightClient.epochsKept, minimumElementSize: 8 + 32 + 41)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(chainID, genesisHash, origin, height, time, unbonding)
        writer.write(isForgeable)
        writer.write(beginning)
        writer.writeList(epochs)
    }
}

extension LightClient.Origin: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        let checkpoint: Checkpoint? = try reader.readOptional()
        self = checkpoint.map { .checkpoint($0) } ?? .genesis
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .genesis: writer.writeOptional(Checkpoint?.none)
        case .checkpoint(let checkpoint): writer.writeOptional(checkpoint)
        }
    }
}
