import Codec

extension PublicProfile {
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
