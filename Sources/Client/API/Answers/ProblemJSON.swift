/// An answer that is no success, in the form of RFC 9457.
public struct ProblemJSON: Codable, Sendable {
    /// `urn:althing:error:` and the code.
    public let type: String
    public let title: String
    /// That of the answer.
    public let status: UInt16
    /// One sentence for people.
    public let detail: String
    /// Stable: programs compare it.
    public let code: String
    /// What can be done about it.
    @Nullable public var hint: String?
    public let details: [String: String]
    /// What the refusal of a transaction is about.
    public let facts: [String: FactJSON]?

    public init(
        status: Int, title: String, code: String, detail: String, hint: String?,
        details: [String: String], facts: [String: FactJSON]?
    ) {
        type = "urn:althing:error:\(code)"
        self.status = UInt16(clamping: status)
        self.title = title
        self.code = code
        self.detail = detail
        self.hint = hint
        self.details = details
        self.facts = facts
    }
}
