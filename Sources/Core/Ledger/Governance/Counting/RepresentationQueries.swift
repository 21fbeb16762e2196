import Chain
import Cryptography
import StateTree

/// What an account lends and was lent for one group of topics, as stake and prices are now.
public struct RepresentationView: Hashable, Sendable {
    public let group: TopicGroup
    /// The power of its own stake, with what it lends.
    public let own: UInt64
    /// In the order in which they were named.
    public let lent: [LentPower]
    public let received: UInt64
    /// From how many places it was lent something for which it has no slot left: that does not
    /// count with it, but with the owner.
    public let refusedPlaces: UInt32

    /// What it lends to nobody.
    public var kept: UInt64 { own - lent.reduce(0) { $0 + $1.power } }
}

/// An account's power for one proposal, and how it was used.
public struct WeightView: Hashable, Sendable {
    /// A part that is lent.
    public struct Part: Hashable, Sendable {
        public let lent: LentPower
        /// The representative's ballot; the part votes with it as long as the owner does not.
        public let ballot: Ballot?
    }

    public let voter: Address
    /// Before the opening nil: then everything is as it is now.
    public let snapshot: Height?
    public let own: UInt64
    public let parts: [Part]
    public let received: UInt64
    /// What of that went back to who voted.
    public let takenBack: UInt64
    public let ballot: Ballot?
    /// Whether the state may have let go of the stake at the snapshot, as it does after a vote.
    /// Then `own`, `parts` and `received` can be too low; the ballot keeps the power that counted.
    public let isForgotten: Bool
    /// The parts of `own` and `received` that have no power because their stake has left
    /// (<doc:Governance#Locked-stake>).
    public var ownExcluded: UInt64 = 0
    public var receivedExcluded: UInt64 = 0

    /// What the account's ballot carries, or would carry if it voted now.
    public var power: UInt64 { own + received - takenBack - ownExcluded - receivedExcluded }

    fileprivate mutating func excludeUnlockedStake(on proposal: Proposal, in state: State) {
        var carried = (own: own, received: received - takenBack)
        if let ballot {
            carried = (min(own, ballot.own), min(carried.received, ballot.received))
        } else if proposal.phase == .voting, let vote = proposal.vote,
            let locked = LockedStake(Rules(over: state.base))
        {
            carried.own = locked.cap(
                own, of: voter, until: vote.end, in: state, counting: SearchMeter.uncounted)
            let cap = locked.cap(
                received: received, of: voter, on: proposal, in: state,
                counting: SearchMeter.uncounted)
            if let cap { carried.received = cap.power(retracted: takenBack) }
        }
        ownExcluded = own - carried.own
        receivedExcluded = received - takenBack - carried.received
    }
}

extension GovernanceQueries {
    /// For each group of topics in their order.
    public static func representation(
        of account: Address, over reader: some StateReader
    ) -> [RepresentationView] {
        let state = State(over: reader)
        var prices = StakePrices(at: Height(.max))
        return TopicGroup.allCases.map { group in
            let held = VotingPower.held(
                by: account, group, &prices, in: state, counting: SearchMeter.uncounted)
            let received = VotingPower.received(
                by: account, group, &prices, in: state, counting: SearchMeter.uncounted)
            let list = Representation.list(of: account, group, at: prices.snapshot, in: state)
            let slots = state.read(
                .representation(.receivedSlots(account, group)), as: ReceivedSlots.self)
            return RepresentationView(
                group: group, own: held.own, lent: lent(held, list),
                received: received, refusedPlaces: slots?.refused ?? 0)
        }
    }

    /// Nil if there is no such proposal.
    ///
    /// - Parameter archived: finds a ballot that the state no longer has.
    public static func weight(
        of account: Address, on id: ProposalID, over reader: some StateReader,
        archived: (ProposalID, Address) -> Ballot? = { _, _ in nil }
    ) -> WeightView? {
        let state = State(over: reader)
        guard let proposal: Proposal = state.read(.proposal(id)) else { return nil }
        let ballot = state.read(.ballot(id, account), as: Ballot.self) ?? archived(id, account)
        if proposal.outcome?.totalPower ?? 0 > 0 {
            // Today's stake says nothing about a vote of which only a receipt is left.
            return WeightView(
                voter: account, snapshot: nil, own: ballot?.own ?? 0, parts: [],
                received: ballot?.received ?? 0,
                takenBack: 0, ballot: ballot, isForgotten: true)
        }
        let snapshot = proposal.vote?.snapshot
        var prices = StakePrices(at: snapshot ?? Height(.max))
        let held = VotingPower.held(
            by: account, proposal.group, &prices, in: state, counting: SearchMeter.uncounted)
        let received = VotingPower.received(
            by: account, proposal.group, &prices, in: state, counting: SearchMeter.uncounted)
        let list = Representation.list(
            of: account, proposal.group, at: prices.snapshot, in: state)
        let parts = lent(held, list).map { lent in
            WeightView.Part(
                lent: lent,
                ballot: state.read(.ballot(id, lent.representative.account)))
        }
        // After a vote the state forgets the stake of its snapshot long before what owners took
        // back, and a representative had received at least that.
        let takenBack = Governance.retracted(from: account, id, in: state)
        var view = WeightView(
            voter: account, snapshot: snapshot, own: held.own, parts: parts,
            received: max(received, takenBack), takenBack: takenBack,
            ballot: ballot,
            isForgotten: prices.snapshot < Staking.horizon(in: state))
        view.excludeUnlockedStake(on: proposal, in: state)
        return view
    }

    /// Who has no stake lends nothing, and still has its list.
    private static func lent(
        _ held: VotingPower.Held, _ list: RepresentativeList
    ) -> [LentPower] {
        list.entries.map { entry in
            let part = held.lent.first { $0.representative == entry }
            return LentPower(representative: entry, power: part?.sum(within: .all) ?? 0)
        }
    }
}
