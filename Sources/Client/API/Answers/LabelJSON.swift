import Chain

/// Omits the accounts that have no label.
public struct LabelsJSON: Codable, Sendable {
    public let items: [LabelJSON]

    package init(_ items: [LabelJSON]) {
        self.items = items
    }
}

/// An account's self-declared name, or the purpose of an account that the ledger controls.
public struct LabelJSON: Codable, Sendable {
    public let address: AddressJSON
    /// `profile`, `validator`, `module`, `invitation`, `budget`, `grant`, `vesting`, `stream`,
    /// `electedCommittee` or `committee`. A `committee` is self-governed and chose its own name.
    public let kind: String
    /// Untrusted text.
    public let name: String
    /// This or `invitation` is the number from which the address derives.
    public var stream: StreamID?
    public var invitation: InvitationID?
    /// The proposal that funded the stream.
    public var proposal: ProposalID?

    package init(_ address: AddressJSON, kind: String, name: String) {
        (self.address, self.kind, self.name) = (address, kind, name)
    }
}
