import Chain
import Codec
import Cryptography
import Ledger
import Metering
import StateTree
import Testing

@testable import LedgerFixtures
@testable import Storage

/// After admission and prefetch, execution finds a transaction's own records in the cache.
@Suite struct PrefetchTests {
    enum Sample: CaseIterable {
        case transfers, newRecipient, ballot, representatives, delegate, undelegate, redelegate
        case setMode, profile, invitation, session, account, committee, approval, deposit
    }

    private static let validator = Community.operators[0]
    private static let amount = Amount(100 * Community.token)

    private let directory: TemporaryDirectory
    private let database: Database
    private var chain: AuditedChain

    /// Every member has stake with one validator and a representative. A vote and a motion are
    /// open, and a second proposal needs deposits.
    init() throws {
        directory = try TemporaryDirectory()
        database = try Database(path: directory.path("db"))
        var genesis = Community.genesis(.newest, Parameters.standard.rehearsal)
        let stake = Amount(1_000 * Community.token)
        genesis.delegations = Community.members.map {
            GenesisDelegation(delegator: $0, validator: Self.validator, amount: stake)
        }
        chain = AuditedChain(genesis)
        for (index, member) in Community.members.enumerated() {
            let actions = [Self.choose([Self.otherAccount(9, index)], for: .treasury)]
            try chain.append([chain.signed(chain.transaction(actions, from: member))])
        }
        let deposit = try GovernanceQueries.classify([], over: chain.state).requiredDeposit
        for paid in [deposit, Amount(deposit.value / 2)] {
            let draft = ProposalDraft(title: "t", body: "", decisions: [], deposit: paid)
            try send(.submitProposal(draft), from: Self.validator)
        }
        try openMotion()
        try chain.append()

        // As on a chain that is old enough to trim its stake history.
        var state = Overlay(base: MemoryState())
        for entry in chain.state.entries { state.set(entry.key, to: entry.value) }
        state.set(StateKey.staking(.traceHorizon).bytes, to: Height(1).encoded())
        StateStore(database: database, retention: 1).commit(
            StateTree.apply(state.takeWrites(), version: 0, over: MemoryState()), sync: false)
    }

    private mutating func openMotion() throws {
        let author = Community.members[2]
        let sequence = chain.transaction([], from: author).sequence
        let roster = Roster(Array(Community.members[..<4]), threshold: 3)
        try send(.committee(.create(name: "board", roster)), from: author)
        let content = MotionContent(
            committee: Address(creator: author, lane: 0, sequence: sequence, actionIndex: 0),
            title: "t", actions: [.transfer(to: author, asset: .native, amount: Self.amount)])
        try send(.committee(.open(content, lifetime: Motion.defaultLifetime)), from: author)
    }

    private mutating func send(_ action: Action, from sender: Address) throws {
        let transaction = chain.transaction([action], from: sender)
        try #require(chain.simulate(transaction).receipt.status == .ok)
        try chain.append([chain.signed(transaction)])
    }

    private static func otherAccount(_ number: Int, _ member: Int) -> Address {
        Address(Digest(.address, [UInt8(number), UInt8(member)]).bytes)
    }

    private static func choose(_ accounts: [Address], for group: TopicGroup) -> Action {
        let list = accounts.map { Representative(account: $0, weight: 2_500) }
        return .representation(RepresentationAction(group: group, representatives: list))
    }

    private func actions(_ sample: Sample, of member: Int) throws -> [Action] {
        let (amount, validator) = (Self.amount, Self.validator)
        let (key, part) = (Community.newcomerKeys[member], StakeAmount.tokens(amount))
        let others = (0..<4).map { Self.otherAccount($0, member) }
        switch sample {
        case .transfers:
            return Community.operators[3 * member..<3 * member + 3].map {
                .transfer(to: $0, asset: .native, amount: amount)
            }
        case .newRecipient: return [.transfer(to: others[0], asset: .native, amount: amount)]
        case .ballot:
            let view = try #require(GovernanceQueries.proposal(ProposalID(1), over: chain.state))
            return [view.approval]
        case .representatives: return [Self.choose(others, for: .general)]
        case .delegate: return [.staking(.delegate(validator: validator, amount: amount))]
        case .undelegate: return [.staking(.undelegate(from: .pool(validator), amount: part))]
        case .redelegate:
            let target = Community.operators[5]
            return [.staking(.redelegate(from: .pool(validator), to: target, amount: part))]
        case .setMode: return [.staking(.setMode(validator: validator, .paying))]
        case .profile: return [.community(.setProfile(PublicProfile(name: "Ada")))]
        case .invitation:
            return [.community(.createInvitation(key: key, amount: amount, lifetime: 60_000))]
        case .session:
            let session = Session(
                key: .ed25519(key), may: [.vote], until: chain.head.timestamp.advanced(by: 60_000),
                lane: 1, daily: [AssetBalance(amount: amount)])
            return [.account(.grant(session))]
        case .account:
            return [.account(.create(Custody(SignerSet(Community.keys[6 + member]))))]
        case .committee:
            return [.committee(.create(name: "board", Roster(others, threshold: 2)))]
        case .approval:
            let id = MotionID(1)
            let view = CommitteeQueries.motion(id, at: chain.head.timestamp, over: chain.state)
            return [.committee(.approve(id, contentHash: try #require(view).motion.contentHash))]
        case .deposit:
            return [.addDeposit(proposal: ProposalID(2), amount: amount)]
        }
    }

    /// The cost of the database reads that only the first execution of a transaction needs.
    private func coldCost(of sample: Sample, prefetches: Bool, isRepeatSender: Bool = false) throws
        -> Int
    {
        let state = try #require(StateStore(database: database, retention: 1).snapshot())
        let transactions = try (0..<2).map {
            chain.signed(
                chain.transaction(try actions(sample, of: $0), from: Community.members[$0]))
        }
        func cost(_ transaction: SignedTransaction) -> Int {
            let (simulation, meter) = WorkMeter.measure {
                try? Ledger.simulate(transaction, context: chain.nextBlock, over: state)
            }
            #expect(simulation?.receipt.status == .ok)
            return meter.nanoseconds
        }
        // Another member's transaction caches the records that both share.
        _ = cost(transactions[0])
        let (signed, rules) = (transactions[1], Rules(over: state))
        // As after the sender's previous transaction: its values are cached, but not its scan.
        let key = StateKey.account(signed.transaction.sender).bytes
        if isRepeatSender { state.cache.found(chain.state.value(for: key), for: key, at: 0) }
        try Ledger.admit(
            signed, at: chain.nextBlock.height, time: chain.head.timestamp, over: state,
            rules: rules)
        if prefetches { Ledger.prefetch(signed.transaction, over: state) }
        return cost(signed) - cost(signed)
    }

    @Test(arguments: Sample.allCases)
    func `execution reads no record of its own from the database`(sample: Sample) throws {
        #expect(try coldCost(of: sample, prefetches: false) > 0)
        // The keys of a new lot's activation and delegated sum depend on the block.
        let remaining = sample == .redelegate ? 2 * Work.row.nanoseconds : 0
        #expect(try coldCost(of: sample, prefetches: true) == remaining)
    }

    @Test(arguments: [Sample.ballot, .delegate])
    func `a repeat sender's stake history is read again`(sample: Sample) throws {
        #expect(try coldCost(of: sample, prefetches: true, isRepeatSender: true) == 0)
    }

    @Test func `a transaction that names many accounts gets a bounded number of reads`() throws {
        let state = try #require(StateStore(database: database, retention: 1).snapshot())
        let actions = (0..<Limits.transactionActionsMax).map { index in
            let members = (0..<Roster.membersMax).map { Self.otherAccount($0, index) }
            return Action.committee(.create(name: "board", Roster(members, threshold: 1)))
        }
        let transaction = chain.transaction(actions, from: Community.members[0])
        let (_, meter) = WorkMeter.measure { Ledger.prefetch(transaction, over: state) }
        // Each of 79 reads takes a seek, and a few find rows. Reading all would take 1,088.
        #expect((79...85).contains(meter.nanoseconds / Work.seek.nanoseconds))
    }
}
