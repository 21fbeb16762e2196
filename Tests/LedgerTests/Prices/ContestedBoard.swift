import Chain
import Cryptography
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// The manual's young chain with an elected committee of five seats and a threshold of three.
/// Operators are honest, two of them vote, and Alice's stake backs the other accounts.
struct ContestedBoard {
    static let address = Committee.address(electedAs: "board")
    static let voters = Array(Community.operators.prefix(2))
    static let puppets = Array(Community.members.prefix(3))
    static let takeover = Decision.committee(
        .appoint(Appointment(name: "board", roster: Roster(puppets, threshold: 3))))

    let net: Mainnet
    /// What the next election proposes.
    var plan = ElectionPlan(name: "board", seats: 5, threshold: 3)

    /// - Parameters:
    ///   - absentStake: of a holder who never votes.
    ///   - funds: the board's tokens. The treasury has 1,000,000.
    ///   - term: in days; by default, one in which elections are regular.
    init(
        stake: UInt64, absentStake: UInt64 = 0, funds: UInt64 = 1,
        members: [Address] = Array(Community.operators[..<5]), term: UInt64? = nil,
        revision: Revision = .newest
    ) throws {
        let term = (term ?? (revision.overseesCommittees ? 105 : 0)) * Milliseconds.day
        net = try Mainnet(revision, age: 0) { genesis in
            let absent = GenesisDelegation(
                delegator: Community.members[5], validator: Community.operators[5],
                amount: .whole(absentStake))
            genesis.delegations = absentStake > 0 ? [absent] : []
            genesis.fund { .whole($0 == Mainnet.alice ? 7_300_000 - funds : 100_000) }
            let account = GenesisAccount(
                address: Self.address, balances: [AssetBalance(amount: .whole(funds))])
            if funds > 0 { genesis.accounts.append(account) }
            genesis.committees = [
                Appointment(name: "board", roster: Roster(members, threshold: 3), term: term)
            ]
        }
        try net.bond(stake)
        try net.wait(days: 15)
    }

    var committee: Committee? {
        CommitteeQueries.committee(Self.address, over: net.chain.state)?.committee
    }

    var members: [Address] { committee?.roster.members ?? [] }

    var isCaptured: Bool {
        members.count { !Community.operators.contains($0) } >= Int(plan.threshold)
    }

    /// Just enough of the attacker's candidates to reach the proposed threshold.
    var slate: [Address] { Array(Community.members.prefix(Int(plan.threshold))) }

    func candidates(in id: ProposalID) -> CandidateList {
        CommitteeQueries.candidates(of: id, over: net.chain.state)
    }

    /// Has everybody vote to appoint the sitting members.
    func appointMembers(term: UInt64 = 730 * Milliseconds.day) throws {
        try net.enactQuickly(.appointing(Roster(members, threshold: 3), term: term))
    }

    /// Nominations stay open for a day.
    func callElection(_ candidates: some Sequence<Address>, conditions: [ProposalCondition] = [])
        throws -> ProposalID
    {
        let decision = Decision.committee(.elect(plan))
        let draft = ProposalDraft(
            title: "t", body: "", decisions: [decision], conditions: conditions,
            deposit: .whole(2_000))
        try net.send(
            .community(.propose(ProposalSubmission(draft), discussion: Milliseconds.day)),
            from: Self.voters[0])
        let id = GovernanceQueries.lastProposal(over: net.chain.state)
        for candidate in candidates {
            try net.send(.committee(.stand(id, deposit: .whole(100))), from: candidate)
        }
        return id
    }

    /// - Parameter weights: in a cumulative election; equal by default.
    func ballot(in id: ProposalID, for choices: some Collection<Address>, weights: [UInt16]? = nil)
        throws -> Action
    {
        if try net.proposal(id).vote?.approval != nil {
            let indexes = choices.compactMap(candidates(in: id).index)
            return try net.view(id).ballot(approving: indexes.sorted())
        }
        let equal = (0..<choices.count).map { UInt16((10_000 + $0) / choices.count) }
        let cast = AllocationCast(
            proposal: id, contentHash: try net.proposal(id).contentHash,
            candidatesHash: candidates(in: id).hash,
            shares: zip(choices, weights ?? equal).map { VoteShare($0, weight: $1) })
        return .committee(.castAllocation(cast))
    }

    /// Waits for an election's outcome. Those with weights vote in its ratification, if it has one.
    @discardableResult
    func finish(_ id: ProposalID, honest: BallotWeights? = nil, alice: BallotWeights? = nil) throws
        -> ProposalStatus
    {
        if let ratification = try net.awaitRatification(of: id) {
            if let honest { try net.vote(honest, on: ratification, by: Self.voters) }
            if let alice { try net.vote(alice, on: ratification, by: [Mainnet.alice]) }
        }
        return try net.outcome(of: id)
    }

    /// The first three members approve a motion.
    ///
    /// - Returns: its execution.
    func approve(_ actions: [Action]) throws -> Action {
        let content = MotionContent(committee: Self.address, title: "t", actions: actions)
        try net.send(.committee(.open(content, lifetime: Milliseconds.day)), from: members[0])
        let id = CommitteeQueries.lastMotion(over: net.chain.state)
        for member in members[1..<3] {
            try net.send(.committee(.approve(id, contentHash: content.hash)), from: member)
        }
        return .committee(.execute(id, contentHash: content.hash))
    }

    /// Opens a vote in which the honest voters back their favourites.
    func holdElection(favourites: Int) throws -> ProposalID {
        let id = try callElection(Community.operators + slate)
        try net.wait(hours: 25)
        for voter in Self.voters {
            try net.send(ballot(in: id, for: Community.operators.prefix(favourites)), from: voter)
        }
        return id
    }
}
