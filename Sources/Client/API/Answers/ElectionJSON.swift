import Chain
import Cryptography
import Ledger

/// The candidates and count of an election. Its nomination period is the proposal's `discussion`.
public struct ElectionJSON: Codable, Sendable {
    public struct Candidate: Codable, Sendable {
        public let account: AddressJSON
        /// What is still held; claimable once the proposal has ended.
        public let deposit: Amount
        /// 0 before the vote, and on a receipt that the node's archive cannot restore.
        public let votes: Amount
        public let seated: Bool
        /// Self-declared. Absent in lists.
        public var profile: PublicProfileJSON?
    }

    /// The votes of the weakest winners who can act together, against the track's Minimum Yes.
    public struct Mandate: Codable, Sendable {
        /// Without winners, the best that the leaders achieve; null with too few leaders.
        @Nullable public var votes: Amount?
        public let needed: Amount
        public let met: Bool
    }

    /// These five fields are absent on a receipt that the node's archive cannot restore.
    public let committee: AddressJSON?
    public let name: String?
    public let seats: UInt8?
    public let threshold: UInt8?
    /// In milliseconds; 0 for no limit.
    public let term: Number?
    /// In the order of nomination.
    public var candidates: [Candidate]
    /// What a ballot commits to.
    public let candidatesHash: Digest
    /// The strongest candidates with the minimum share, at most one per seat, most votes first.
    public let leaders: [AddressJSON]
    /// The leaders who are seated if the vote meets its ordinary thresholds.
    public let winners: [AddressJSON]
    /// The candidates who are tied for the last seats, which go to the earlier nominations.
    public let tied: [AddressJSON]
    /// What a leader needs. Absent before the vote.
    public let minimumVotes: Amount?
    /// Only for a vote that opened before version 7.
    public let mandate: Mandate?
    /// What a new candidate must deposit; absent after the nominations.
    public var minimumDeposit: Amount?
    /// Whether it changes the seats or the threshold, or replaces appointed members in mid-term.
    /// Absent on a receipt, and for an election that follows the rules of version 4. False from
    /// version 6.
    public let restructures: Bool?
    /// Only for a vote that opened under version 6. Absent on a receipt.
    public let ratification: RatificationJSON?

    init?(_ view: ProposalView, _ chain: ChainDescription) {
        guard let list = view.candidates else { return nil }
        let (plan, tally) = (view.content?.decisions.election, view.proposal.vote?.election)
        committee = plan.map { chain.text(Committee.address(electedAs: $0.name)) }
        (name, seats, threshold) = (plan?.name, plan?.seats, plan?.threshold)
        term = plan.map { Number($0.term) }
        let vote = view.proposal.vote
        let votes = vote?.approval?.options.map(\.votes) ?? tally?.votes
        candidates = zip(list.candidates, votes ?? list.candidates.map { _ in 0 }).map {
            Candidate(
                account: chain.text($0.account), deposit: $0.deposit, votes: Amount($1),
                seated: $0.wasSeated)
        }
        candidatesHash = list.hash
        let leading = vote?.approval?.leaders(among: vote?.approvedOptions ?? []) ?? tally?.leaders
        leaders = (leading ?? []).compactMap { list.account(at: $0, chain) }
        (restructures, ratification) = (view.isRestructuring, RatificationJSON(view))
        // A receipt does not record its rules, but both select the same winners if the vote passes.
        let isOlder = restructures == nil && vote?.isPassing != true
        let seated =
            vote?.approval?.ranked(vote?.winners ?? [])
            ?? tally?.winners(of: view.totalPower, minYes: view.row.minYes, keepingAssured: isOlder)
            ?? []
        winners = seated.compactMap { list.account(at: $0, chain) }
        tied = Self.tied(with: seated.last ?? leading?.last, among: votes ?? [])
            .compactMap { list.account(at: $0, chain) }
        minimumVotes = ApprovalTallyJSON(vote)?.needed ?? tally.map { Amount($0.minimumVotes) }
        let needed = MissingPower(.zero, total: view.totalPower, row: view.row).minYes
        mandate = tally.map { tally in
            let lineup = seated.isEmpty ? tally.lineups(keepingAssured: isOlder).first : seated
            return Mandate(
                votes: lineup.map { Amount(tally.mandate(of: $0)) },
                needed: Amount(UInt64(clamping: needed)), met: !seated.isEmpty)
        }
    }

    /// The counters of a cumulative vote, to project how a ballot would change the winners.
    public var tally: ElectionTally? {
        guard mandate != nil, let seats, let threshold else { return nil }
        var tally = ElectionTally(
            seats: seats, threshold: threshold, votes: candidates.map(\.votes.value))
        if ratification != nil { tally.fixedMinimum = minimumVotes?.value }
        return tally
    }

    private static func tied(with last: Int?, among votes: [UInt64]) -> [Int] {
        guard let last else { return [] }
        let equal = votes.indices.filter { votes[$0] == votes[last] }
        return equal.last == last ? [] : equal
    }
}

extension CandidateList {
    /// Archived ballots come from peers, so an index can be out of range.
    fileprivate func account(at index: Int, _ chain: ChainDescription) -> AddressJSON? {
        candidates.indices.contains(index) ? chain.text(candidates[index].account) : nil
    }

    func shares(of ballot: Ballot?, _ chain: ChainDescription) -> [VoteShareJSON]? {
        ballot?.allocation?.shares.compactMap { share in
            account(at: Int(share.candidate), chain).map {
                VoteShareJSON(candidate: $0, weight: share.weight)
            }
        }
    }
}
