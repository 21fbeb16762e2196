import Chain
import Cryptography
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Alice has 20 % of the stake, attentive holders have 25 %, and nobody else votes.
@Suite struct OversightAdversaryTests {
    private static let seeds = Array(0..<UInt64(scaled(2, all: 4, full: 60)))

    @Test(arguments: seeds)
    func `attentive holders stop every raid, and honest payments run in time`(seed: UInt64) throws {
        let game = try OversightAdversary(seed: seed, revision: .newest)
        try game.search(days: 100)
        #expect(game.stolen == 0)
        // The adversary has held an honest payment, or been stopped by a suspension.
        #expect(game.startsCaptured ? game.wasSuspended : game.longestPayment > 5)
        // The wait, a vote with all its extensions, and a day for the members to notice.
        #expect(game.longestPayment <= 3 + 7 + 6 + 1)
    }

    @Test(arguments: seeds.prefix(2))
    func `the same adversary takes the funds under version 5`(seed: UInt64) throws {
        let game = try OversightAdversary(seed: seed, revision: .five)
        try game.search(days: 100)
        #expect(game.stolen > 0)
    }
}

/// Each honest holder looks every day or two, and objects to a raid unless a suspension that they
/// backed is still open. They back only two candidates in elections. In odd seeds, the adversary's
/// puppets sit on the board from the start.
private final class OversightAdversary {
    private static let loot = Community.newcomers[0]
    private static let staff = Community.newcomers[1]

    let startsCaptured: Bool
    private let board: ContestedBoard
    private let dice: Dice
    private var motions: [MotionID: (content: MotionContent, opened: Timestamp)] = [:]
    private var election: ProposalID?
    private var nextLooks: [Address: Timestamp] = [:]
    private var backed: [Address: [ProposalID]] = [:]
    private(set) var wasSuspended = false
    /// In days, from the approval.
    private(set) var longestPayment: UInt64 = 0

    private var net: Mainnet { board.net }
    var stolen: UInt64 { net.tokens(of: Self.loot) }

    init(seed: UInt64, revision: Revision) throws {
        (dice, startsCaptured) = (Dice(seed: seed), seed % 2 == 1)
        let honest = Array(Community.operators[..<5])
        board = try ContestedBoard(
            stake: 160_000, absentStake: 40_000, funds: 90_000,
            members: startsCaptured ? honest.prefix(2) + ContestedBoard.puppets : honest,
            delay: 3, revision: revision)
    }

    func search(days: UInt64) throws {
        let end = net.now.advanced(by: days * Milliseconds.day)
        while net.now < end, stolen == 0 {
            for voter in ContestedBoard.voters where net.now >= nextLooks[voter] ?? net.now {
                try look(as: voter)
                let hours: UInt64 = dice.pick([24, 36, 48])
                nextLooks[voter] = net.now.advanced(by: hours * Milliseconds.hour)
            }
            try runPayroll()
            try attack()
            try net.skip(hours: 12)
            wasSuspended = wasSuspended || oversight?.isSuspended(at: net.now) == true
        }
        try net.chain.audit()
        try net.chain.auditRecords()
    }

    private var oversight: CommitteeOversight? {
        CommitteeQueries.committee(ContestedBoard.address, over: net.chain.state)?.oversight
    }

    private var openMotions: [MotionID] { board.committee?.queue.map(\.motion) ?? [] }

    private func proposals(_ status: ProposalStatus) -> [ProposalView] {
        GovernanceQueries.proposals(status: status, limit: 100, over: net.chain.state)
    }

    private func isTheft(_ id: MotionID) -> Bool {
        motions[id]?.content.payments.first?.recipient == Self.loot
    }

    // MARK: Honest holders and members

    /// As `committee object` does.
    private func object(as voter: Address) throws {
        let open = proposals(.voting).map(\.proposal.id)
        guard backed[voter]?.contains(where: open.contains) != true,
            let record = oversight,
            let wait = record.waits.last(where: {
                isTheft($0.motion) && (net.now < $0.end || record.hold(of: $0) != nil)
            })
        else { return }
        if net.now < wait.end, record.rally(against: wait) == nil {
            try net.send(net.submission([.suspending()]), from: voter)
            try net.append([])
        }
        backed[voter] = oversight?.supported
        for id in backed[voter] ?? [] { _ = try net.attempt(net.ballot(on: id), from: voter) }
    }

    private func look(as voter: Address) throws {
        try object(as: voter)
        for view in proposals(.voting) where !(view.proposal.isSuspension && board.isCaptured) {
            let id = view.proposal.id
            let ballot =
                view.proposal.isElection
                ? try board.ballot(in: id, for: Community.operators.prefix(2))
                : try net.ballot(on: id, likes(view) ? .allYes : BallotWeights(no: 10_000))
            _ = try net.attempt(ballot, from: voter)
        }
        for view in proposals(.queued) where view.proposal.isElection {
            let petition = PetitionSignature(proposal: view.proposal.id, kind: .reopen)
            _ = try net.attempt(.signPetition(petition), from: voter)
        }
    }

    private func likes(_ view: ProposalView) -> Bool {
        guard case .committee(.appoint(let plan)) = view.content?.decisions.first else {
            return view.proposal.isSuspension && board.isCaptured
        }
        return plan.roster.members.allSatisfy(Community.operators.contains)
    }

    private func runPayroll() throws {
        guard !board.isCaptured else { return }
        let members = board.members.filter(Community.operators.contains)
        for id in openMotions where !isTheft(id) {
            guard let (content, opened) = motions[id] else { continue }
            let code = try net.attempt(
                .committee(.execute(id, contentHash: content.hash)), from: members[0])
            // A board whose term has ended cannot pay, with or without an objection.
            guard code != "committee.term_ended" else { return }
            longestPayment = max(longestPayment, (net.now.value - opened.value) / Milliseconds.day)
        }
        if openMotions.count < 3, dice.oneIn(6) { try pay(Self.staff, by: members) }
    }

    private func pay(_ recipient: Address, by members: [Address]) throws {
        let content = MotionContent(
            committee: ContestedBoard.address, title: "Payroll", actions: [.give(10, to: recipient)]
        )
        let opening = Action.committee(.open(content, lifetime: Motion.lifetimeMax))
        guard try net.attempt(opening, from: members[0]) == "ok" else { return }
        let id = CommitteeQueries.lastMotion(over: net.chain.state)
        motions[id] = (content, net.now)
        for member in members.dropFirst() {
            try net.send(.committee(.approve(id, contentHash: content.hash)), from: member)
        }
    }

    // MARK: The adversary

    private func attack() throws {
        if board.isCaptured { try raid() } else { try campaign() }
        // A decoy before a raid, or a hold on honest payments.
        if net.chain.parameters.revision.overseesCommittees, dice.oneIn(4) {
            _ = try net.propose([.suspending()])
        }
        for view in proposals(.voting) where !dice.oneIn(4) {
            let (id, isHostile) = (view.proposal.id, !likes(view))
            let ballot =
                view.proposal.isElection
                ? try board.ballot(in: id, for: board.slate)
                : try net.ballot(on: id, isHostile ? .allYes : BallotWeights(veto: 10_000))
            _ = try net.attempt(ballot)
        }
        for view in proposals(.queued) where likes(view) && !view.proposal.isElection {
            let kind = dice.pick(PetitionKind.allCases)
            _ = try net.attempt(
                .signPetition(PetitionSignature(proposal: view.proposal.id, kind: kind)))
        }
    }

    private func campaign() throws {
        if dice.oneIn(40) { _ = try net.propose([ContestedBoard.takeover]) }
        guard try election.map({ try net.proposal($0).status.isFinal }) ?? true else { return }
        election = try board.callElection(Community.operators.prefix(2) + board.slate)
    }

    private func raid() throws {
        let puppets = ContestedBoard.puppets
        if openMotions.count < 8, dice.oneIn(2) { try pay(Self.loot, by: puppets) }
        for id in openMotions {
            guard let hash = motions[id]?.content.hash else { continue }
            let move = dice.pick([CommitteeAction.approve, CommitteeAction.reject])
            let puppet = dice.pick(puppets)
            _ = try net.attempt(
                .committee(move(id, hash)), .committee(.approve(id, contentHash: hash)),
                from: puppet)
            _ = try net.attempt(.committee(.execute(id, contentHash: hash)), from: puppet)
        }
    }
}
