import Chain
import Cryptography
import Ledger

/// What an account lends and was lent, by topic, as stake is now.
public struct RepresentationJSON: Codable, Sendable {
    public struct Lent: Codable, Sendable {
        public let account: AddressJSON
        /// In basis points.
        public let weight: UInt16
        public let power: Amount
    }

    public struct Topic: Codable, Sendable {
        public let topic: Name<TopicGroup>
        public let own: Amount
        /// What of its own it lends to nobody.
        public let kept: Amount
        public let received: Amount
        /// Places that it was lent something from beyond the most that count.
        public let refusedPlaces: UInt32
        public let representatives: [Lent]
    }

    public let address: AddressJSON
    public let topics: [Topic]

    public init(_ account: Address, _ views: [RepresentationView], _ chain: ChainDescription) {
        address = chain.text(account)
        topics = views.map { view in
            Topic(
                topic: Name(view.group), own: Amount(view.own), kept: Amount(view.kept),
                received: Amount(view.received), refusedPlaces: view.refusedPlaces,
                representatives: view.lent.map {
                    Lent(
                        account: chain.text($0.representative.account),
                        weight: $0.representative.weight, power: Amount($0.power))
                })
        }
    }
}

/// An account's power for one proposal, and how it was used.
public struct WeightJSON: Codable, Sendable {
    public struct Part: Codable, Sendable {
        public let representative: AddressJSON
        public let weight: UInt16
        public let power: Amount
        /// How the representative voted with it; null if it did not, or if the owner voted.
        @Nullable public var votes: WeightsJSON?
        /// The ranking behind `votes`, in a ranked vote.
        public let ranks: [UInt8]?
        /// The representative's candidates, in an election that opened before version 7.
        public let allocation: [VoteShareJSON]?
        /// The representative's options, in an approval vote.
        public let approved: [UInt8]?
    }

    public let voter: AddressJSON
    /// Null before the vote is open: then the figures are those of now.
    @Nullable public var snapshot: Height?
    public let own: Amount
    public let lent: [Part]
    public let received: Amount
    public let takenBack: Amount
    /// The part of `own` that is paid out, or can be, before the vote ends; absent for none.
    public let ownExcluded: Amount?
    /// The part of `received` that was no longer delegated at the opening; absent for none.
    public let receivedExcluded: Amount?
    /// What a ballot carries: own and received, less what was taken back or is excluded.
    public let power: Amount
    /// What a changed ballot or a petition signature would carry now. Absent unless unbonding has
    /// made that less than `power` or, for a petition, less than `own`.
    public var cappedPower: Amount?
    @Nullable public var ballot: BallotJSON?
    /// There only after a vote whose stake the state may have let go of: then the figures can be
    /// too low, and the ballot alone has the power that counted.
    public let isForgotten: Bool?

    public init(_ view: WeightView, _ chain: ChainDescription) {
        self.init(view, among: nil, chain)
    }

    public init(_ view: WeightView, among candidates: CandidateList?, _ chain: ChainDescription) {
        voter = chain.text(view.voter)
        snapshot = view.snapshot
        own = Amount(view.own)
        lent = view.parts.map { part in
            let ballot = view.ballot == nil ? part.ballot : nil
            return Part(
                representative: chain.text(part.lent.representative.account),
                weight: part.lent.representative.weight, power: Amount(part.lent.power),
                votes: ballot.map { WeightsJSON($0.weights) }, ranks: ballot?.ranking?.ranks,
                allocation: candidates?.shares(of: ballot, chain),
                approved: ballot.flatMap { $0.approved.isEmpty ? nil : $0.approved })
        }
        received = Amount(view.received)
        takenBack = Amount(view.takenBack)
        ownExcluded = view.ownExcluded > 0 ? Amount(view.ownExcluded) : nil
        receivedExcluded = view.receivedExcluded > 0 ? Amount(view.receivedExcluded) : nil
        power = Amount(view.power)
        ballot = view.ballot.map { BallotJSON(view.voter, $0, among: candidates, chain) }
        isForgotten = view.isForgotten ? true : nil
    }
}
