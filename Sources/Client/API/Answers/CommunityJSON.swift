import Chain
import Cryptography
import Ledger

public struct ManagedStreamJSON: Codable, Sendable {
    public let manager: AddressJSON
    /// What the manager can pay now.
    public let available: Amount
    public let expires: TimeJSON
    public let expiresMs: Timestamp
    /// Paid in order; empty for a budget.
    public let milestones: [MilestoneJSON]

    init(
        _ terms: StreamManagement, available: Amount, _ chain: ChainDescription,
        _ dates: DeadlineDates
    ) {
        manager = chain.text(terms.manager)
        self.available = available
        (expires, expiresMs) = dates.date(of: terms.expiry).told
        milestones = terms.milestones.map { MilestoneJSON($0) }
    }
}

public struct VestingJSON: Codable, Sendable {
    /// What has moved from the stream into the recipient's stake.
    public let staked: Amount
    public let stakeable: Amount
}

/// An open invitation.
public struct InvitationJSON: Codable, Sendable {
    public let id: InvitationID
    public let funder: AddressJSON
    public let key: PublicKey
    public let amount: Amount
    public let expires: TimeJSON
    public let expiresMs: Timestamp
    /// For the accepting transaction only. Do not display it or send tokens to it.
    public let feePayer: AddressJSON

    public init(_ view: InvitationView, _ chain: ChainDescription, _ dates: DeadlineDates) {
        id = view.id
        funder = chain.text(view.invitation.funder)
        key = view.invitation.key
        amount = view.balance
        (expires, expiresMs) = dates.date(of: view.invitation.expiry).told
        feePayer = chain.text(view.id.account)
    }
}

/// A self-declared profile. Fields that were not published are empty.
public struct PublicProfileJSON: Codable, Sendable {
    public let name: String
    public let statement: String
    public let link: String

    public init(_ profile: PublicProfile) {
        (name, statement, link) = (profile.name, profile.statement, profile.link)
    }

    public var value: PublicProfile { PublicProfile(name: name, statement: statement, link: link) }
}

/// An entry of the delegate directory.
public struct DelegateJSON: Codable, Sendable {
    public let address: AddressJSON
    public let profile: PublicProfileJSON
    public let topics: [RepresentationJSON.Topic]

    public init(_ power: RepresentationJSON, _ profile: PublicProfile) {
        (address, topics) = (power.address, power.topics)
        self.profile = PublicProfileJSON(profile)
    }
}
