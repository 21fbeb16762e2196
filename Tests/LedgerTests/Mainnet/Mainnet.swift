import Chain
import Codec
import Cryptography
import StateTree
import Synchronization
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// A chain with every mainnet rule and default, except for epochs of 16 blocks. Twelve accounts
/// stake 100,000 tokens each, and the treasury starts with 1,000,000.
final class Mainnet {
    static let alice = Community.members[0]
    static let bob = Community.members[1]

    /// Most tests start from one of a few chains, by genesis hash and age.
    private static let aged = Mutex<[String: (AuditedChain, [Event])]>([:])

    var chain: AuditedChain
    /// Everything that has happened, oldest first.
    private(set) var events: [Event] = []

    /// - Parameter age: in days; by default, old enough for every track to be open.
    init(
        _ revision: Revision = .newest, age: UInt64 = 15,
        edit: (inout Genesis) throws -> Void = { _ in }
    ) throws {
        var parameters = Parameters.standard.rehearsal
        try parameters.set(.general(.epochLength), to: .integer(16))
        var genesis = Community.genesis(revision, parameters)
        try edit(&genesis)
        chain = AuditedChain(genesis)
        let key = "\(genesis.hash.hex) \(age)"
        if let known = Self.aged.withLock({ $0[key] }) {
            (chain, events) = known
            return
        }
        try wait(days: age)
        let known = (chain, events)
        Self.aged.withLock { $0[key] = known }
    }

    /// The manual's young chain: only the validators' 600,000 of 10,000,000 tokens are staked, and
    /// Alice has most of the rest.
    static func young(_ revision: Revision = .newest, age: UInt64 = 0) throws -> Mainnet {
        try Mainnet(revision, age: age) { genesis in
            genesis.delegations = []
            genesis.fund { .whole($0 == alice ? 7_300_000 : 100_000) }
        }
    }

    var now: Timestamp { chain.head.timestamp }
    var treasury: UInt64 { tokens(of: ModuleAccounts.treasury) }

    func tokens(of account: Address, _ asset: AssetID = .native) -> UInt64 {
        Queries.balance(of: account, asset: asset, over: chain.state).value / Community.token
    }

    func view(_ id: ProposalID) throws -> ProposalView {
        try #require(GovernanceQueries.proposal(id, over: chain.state))
    }

    func proposal(_ id: ProposalID) throws -> Proposal { try view(id).proposal }

    // MARK: Time

    /// Blocks 20 minutes apart make epochs as long as those of a quiet mainnet.
    func wait(days: UInt64 = 0, hours: UInt64 = 0) throws {
        for _ in 0..<3 * (24 * days + hours) {
            try passTime()
        }
        try chain.audit()
    }

    func wait(for id: ProposalID, toLeave statuses: ProposalStatus...) throws {
        for _ in 0..<120 * 72 {
            guard try statuses.contains(proposal(id).status) else { return try chain.audit() }
            try passTime()
        }
        Issue.record("proposal \(id) is stuck")
    }

    @discardableResult
    func outcome(of id: ProposalID) throws -> ProposalStatus {
        try wait(for: id, toLeave: .voting, .queued)
        return try proposal(id).status
    }

    /// Only a full run verifies every empty block twice.
    private func passTime() throws {
        let step = 20 * Milliseconds.minute
        events += try (isFullScale ? chain.append(after: step) : chain.idle(for: step)).events
    }

    // MARK: Transactions

    func append(_ transactions: [SignedTransaction]) throws {
        events += try chain.append(transactions).events
    }

    /// Returns the code of the receipt.
    func attempt(_ actions: Action..., from sender: Address = alice) throws -> String {
        let executed = try chain.append([chain.signed(chain.transaction(actions, from: sender))])
        events += executed.events
        return try #require(executed.execution.receipts.first).status.code
    }

    /// Returns the code of the receipt, or of the reason why no block can contain the transaction.
    func attempt(_ signed: SignedTransaction) throws -> String {
        if let receipt = try chain.append([signed]).execution.receipts.first {
            return receipt.status.code
        }
        let rejection = #expect(throws: Rejection.self) {
            try Ledger.admit(
                signed, at: chain.head.height, time: now, over: chain.state,
                rules: Rules(over: chain.state))
        }
        return rejection?.code ?? "admitted"
    }

    /// Also returns how many bytes of keys and values the transaction adds to the state.
    func measure(_ signed: SignedTransaction) throws -> (receipt: Receipt?, bytes: Int) {
        func size(_ chain: AuditedChain) -> Int {
            chain.state.entries.reduce(0) { $0 + $1.key.count + $1.value.count }
        }
        var idle = chain
        try idle.append()
        let executed = try chain.append([signed])
        events += executed.events
        return (executed.execution.receipts.first, size(chain) - size(idle))
    }

    /// Makes an account a validator with a self-bond.
    func bond(_ tokens: UInt64, by owner: Address = alice) throws {
        let draft = ValidatorDraft(
            consensusKey: ProvenKey(
                Community.signingKey(190), chainID: Community.chainID, operatorAddress: owner),
            profile: ValidatorProfile(
                networkKey: Community.signingKey(290).publicKey, endpoint: "", moniker: "new"),
            commission: 0, selfBond: .whole(tokens))
        try send(.staking(.createValidator(draft)), from: owner)
    }

    /// The consensus power of the validators that members operate.
    var memberPower: UInt64 {
        chain.instance.validators.validators.reduce(0) { sum, seat in
            let owner = Queries.validator(key: seat.key, over: chain.state)?.operatorAddress
            return sum + (owner.map(Community.operators.contains) == true ? 0 : seat.power)
        }
    }

    func send(_ action: Action, from sender: Address = alice) throws {
        let code = try attempt(action, from: sender)
        try #require(code == "ok", "\(action.name)")
    }

    func submission(_ decisions: [Decision], body: String = "", deposit: Amount? = nil) throws
        -> Action
    {
        let deposit =
            try deposit ?? GovernanceQueries.classify(decisions, over: chain.state).requiredDeposit
        return .submitProposal(
            ProposalDraft(title: "t", body: body, decisions: decisions, deposit: deposit))
    }

    func propose(_ decisions: [Decision], deposit: Amount? = nil) throws -> ProposalID {
        try send(submission(decisions, deposit: deposit))
        try chain.append()
        return GovernanceQueries.lastProposal(over: chain.state)
    }

    func ballot(on id: ProposalID, _ weights: BallotWeights = .allYes) throws -> Action {
        .castBallot(
            BallotCast(proposal: id, contentHash: try proposal(id).contentHash, weights: weights))
    }

    func vote(_ weights: BallotWeights, on id: ProposalID, by voters: some Sequence<Address>) throws
    {
        for voter in voters { try send(ballot(on: id, weights), from: voter) }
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

    /// The vote and the timelock take 21 days. Call `activate` to finish them.
    func approveUpgrade(to revision: Revision = .newest) throws -> ProposalID {
        // Versions 1 and 2 need a window of epochs.
        let plan = UpgradePlan(
            name: "next", version: revision.version, firstEpoch: .zero, lastEpoch: Epoch(900)
        )
        return try approve(.upgrade(plan))
    }

    /// Stops at the first block of that version, less than a minute after the execution.
    func activate(_ upgrade: ProposalID, to revision: Revision = .newest) throws {
        try outcome(of: upgrade)
        for _ in 0..<48 where chain.parameters.revision != revision { try append([]) }
        try #require(chain.parameters.revision == revision)
        try append([])
    }

    /// Returns the code of the last signature's receipt.
    @discardableResult
    func petition(_ kind: PetitionKind, _ id: ProposalID, signers: Int) throws -> String? {
        try Community.members.prefix(signers).map {
            try attempt(.signPetition(PetitionSignature(proposal: id, kind: kind)), from: $0)
        }.last
    }
}

extension Genesis {
    mutating func fund(_ balance: (Address) -> Amount) {
        accounts = accounts.map {
            GenesisAccount(
                address: $0.address, balances: [AssetBalance(amount: balance($0.address))])
        }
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

    static func setting(_ id: ParameterID, to ratio: Ratio) -> Decision {
        .setParameter(ParameterChange(name: id.name, value: ParameterValue(ratio)))
    }

    static func setting(_ parameter: GeneralParameter, to value: UInt64) -> Decision {
        .setParameter(
            ParameterChange(name: ParameterID.general(parameter).name, value: .integer(value)))
    }
}
