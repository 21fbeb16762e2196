import Codec
import Cryptography
import StateTree

@testable import Storage

// These formats are never hashed or signed, so they may have several encodings of one value.
extension Decoder {
    /// Compares the zero-copy parser with `ByteReader`.
    static let packedRows = Decoder(
        "packed rows",
        seeds: [[0, 0, 2, 7, 8, 1, 9], [1, 7, 0x80, 1] + [UInt8](repeating: 3, count: 128)]
    ) { (bytes) throws(FuzzFailure) in
        let found = entries(packed: bytes)
        if let expected = try? StateEntry.all(in: bytes) {
            try require(found == expected, "the parsers disagree: \(bytes.hex)")
        }
        guard let found else { return }
        var writer = ByteWriter()
        for entry in found { writer.pack(entry.key, entry.value) }
        try require(writer.count <= bytes.count, "rows overlap: \(bytes.hex)")
        try require(entries(packed: writer.bytes) == found, "repacking changes \(bytes.hex)")
    }

    private static func entries(packed bytes: [UInt8]) -> [StateEntry]? {
        RowList(packed: bytes).map { rows in
            (0..<rows.count).map { StateEntry(key: rows.key(at: $0), value: rows.value(at: $0)) }
        }
    }

    /// The migration hashes these keys, which traps beyond `StateLimits`.
    static let legacyKeys = Decoder(
        "legacy pruning list",
        seeds: [[0, 0], [1, 2, 5, 6, 1, 11, 0, 1, 7, 0, 0, 0, 0, 0, 0, 0, 9]]
    ) { (bytes) throws(FuzzFailure) in
        for rowKey in (try? LegacyHistory.rowKeys(in: bytes)) ?? [] {
            try require(
                (0...StateLimits.keyBytesMax).contains(rowKey.count - 10),
                "not a length, a state key and a version: \(rowKey.hex)")
        }
    }

    /// The first byte is the distance of the requested version.
    static let legacyValue = Decoder(
        "legacy history row",
        seeds: [[0, 0], [0, 1, 7, 8], [5, 2, 0, 1, 1, 7, 3, 0, 5, 1, 2, 8, 9]]
    ) { (bytes) throws(FuzzFailure) in
        let row = Array(bytes.dropFirst())
        guard let distance = bytes.first,
            let value = try? LegacyHistory.value(in: row, UInt64(distance))
        else { return }
        try require(
            row.indices.contains { row[($0 + 1)...].starts(with: value) },
            "the value is not in its row: \(bytes.hex)")
    }
}
