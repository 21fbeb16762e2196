import Chain
import Codec
import Cryptography
import StateTree

/// Bytes as hexadecimal digits.
public struct HexJSON: TextForm, Hashable {
    public static var form: String { "an even number of lower-case hexadecimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^([0-9a-f]{2})*$"] }
    public static var example: String { "" }
    public let bytes: [UInt8]

    public init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    init(_ value: some CanonicalCodable) {
        self.init(value.encoded())
    }

    public init?(form text: String) {
        guard let bytes = [UInt8](hex: text) else { return nil }
        self.init(bytes)
    }

    public var formText: String { bytes.hex }
}

/// What an answer was made of, and what shows that it is so in a final state
/// (<doc:Proofs#Request-a-proof>).
public struct ProofJSON: Codable, Sendable {
    public struct Record: Codable, Sendable {
        public let key: HexJSON
        /// null: there is nothing at the key.
        @Nullable public var value: HexJSON?
        public let proof: HexJSON
    }

    public let records: [Record]
    public let header: HexJSON
    public let descendants: [HexJSON]
    public let finalization: HexJSON
    /// The archived proposals that were used, to be verified against the receipts in `records`.
    public var archived: [HexJSON]?
    /// The archived motions that were used, to be verified against the hashes in `records`.
    public var motions: [HexJSON]?

    public init(_ records: [StateRecord], _ block: BlockProof) {
        self.records = records.map { record in
            Record(
                key: HexJSON(record.key), value: record.value.map { HexJSON($0) },
                proof: HexJSON(record.proof))
        }
        header = HexJSON(block.header)
        descendants = block.descendants.map { HexJSON($0) }
        finalization = HexJSON(block.finalization)
    }

    public func stateRecords() throws(DecodeError) -> [StateRecord] {
        try records.map { record throws(DecodeError) in
            StateRecord(
                key: record.key.bytes, value: record.value?.bytes,
                proof: try StateProof(decoding: record.proof.bytes))
        }
    }

    public func block() throws(DecodeError) -> BlockProof {
        BlockProof(
            header: try Header(decoding: header.bytes),
            descendants: try descendants.map { header throws(DecodeError) in
                try Header(decoding: header.bytes)
            }, finalization: try Certificate(decoding: finalization.bytes))
    }
}
