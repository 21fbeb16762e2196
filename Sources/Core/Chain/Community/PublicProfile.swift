import Codec

/// How an account or the community describes itself. Names are labels, not identifiers.
public struct PublicProfile: CanonicalCodable, Hashable, Sendable {
    public static let nameBytesMax = 64
    public static let statementBytesMax = 1_024
    public static let linkBytesMax = 128

    public var name: String
    public var statement: String
    public var link: String

    public init(name: String = "", statement: String = "", link: String = "") {
        self.name = name
        self.statement = statement
        self.link = link
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: Self.nameBytesMax)
        statement = try reader.readString(limit: Self.statementBytesMax)
        link = try reader.readString(limit: Self.linkBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        for text in [name, statement, link] { writer.writeString(text) }
    }

    public var isEmpty: Bool { name.isEmpty && statement.isEmpty && link.isEmpty }

    /// The first invalid field, and what it must be.
    public var problem: (field: String, rule: String)? {
        guard name.isEmpty || isPlainText(name, bytesMax: Self.nameBytesMax) else {
            return ("name", "must be one line of at most \(Self.nameBytesMax) bytes")
        }
        guard statement.utf8.count <= Self.statementBytesMax else {
            return ("statement", "must have at most \(Self.statementBytesMax) bytes")
        }
        let isURL =
            link.utf8.starts(with: "https://".utf8)
            && link.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        guard link.isEmpty || isURL && (9...Self.linkBytesMax).contains(link.utf8.count) else {
            return ("link", "must be an https URL of at most \(Self.linkBytesMax) ASCII characters")
        }
        return nil
    }
}
