import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

extension CommitteeWorld {
    /// A board with 10,000 tokens whose motions wait.
    static func overseen(days: UInt64 = 3, term: UInt64 = 0, revision: Revision = .newest) throws
        -> CommitteeWorld
    {
        try CommitteeWorld(term: term, revision: revision) { genesis in
            genesis.setCommitteeDelay(days: days)
            genesis.accounts.append(
                GenesisAccount(address: board, balances: [AssetBalance(amount: .whole(10_000))]))
        }
    }

    /// Alice opens a motion, and Bob approves it.
    @discardableResult
    func approved(_ actions: [Action] = [.give(1)]) throws -> MotionID {
        let id = try open(actions)
        try net.send(vote(id), from: Mainnet.bob)
        return id
    }

    func execute(_ id: MotionID) throws -> String { try net.attempt(execution(id)) }

    /// Opens a suspension, for which one operator, with 8 % of the power, votes.
    @discardableResult
    func object(_ weights: BallotWeights = .allYes) throws -> ProposalID {
        let id = try net.propose([.suspending()])
        try net.vote(weights, on: id, by: [Community.operators[0]])
        return id
    }
}

extension Genesis {
    mutating func setCommitteeDelay(days: UInt64) {
        guard revision.overseesCommittees else { return }
        parameters = parameters.under(revision)
        try? parameters.set(.general(.committeeDelay), to: .integer(days * Milliseconds.day))
    }
}

extension Decision {
    static func suspending(_ name: String = "board") -> Decision {
        .committee(.suspend(name: name))
    }
}

extension Mainnet {
    func ratification(of election: ProposalID) -> ProposalID? {
        guard
            case .election(_, let id) = GovernanceQueries.proposal(election, over: chain.state)?
                .role
        else { return nil }
        return id
    }

    /// Waits until the election has ended or its ratification has opened.
    func awaitRatification(of election: ProposalID) throws -> ProposalID? {
        for _ in 0..<90 * 24
        where try ratification(of: election) == nil && !proposal(election).status.isFinal {
            try wait(hours: 1)
        }
        return ratification(of: election)
    }

    func restart(cancelling ids: [ProposalID]) throws {
        try chain.restart(without: [], Continuation.Terms(amendments: ids.map(Amendment.cancel)))
    }

    func demandRatification(of election: ProposalID, by signer: Address) throws {
        try wait(for: election, toLeave: .voting)
        guard try proposal(election).status == .queued else { return }
        try send(.signPetition(PetitionSignature(proposal: election, kind: .reopen)), from: signer)
    }
}
