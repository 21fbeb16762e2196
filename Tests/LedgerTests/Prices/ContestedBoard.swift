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

    /// - Parameter funds: the board's tokens. The treasury has 1,000,000.
    init(
        stake: UInt64, funds: UInt64 = 1, members: [Address] = Array(Community.operators[..<5]),
        revision: Revision = .newest
    )
        throws
    {
        net = try Mainnet(revision, age: 0) { genesis in
            genesis.delegations = []
            genesis.fund { .whole($0 == Mainnet.alice ? 7_300_000 - funds : 100_000) }
            let account = GenesisAccount(
                address: Self.address, balances: [AssetBalance(amount: .whole(funds))])
            if funds > 0 { genesis.accounts.append(account) }
            genesis.committees = [Appointment(name: "board", roster: Roster(members, threshold: 3))]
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

    /// - Parameter weights: equal by default.
    func ballot(in id: ProposalID, for choices: some Collection<Address>, weights: [UInt16]? = nil)
        throws -> Action
    {
        let equal = (0..<choices.count).map { UInt16((10_000 + $0) / choices.count) }
        let cast = AllocationCast(
            proposal: id, contentHash: try net.proposal(id).contentHash,
            candidatesHash: candidates(in: id).hash,
            shares: zip(choices, weights ?? equal).map { VoteShare($0, weight: $1) })
        return .committee(.castAllocation(cast))
    }

    /// Opens a vote in which the honest voters divide their power among their favourites.
    func holdElection(favourites: Int) throws -> ProposalID {
        let id = try callElection(Community.operators + slate)
        try net.wait(hours: 25)
        for voter in Self.voters {
            try net.send(ballot(in: id, for: Community.operators.prefix(favourites)), from: voter)
        }
        return id
    }
}
