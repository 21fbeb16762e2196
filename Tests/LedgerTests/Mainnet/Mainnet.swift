import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// A chain with every mainnet rule and default, except for epochs of 16 blocks. Twelve accounts
/// stake 100,000 tokens each, and the treasury starts with 1,000,000.
final class Mainnet {
    static let alice = Community.members[0]
    static let bob = Community.members[1]

    var chain: AuditedChain
    /// Everything that has happened, oldest first.
    private(set) var events: [Event] = []

    /// - Parameter age: in days; by default, old enough for every track to be open.
    init(_ revision: Revision = .newest, age: UInt64 = 15) throws {
        var parameters = Parameters.standard.rehearsal
        try parameters.set(.general(.epochLength), to: .integer(16))
        chain = AuditedChain(Community.genesis(revision, parameters))
        try wait(days: age)
    }

    var now: Timestamp { chain.head.timestamp }
    var treasury: UInt64 { tokens(of: ModuleAccounts.treasury) }

    func tokens(of account: Address, _ asset: AssetID = .native) -> UInt64 {
        Queries.balance(of: account, asset: asset, over: chain.state).value / Community.token
    }

    func proposal(_ id: ProposalID) throws -> Proposal {
        try #require(GovernanceQueries.proposal(id, over: chain.state)).proposal
    }

    // MARK: Time

    /// Blocks 20 minutes apart make epochs as long as those of a quiet mainnet.
    func wait(days: UInt64 = 0, hours: UInt64 = 0) throws {
        for _ in 0..<3 * (24 * days + hours) {
            events += try chain.append(after: 20 * Milliseconds.minute).events
        }
        try chain.audit()
    }

    func wait(for id: ProposalID, toLeave statuses: ProposalStatus...) throws {
        for _ in 0..<120 * 72 {
            guard try statuses.contains(proposal(id).status) else { return try chain.audit() }
            events += try chain.append(after: 20 * Milliseconds.minute).events
        }
        Issue.record("proposal \(id) is stuck")
    }

    @discardableResult
    func outcome(of id: ProposalID) throws -> ProposalStatus {
        try wait(for: id, toLeave: .voting, .queued)
        return try proposal(id).status
    }

    // MARK: Transactions

    /// Returns the code of the receipt.
    func attempt(_ actions: Action..., from sender: Address = alice) throws -> String {
        let executed = try chain.append([chain.signed(chain.transaction(actions, from: sender))])
        events += executed.events
        return try #require(executed.execution.receipts.first).status.code
    }

    func send(_ action: Action, from sender: Address = alice) throws {
        let code = try attempt(action, from: sender)
        try #require(code == "ok", "\(action.name)")
    }

    func submission(_ decisions: [Decision], body: String = "") throws -> Action {
        let deposit = try GovernanceQueries.classify(decisions, over: chain.state).requiredDeposit
        return .submitProposal(
            ProposalDraft(title: "t", body: body, decisions: decisions, deposit: deposit))
    }

    func propose(_ decisions: [Decision]) throws -> ProposalID {
        try send(submission(decisions))
        try chain.append()
        return GovernanceQueries.lastProposal(over: chain.state)
    }

    func ballot(on id: ProposalID) throws -> Action {
        .castBallot(
            BallotCast(proposal: id, contentHash: try proposal(id).contentHash, weights: .allYes))
    }

    /// Submits a proposal, on which everybody votes yes.
    func approve(_ decisions: Decision...) throws -> ProposalID {
        let id = try propose(decisions)
        let ballot = try ballot(on: id)
        try chain.append(
            Community.accounts.map { chain.signed(chain.transaction([ballot], from: $0)) })
        try chain.append()
        return id
    }

    /// Returns the code of the last signature's receipt.
    @discardableResult
    func petition(_ kind: PetitionKind, _ id: ProposalID, signers: Int) throws -> String? {
        try Community.members.prefix(signers).map {
            try attempt(.signPetition(PetitionSignature(proposal: id, kind: kind)), from: $0)
        }.last
    }
}

extension Amount {
    static func whole(_ tokens: UInt64) -> Amount { Amount(tokens * Community.token) }
}

extension Decision {
    static func payBob(_ tokens: UInt64, of asset: AssetID = .native) -> Decision {
        let payment = TreasuryPayment(recipient: Mainnet.bob, asset: asset, amount: .whole(tokens))
        return .spend(TreasurySpend(payments: [payment]))
    }

    static func streamToBob(_ tokens: UInt64, from start: Timestamp, days: UInt64) -> Decision {
        let schedule = StreamSchedule.linear(
            amount: .whole(tokens), start: start, cliff: start,
            end: start.advanced(by: days * Milliseconds.day))
        return .stream(StreamPlan(recipient: Mainnet.bob, schedule: schedule))
    }

    static func setting(_ parameter: GeneralParameter, to value: UInt64) -> Decision {
        .setParameter(
            ParameterChange(name: ParameterID.general(parameter).name, value: .integer(value)))
    }
}
