import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// A mainnet with a committee of Alice, Bob and Carol, whose threshold is 2.
struct CommitteeWorld {
    static let trio = Roster(Array(Community.members[..<3]), threshold: 2)
    static let board = Committee.address(electedAs: "board")

    let net: Mainnet
    let address: Address

    /// A self-governed committee that Alice has created.
    init(_ roster: Roster = trio, tokens: UInt64 = 1_000, revision: Revision = .newest) throws {
        net = try Mainnet(revision, age: 0)
        address = Address(creator: Mainnet.alice, lane: 0, sequence: 0, actionIndex: 0)
        try net.send(.committee(.create(name: "crew", roster)))
        if tokens > 0 { try net.send(.give(tokens, to: address)) }
        try net.skipOpeningDelay()
    }

    /// The board of a genesis that is 15 days old.
    init(
        term: UInt64, _ roster: Roster = trio, revision: Revision = .newest,
        edit: (inout Genesis) -> Void = { _ in }
    ) throws {
        net = try Mainnet(revision, age: 0) {
            $0.committees = [Appointment(name: "board", roster: roster, term: term)]
            edit(&$0)
        }
        address = Self.board
        try net.skipOpeningDelay()
    }

    var committee: Committee? {
        CommitteeQueries.committee(address, over: net.chain.state)?.committee
    }

    func motion(_ id: MotionID) -> MotionView? {
        CommitteeQueries.motion(id, at: net.now, over: net.chain.state)
    }

    func content(_ actions: [Action], title: String = "t") -> MotionContent {
        MotionContent(committee: address, title: title, actions: actions)
    }

    func opening(_ actions: [Action], lifetime: UInt64 = Motion.defaultLifetime) -> Action {
        .committee(.open(content(actions), lifetime: lifetime))
    }

    @discardableResult
    func open(_ actions: [Action] = [.give(1)], by author: Address = Mainnet.alice) throws
        -> MotionID
    {
        try net.send(opening(actions), from: author)
        return CommitteeQueries.lastMotion(over: net.chain.state)
    }

    func vote(_ id: MotionID, approves: Bool = true) -> Action {
        let action = approves ? CommitteeAction.approve : CommitteeAction.reject
        return .committee(action(id, motion(id)?.motion.contentHash ?? .zero))
    }

    func execution(_ id: MotionID) -> Action {
        .committee(.execute(id, contentHash: motion(id)?.motion.contentHash ?? .zero))
    }

    /// Bob approves and executes in one transaction. Returns the code of its receipt.
    func finish(_ id: MotionID) throws -> String {
        try net.attempt(vote(id), execution(id), from: Mainnet.bob)
    }

    /// Lets an elected committee's motion wait first.
    func run(_ actions: Action...) throws -> String {
        let (id, delay) = (try open(actions), net.chain.parameters.committeeDelay)
        if committee?.isElected == true, delay > 0 {
            try net.send(vote(id), from: Mainnet.bob)
            try net.chain.append(after: delay)
        }
        let code = try finish(id)
        try net.chain.audit()
        try net.chain.auditRecords()
        return code
    }
}

extension Mainnet {
    /// Unlike `wait`, this takes a single block.
    func skip(days: UInt64 = 0, hours: UInt64 = 0) throws {
        try chain.append(after: (24 * days + hours) * Milliseconds.hour)
    }

    /// Gives the next transaction this time.
    func sendNext(at time: Timestamp) throws {
        try chain.append(after: time.value - now.value - Milliseconds.second)
    }

    /// For a week, snapshots then show the first epoch's stake, without any reward.
    func skipOpeningDelay() throws {
        while chain.instance.epoch == .zero { try chain.append() }
        try skip(days: 15)
    }

    @discardableResult
    func skipToEnd(of id: ProposalID) throws -> ProposalStatus {
        for _ in 0..<90 where try !proposal(id).status.isFinal { try skip(days: 1) }
        try chain.audit()
        return try proposal(id).status
    }

    func enactQuickly(_ decision: Decision) throws {
        try #require(try skipToEnd(of: approve(decision)) == .executed)
    }

    func attempt(all actions: [Action], from sender: Address = alice) throws -> String {
        try attempt(chain.signed(chain.transaction(actions, from: sender)))
    }
}

extension Action {
    static func give(_ tokens: UInt64, to recipient: Address = Community.newcomers[0]) -> Action {
        .transfer(to: recipient, asset: .native, amount: .whole(tokens))
    }
}

extension Decision {
    static func appointing(
        _ roster: Roster = CommitteeWorld.trio, as name: String = "board", term: UInt64 = 0
    ) -> Decision {
        .committee(.appoint(Appointment(name: name, roster: roster, term: term)))
    }

    static func electing(seats: UInt8 = 3, threshold: UInt8 = 2, term: UInt64 = 0) -> Decision {
        .committee(
            .elect(ElectionPlan(name: "board", seats: seats, threshold: threshold, term: term)))
    }

    static func budgeting(_ tokens: UInt64, for manager: Address = CommitteeWorld.board) -> Decision
    {
        .community(
            .budget(
                manager: manager, AssetBalance(amount: .whole(tokens)), over: 0,
                lifetime: 365 * Milliseconds.day))
    }
}
