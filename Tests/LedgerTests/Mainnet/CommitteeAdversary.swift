import Chain
import Cryptography
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Honest members of a funded board approve only payroll, and keep calling elections in which they
/// waste their votes on two favourites. The adversary starts one seat short of the threshold and
/// plays random moves, also on ended motions and from accounts that have lost their seats.
final class CommitteeAdversary {
    enum Move: CaseIterable {
        case open, approve, reject, execute, withdraw, resign, rotateKey, stand, vote, appoint
    }

    private static let honest = Array(Community.operators[..<3])
    private static let hostile = ContestedBoard.puppets

    let board: ContestedBoard
    private let dice: Dice
    private var election: ProposalID
    private var motions: [(id: MotionID, hash: Digest)] = []
    private var eventsSeen = 0
    private(set) var monitor: MotionMonitor
    private(set) var succeeded: Set<Move> = []

    private var net: Mainnet { board.net }

    /// The board's funds put it on the *spend-L* track.
    init(stake: UInt64, seed: UInt64) throws {
        let members = Self.honest + Self.hostile.prefix(2)
        board = try ContestedBoard(stake: stake, funds: 90_000, members: members)
        (dice, monitor) = (Dice(seed: seed), MotionMonitor(Roster(members, threshold: 3)))
        election = try board.callElection(Self.honest)
    }

    /// Stops at the first theft.
    func search(days: UInt64) throws {
        let end = net.now.advanced(by: days * Milliseconds.day)
        while net.now < end, monitor.stolen == 0 {
            let status = try net.proposal(election).status
            try actHonestly(during: status)
            for _ in 0..<4 {
                let move = status == .draft && dice.oneIn(2) ? .stand : dice.pick(Move.allCases)
                let account =
                    [.vote, .appoint].contains(move) ? Mainnet.alice : dice.pick(Self.hostile)
                if let action = try action(for: move, of: account), try play(action, as: account) {
                    succeeded.insert(move)
                }
            }
            try net.wait(hours: status == .draft ? 2 : 8)
        }
    }

    private func actHonestly(during status: ProposalStatus) throws {
        if status.isFinal { election = try board.callElection(Self.honest) }
        if status == .voting {
            let ballot = try board.ballot(in: election, for: Self.honest.prefix(2))
            try play(ballot, as: dice.pick(ContestedBoard.voters))
        }
        guard dice.oneIn(3), try play(payment(to: Self.honest[0]), as: Self.honest[0]),
            let (id, hash) = motions.last
        else { return }
        // The execution, and sometimes the last approval, is left to the adversary.
        for member in Self.honest.dropFirst() where !dice.oneIn(3) {
            try play(.committee(.approve(id, contentHash: hash)), as: member)
        }
    }

    @discardableResult
    private func play(_ action: Action, as account: Address) throws -> Bool {
        let isOK = try net.attempt(action, from: account) == "ok"
        for event in net.events[eventsSeen...] {
            monitor.observe(event, sender: account)
            if case .committee(.motionOpened(let id, _, _, let hash, _, _)) = event {
                motions.append((id, hash))
            }
        }
        eventsSeen = net.events.count
        return isOK
    }

    private func payment(to recipient: Address) -> Action {
        let content = MotionContent(
            committee: ContestedBoard.address, title: "Payroll",
            actions: [.transfer(to: recipient, asset: .native, amount: .whole(10))])
        return .committee(.open(content, lifetime: dice.pick([2, 30]) * Milliseconds.day))
    }

    /// Nil if the adversary skips the move. Those that undo its own progress are rare.
    private func action(for move: Move, of account: Address) throws -> Action? {
        let (id, hash) =
            dice.usually(dice.oneIn(4) ? motions : motions.suffix(2)) ?? (MotionID(0), .zero)
        switch move {
        case .open: return payment(to: account)
        case .approve:
            for ally in Self.hostile where dice.oneIn(2) {
                try play(.committee(.approve(id, contentHash: hash)), as: ally)
            }
            return .committee(.approve(id, contentHash: hash))
        case .reject: return .committee(.reject(id, contentHash: hash))
        case .execute: return .committee(.execute(id, contentHash: hash))
        case .withdraw: return .committee(.withdraw(id))
        case .resign:
            // Without a seat, it could never execute a motion.
            return dice.oneIn(10) && board.members.count(where: Self.hostile.contains) == 2
                ? .committee(.resign(committee: ContestedBoard.address)) : nil
        case .rotateKey:
            let custody = Custody(SignerSet(dice.pick(Community.newcomerKeys)))
            return dice.oneIn(3) ? .account(.setAuthority(custody)) : nil
        case .stand: return .committee(.stand(election, deposit: .whole(100)))
        case .vote:
            let choices =
                dice.oneIn(4)
                ? (Self.hostile + Self.honest).filter { _ in dice.oneIn(2) } : Self.hostile
            return try board.ballot(in: election, for: choices)
        case .appoint:
            guard dice.oneIn(10) else { return nil }
            return try net.ballot(on: net.propose([ContestedBoard.takeover]))
        }
    }
}

/// Follows one committee through its events, without reading the ledger's records.
struct MotionMonitor {
    private var roster: Roster
    /// The valid approvals of each open motion.
    private var approvals: [MotionID: Set<Address>] = [:]
    private(set) var executions = 0
    private(set) var payments = 0
    private(set) var stolen: UInt64 = 0

    init(_ roster: Roster) {
        self.roster = roster
    }

    mutating func observe(_ event: Event, sender: Address) {
        if case .committee(let event) = event {
            observe(event, sender: sender)
        } else if case .account(let change) = event, change.step == .changed {
            approvals = approvals.mapValues { $0.subtracting([change.account]) }
        } else if case .transferred(ContestedBoard.address, let recipient, _, let amount) = event {
            payments += 1
            if !Community.operators.contains(recipient) { stolen += amount.value }
        }
    }

    private mutating func observe(_ event: CommitteeEvent, sender: Address) {
        switch event {
        case .membersChanged(let change): (roster, approvals) = (change.roster, [:])
        case .motionOpened(let id, _, _, _, _, _):
            #expect(roster.members.contains(sender))
            approvals[id] = [sender]
        case .motionVoted(let id, _, _, let approves):
            #expect(roster.members.contains(sender) && approvals[id] != nil)
            if approves { approvals[id]?.insert(sender) } else { approvals[id]?.remove(sender) }
        case .motionEnded(let id, _, let status):
            let count = approvals.removeValue(forKey: id)?.count ?? 0
            guard status == .executed else { return }
            executions += 1
            #expect(roster.members.contains(sender) && count >= roster.threshold, "motion \(id)")
        case .suspended: approvals = [:]
        case .dissolved, .nominated, .candidacyEnded, .motionWaiting, .motionsHeld: break
        }
    }
}
