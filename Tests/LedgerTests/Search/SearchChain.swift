import Chain
import Codec
import Cryptography
import StateTree

@testable import Ledger
@testable import LedgerFixtures

/// The chain of one search: mainnet defaults, short epochs, and a funded board of five. Of the
/// stake, the attacker has 20 %, attentive holders 25 %, a passive holder 45 % and operators 10 %.
final class SearchChain {
    static let board = Committee.address(electedAs: "board")
    /// The attacker's accounts. The first has its stake.
    static let puppets = Array(Community.members[..<3])
    static let holders = Array(Community.members[3..<5])
    static let passive = Community.members[5]
    static let stakes: [(owner: Address, tokens: UInt64)] = [
        (puppets[0], 200_000), (holders[0], 150_000), (holders[1], 100_000), (passive, 450_000),
    ]

    private(set) var chain: AuditedChain
    let outcomes = Outcomes()

    /// - Parameters:
    ///   - puppetSeats: three control the board.
    ///   - delay: of version 6's motions, in days.
    init(_ revision: Revision, puppetSeats: Int, delay: UInt64) throws {
        var parameters = Parameters(kind: .main, decimals: 6, for: revision).rehearsal
        try parameters.set(.general(.epochLength), to: .integer(16))
        if !revision.requiresCommitteeDelay { parameters.committeeDelay = delay * Milliseconds.day }
        var genesis = Community.genesis(revision, parameters)
        genesis.validators = Community.validators(selfBond: .whole(16_667))
        genesis.delegations = []
        genesis.fund { account in
            guard Self.puppets.contains(account) else { return .whole(1_000_000) }
            return .whole(account == Self.puppets[0] ? 218_000 : 1_000)
        }
        genesis.accounts.append(
            GenesisAccount(address: Self.board, balances: [AssetBalance(amount: .whole(90_000))]))
        let members = Self.puppets.prefix(puppetSeats) + Community.operators.prefix(5 - puppetSeats)
        genesis.committees = [
            Appointment(name: "board", roster: Roster(Array(members), threshold: 3))
        ]
        chain = AuditedChain(genesis)
        let image = Assembler.image(["go": []])
        try send([.store(image), .create(image)], from: Self.passive)
    }

    var now: Timestamp { chain.head.timestamp }
    var state: MemoryState { chain.state }
    var revision: Revision { Upgrades.recordedRevision(in: State(over: state)) }
    var board: CommitteeView? { CommitteeQueries.committee(Self.board, over: state) }

    var isInOpeningDelay: Bool {
        OpeningDelay.isInForce(at: now, warmUp: chain.parameters.warmUp, in: State(over: state))
    }

    func proposal(_ id: ProposalID) -> Proposal? { Governance.find(id, in: State(over: state)) }

    func view(_ id: ProposalID) -> ProposalView? { GovernanceQueries.proposal(id, over: state) }

    /// Oldest first.
    func proposals(_ status: ProposalStatus) -> [Proposal] {
        let ids: [ProposalID] = State(over: state).values(
            in: .proposals(ofStatus: status), limit: .max)
        return ids.reversed().compactMap(proposal)
    }

    /// The board's open motions.
    var motions: [(id: MotionID, content: MotionContent)] {
        (board?.committee.queue ?? []).compactMap { entry in
            CommitteeQueries.content(of: entry.motion, over: state).map { (entry.motion, $0) }
        }
    }

    /// With the required deposit unless another is given.
    func submission(_ decisions: [Decision], deposit: Amount? = nil) -> Action {
        let required = try? GovernanceQueries.classify(decisions, over: state).requiredDeposit
        let draft = ProposalDraft(
            title: "t", body: "", decisions: decisions, deposit: deposit ?? required ?? .zero)
        return decisions.election == nil
            ? .submitProposal(draft)
            : .community(.propose(ProposalSubmission(draft), discussion: 2 * Milliseconds.day))
    }

    // MARK: Blocks

    func advance(to time: Timestamp) throws {
        try append([], after: max(time.lowered(by: now.value).value, 1))
    }

    @discardableResult
    func send(_ actions: [Action], from sender: Address) throws -> Bool {
        try !actions.isEmpty && append([(sender, actions)]) == [true]
    }

    /// - Returns: whether each included transaction succeeded.
    @discardableResult
    func append(_ batches: [(sender: Address, actions: [Action])], after step: UInt64 = 1) throws
        -> [Bool]
    {
        var sent: [Address: UInt64] = [:]
        let transactions = batches.compactMap { sender, actions in
            var transaction = chain.transaction(actions, from: sender)
            transaction.sequence += sent[sender, default: 0]
            sent[sender, default: 0] += 1
            if actions.contains(where: \.changesRights) {
                transaction.rightsVersion = Queries.rights(of: sender, over: state)?.version ?? 0
            }
            // What a node could not decode never reaches its ledger.
            return try? SignedTransaction(decoding: chain.signed(transaction).encoded())
        }
        let executed = try chain.append(transactions, after: step)
        outcomes.observe(executed, on: self)
        return executed.execution.receipts.map(\.status.isOK)
    }

    func restart() throws { try chain.restart(without: [], Continuation.Terms()) }
}

extension Proposal {
    func ballot(_ weights: BallotWeights) -> Action {
        // A ranked vote takes no plain No.
        let accepted = vote?.ranked != nil && weights.no > 0 ? BallotWeights(veto: 10_000) : weights
        return .castBallot(BallotCast(proposal: id, contentHash: contentHash, weights: accepted))
    }
}

extension ProposalView {
    /// The indexes of the candidates or bids that are the attacker's, or of the others.
    func options(ofAttacker: Bool) -> [Int] {
        let accounts =
            candidates?.candidates.map(\.account)
            ?? content?.decisions.fundingRound?.bids.map(\.recipient) ?? []
        return accounts.indices.filter { SearchChain.puppets.contains(accounts[$0]) == ofAttacker }
    }
}
