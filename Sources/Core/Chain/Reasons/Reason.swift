import Codec

/// Why something was refused, failed or ended: a code that programs compare, and the facts.
///
/// This is all that the state and receipts keep, so that any words can be made of it, today's or
/// those of another language, and no word that is chosen otherwise splits a chain. The words are in
/// the target `Texts`, in `Sentences`.
public struct Reason: CanonicalCodable, Hashable, Sendable {
    public static let factsMax = 8

    /// The area and what is wrong there, as in `bank.insufficient_funds`. It never changes.
    public let code: String
    public let facts: [Fact]

    public init(_ code: String, _ facts: [Fact] = []) {
        self.code = code
        self.facts = facts
    }

    public init(_ code: String, _ facts: KeyValuePairs<String, FactValue>) {
        self.init(code, facts.map { Fact($0.key, $0.value) })
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        code = try reader.readString(limit: Reason.codeBytesMax)
        facts = try reader.readList(limit: Reason.factsMax, minimumElementSize: 3)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(code)
        writer.writeList(facts)
    }

    public subscript(name: String) -> FactValue? { facts.first { $0.name == name }?.value }
}

/// A reason as the state and receipts keep it.
public enum StoredReason: CanonicalCodable, Hashable, Sendable {
    case reason(Reason)
    /// What rules of version 1 wrote; see `VersionOneTexts`.
    case text(code: String, message: String)

    public static let messageBytesMax = 1_024

    /// In the form that the rules of a revision ask for.
    public init(_ reason: Reason, _ revision: Revision) {
        self =
            revision >= .two
            ? .reason(reason)
            : .text(code: reason.code, message: VersionOneTexts.message(of: reason))
    }

    public init(_ rejection: Rejection, _ revision: Revision) {
        self.init(rejection.reason, revision)
    }

    /// A text begins with its code, which is never empty: an empty one says that a reason follows.
    public init(from reader: inout ByteReader) throws(DecodeError) {
        let code = try reader.readString(limit: Reason.codeBytesMax)
        self =
            code.isEmpty
            ? .reason(try Reason(from: &reader))
            : .text(
                code: code, message: try reader.readString(limit: StoredReason.messageBytesMax))
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .reason(let reason):
            writer.writeString("")
            writer.write(reason)
        case .text(let code, let message):
            writer.writeString(code)
            writer.writeString(message)
        }
    }

    public var code: String {
        switch self {
        case .reason(let reason): reason.code
        case .text(let code, _): code
        }
    }
}
