import Chain
import Cryptography
import Ledger
import StateTree

/// The ends of votes with few and with very many ballots, on one chain: they read the sum of the
/// ballots, never one.
enum ClosingFigures {
    /// The CPU times of the blocks that end the votes, in nanoseconds.
    static func measure(_ ballots: [Int], optionCount: Int = 0) -> [Int64] {
        let draft = ProposalDraft(
            title: "A vote", body: "", decisions: [], deposit: Amount(10_000_000))
        let options = (0..<optionCount).map { ProposalOption("option \($0)") }
        let action = CommunityAction.propose(
            ProposalSubmission(draft, options: options), discussion: 0)
        return measure(ballots) { $0.append([$0.transaction([.community(action)], from: 0)]) }
    }

    /// The same for elections with the most seats and candidates.
    static func measureElections(_ ballots: [Int]) -> [Int64] {
        measure(ballots) { chain in
            let election = CommitteeFigures.election(seats: Roster.membersMax)
            chain.append([chain.transaction([election], from: 0)])
            let stand = CommitteeAction.stand(
                GovernanceQueries.lastProposal(over: chain.state),
                deposit: chain.genesis.parameters.depositBase)
            chain.append(
                (0..<CandidateList.countMax).map {
                    chain.transaction([.committee(stand)], from: $0)
                })
            chain.append(after: Milliseconds.second)
        }
    }

    private static func measure(_ ballots: [Int], propose: (inout LedgerChain) -> Void) -> [Int64] {
        // A deposit is at most a thousandth of the supply.
        var chain = LedgerChain(accounts: 64)
        for count in ballots {
            propose(&chain)
            chain.append()
            var proposal = chain.proposal(GovernanceQueries.lastProposal(over: chain.state))
            guard var vote = proposal.vote else { preconditionFailure("the vote is open") }
            chain.write { state in
                vote.cast(count, on: proposal.id, in: &state)
                proposal.vote = vote
                state.write(.proposal(proposal.id), proposal)
            }
        }
        return ballots.indices.map { index in
            let id = ProposalID(UInt64(index) + 1)
            guard let vote = chain.proposal(id).vote else {
                preconditionFailure("the vote is open: \(id)")
            }
            let wait = vote.end.value - chain.time.value
            let expected = Event.governance(.statusChanged(id, .queued))
            let events = chain.execute(after: wait).execution.blockEvents
            precondition(events.contains(expected), "the vote has ended")
            let time = chain.cost(of: [], after: wait, times: 21).time
            chain.append(after: wait)
            // What was decided is executed, so that it is in no other's time.
            chain.append()
            return time
        }
    }
}

extension ProposalVote {
    /// Writes the ballots of so many accounts with equal power, nine tenths of all together, as
    /// votes would have written them, and adds them to the tally.
    fileprivate mutating func cast(_ count: Int, on id: ProposalID, in state: inout State) {
        let power = totalPower / 10 * 9 / UInt64(count)
        let ranking = ranked.map { Ranking(Array(1...UInt8($0.optionCount + 1))) }
        ranked?.leader = 0
        let approved = (approval?.options.indices ?? 0..<0).map { UInt8($0) }
        let split = BallotWeights(yes: 7_000, no: 2_000, abstain: 1_000)
        let weights = ranking?.summary ?? (approved.isEmpty ? split : BallotWeights(yes: 10_000))
        for index in 0..<count {
            let amounts = Tally.split(power, by: weights)
            let voter = Address(Digest(.message, Accounts.seed(index)).bytes)
            var ballot = Ballot(
                weights: weights, own: power, amounts: amounts, height: openedHeight,
                reason: "for these good reasons")
            (ballot.ranking, ballot.approved) = (ranking, approved)
            state.write(.ballot(id, voter), ballot)
            if let ranking { ranked?.matrix.add(power, along: ranking) }
            approval?.add(power, to: approved)
            tally.yes += amounts.yes
            tally.no += amounts.no
            tally.abstain += amounts.abstain
        }
        ballots = UInt64(count)
        isPassing = Tally.isPassing(tally, total: totalPower, row: row)
    }
}

/// What blocks do by themselves while very many proposals are open or wait for their execution.
/// All were submitted, opened and decided by transactions and blocks.
struct HookFigures {
    /// Of each track at once; the most that holders may allow.
    private static let places = 100

    private let half: Int
    private var chain: LedgerChain

    init(count: Int) {
        half = count / 2
        let places = Track.allCases.map { ("gov.\($0.parameterPrefix)Places", UInt64(Self.places)) }
        let times: [(String, UInt64)] = [
            ("gov.paramDelay", 60 * Milliseconds.day),
            ("staking.unbonding", 120 * Milliseconds.day),
        ]
        chain = LedgerChain(accounts: 64, places + times)
    }

    /// Nanoseconds of blocks with dry runs, and of one in which very much is due.
    mutating func measure() -> (middle: Int64, most: Int64, busy: Int64, count: Int) {
        let operators = chain.genesis.validators.map(\.operatorAddress)
        chain.append(
            (0..<4).map { voter in
                let stake = Action.staking(
                    .delegate(validator: operators[voter], amount: Amount(9_000_000_000)))
                return chain.transaction([stake], from: voter)
            })
        for first in stride(from: 0, to: half, by: Self.places) {
            queue(min(Self.places, half - first))
        }
        let kinds: [[Decision]] = [
            [], change("consensus.idleInterval", .integer(900)),
            change("staking.commissionFloor", .ratio(numerator: 1, denominator: 100)),
            change("gov.petitionPeriod", .integer(20_000)),
            change("staking.minDelegation", .integer(2)),
        ]
        for (index, decisions) in kinds.enumerated() {
            submit(half * (index + 1) / kinds.count - half * index / kinds.count, decisions)
        }
        check()
        // Two epochs, each with a dry run of every proposal.
        let length = chain.genesis.parameters.epochLength
        var times: [Int64] = []
        for _ in 0..<2 * length {
            times.append(chain.append().time)
        }
        times.sort()
        // All votes of the first kinds end at once, and all decisions are due.
        let busy = chain.execute(after: 61 * Milliseconds.day).time
        return (times[times.count / 2], times[times.count - 1], busy, times.count)
    }

    private func change(_ name: String, _ value: ParameterValue) -> [Decision] {
        [.setParameter(ParameterChange(name: name, value: value))]
    }

    /// So many decisions whose execution lies far ahead.
    private mutating func queue(_ count: Int) {
        let ids = submit(count, change("staking.minDelegation", .integer(2)))
        for id in ids {
            let ballot = Action.castBallot(
                BallotCast(
                    proposal: id, contentHash: chain.proposal(id).contentHash,
                    weights: BallotWeights(yes: 10_000)))
            chain.append((0..<4).map { chain.transaction([ballot], from: $0) })
        }
        chain.append(after: 30 * Milliseconds.second)
        for _ in 0..<count / 32 {
            chain.append()
        }
    }

    /// Submits so many proposals, and waits until they are open.
    @discardableResult
    private mutating func submit(_ count: Int, _ decisions: [Decision]) -> [ProposalID] {
        let deposit: Amount
        do {
            deposit = try GovernanceQueries.classify(decisions, over: chain.state).requiredDeposit
        } catch {
            preconditionFailure("a proposal may have these decisions: \(error)")
        }
        let draft = ProposalDraft(
            title: "One of many", body: "", decisions: decisions, deposit: deposit)
        let last = GovernanceQueries.lastProposal(over: chain.state).value
        for first in stride(from: 0, to: count, by: 32) {
            // Those who do not vote.
            chain.append(
                (first..<min(first + 32, count)).map { index in
                    chain.transaction([.submitProposal(draft)], from: 32 + index % 32)
                })
        }
        for _ in 0..<count / 4 + 2 {
            chain.append()
        }
        return (0..<count).map { ProposalID(last + 1 + UInt64($0)) }
    }

    private func check() {
        for status in [ProposalStatus.voting, .queued] {
            var found = 0
            var before: ProposalID?
            while true {
                let page = GovernanceQueries.proposals(
                    status: status, before: before, limit: 100, over: chain.state)
                found += page.count
                guard let last = page.last else { break }
                before = last.proposal.id
            }
            precondition(found == half, "half of the proposals are \(status.name): \(found)")
        }
    }
}
