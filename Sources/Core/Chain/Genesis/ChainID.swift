import Codec

/// The chain's name: 3 to 32 characters of a–z, 0–9 and the hyphen.
public struct ChainID: CanonicalCodable, Hashable, Sendable, CustomStringConvertible {
    public let text: String

    /// nil for any other text.
    public init?(_ text: String) {
        let hyphen = UInt8(ascii: "-")
        guard (3...32).contains(text.utf8.count),
            text.utf8.allSatisfy({ isLowercaseLetter($0) || isDigit($0) || $0 == hyphen })
        else { return nil }
        self.text = text
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        guard let id = ChainID(try reader.readString(limit: 32)) else {
            throw .invalidValue(type: "ChainID")
        }
        self = id
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(text)
    }

    public var description: String { text }
}
