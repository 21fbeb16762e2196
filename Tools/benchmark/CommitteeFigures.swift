import Chain
import Cryptography
import Ledger

/// The CPU time of committee and election actions, which sets their gas.
///
/// A block has one transaction for each of 32 committees. Committee `i` seats the accounts from `i`
/// onwards, so the holders of any one seat are distinct senders.
struct CommitteeFigures {
    private static let count = CandidateList.countMax
    private static let deposit = Amount(10_000_000)

    /// Whether every list is full: members, their keys, queue, history, actions and ticks.
    private let isWorstCase: Bool
    private var report: Report
    private var chain = LedgerChain(accounts: 2 * count, [("consensus.epochLength", 100_000)])

    private var seats: Int { isWorstCase ? Roster.membersMax : 3 }
    private var people: [Address] { chain.accounts.addresses }

    static func measure(isQuick: Bool, into report: inout Report) {
        for isWorstCase in [false, true] {
            var figures = CommitteeFigures(isWorstCase: isWorstCase, report: report)
            figures.measureMembership()
            figures.measureMotions()
            figures.measureElection()
            report = figures.report
        }
        OversightFigures.measure(into: &report)
        let ballots = [10, isQuick ? 100_000 : 1_000_000]
        for (count, time) in zip(ballots, ClosingFigures.measureElections(ballots)) {
            report.add(
                "end of an election, \(count) ballots", thousandths: time, digits: 1, "µs",
                "16 seats and 32 candidates; a block with nothing else, tree included")
        }
    }

    // MARK: Committees

    private mutating func measureMembership() {
        let creation = block { .committee(.create(name: "crew", roster(from: $0))) }
        time("createCommittee", creation)
        chain.append(creation)
        if isWorstCase {
            enlargeRights()
            fillHistory()
        }
        // Leaves room for two more motions by the first member.
        for index in 2..<Committee.queueMax where isWorstCase {
            open(each { _ in [.staking(.claim)] }, seat: index / Committee.motionsPerMemberMax)
        }
        let change = open(each { [.committee(.setMembers(roster(from: $0 + seats)))] })
        approve(change)
        time("execute setMembers", answers(CommitteeAction.execute, to: change))
        time("resign", block { .committee(.resign(committee: committee($0))) })
    }

    private mutating func measureMotions() {
        let payroll = each { index in
            (0..<(isWorstCase ? Limits.transactionActionsMax : 1)).map {
                let recipient = Address(Digest(.message, [UInt8(index), UInt8($0)]).bytes)
                return Action.transfer(to: recipient, asset: .native, amount: Self.deposit)
            }
        }
        time("direct transfers", each { transaction(payroll[$0], from: $0) })
        chain.append(
            block { .transfer(to: committee($0), asset: .native, amount: Amount(1_000_000_000)) })
        time("openMotion", opening(payroll))
        let ids = open(payroll, lifetime: Milliseconds.second)
        approve(ids)
        time("approveMotion", answers(CommitteeAction.approve, to: ids))
        // The second rejection ends the motion.
        chain.append(answers(CommitteeAction.reject, to: ids, seat: 1))
        time("rejectMotion", answers(CommitteeAction.reject, to: ids))
        time("execute transfers", answers(CommitteeAction.execute, to: ids))
        time("withdrawMotion", block { .committee(.withdraw(ids[$0])) })
        time("motion expiry", [], after: Milliseconds.second)
        chain.append(after: Milliseconds.second)
    }

    /// Checking a vote decodes its member's rights.
    private mutating func enlargeRights() {
        let signer = Signer(key: .ed25519(chain.genesis.validators[0].networkKey))
        let signers = SignerSet(
            keys: Array(repeating: signer, count: Authority.keysMax), threshold: 1)
        var rights = Rights(Custody(signers))
        rights.planned = Rights.Plan(rights.custody, at: Timestamp(.max))
        rights.agreed = Rights.Agreement(signers, at: Timestamp(.max))
        chain.write { [people] state in
            for member in people { state.write(.rights(member), rights) }
        }
    }

    private mutating func fillHistory() {
        let refund = each {
            [Action.transfer(to: people[$0], asset: .native, amount: Self.deposit)]
        }
        for _ in 0..<Committee.historyMax {
            chain.append(
                block { .transfer(to: committee($0), asset: .native, amount: Self.deposit) })
            let (executed, withdrawn) = (open(refund), open(refund))
            approve(executed)
            chain.append(answers(CommitteeAction.execute, to: executed))
            chain.append(block { .committee(.withdraw(withdrawn[$0])) })
        }
    }

    private func committee(_ index: Int) -> Address {
        Address(creator: people[index], lane: 0, sequence: 0, actionIndex: 0)
    }

    /// Has one spare member, so that a resignation is allowed.
    private func roster(from first: Int) -> Roster {
        Roster((first..<first + seats).map { people[$0] }, threshold: UInt8(seats - 1))
    }

    private func opening(
        _ actions: [[Action]], seat: Int = 0, lifetime: UInt64 = Motion.lifetimeMax
    ) -> [SignedTransaction] {
        let title = String(repeating: "x", count: isWorstCase ? MotionContent.titleBytesMax : 16)
        return block(seat: seat) {
            let content = MotionContent(
                committee: committee($0), title: title, actions: actions[$0])
            return .committee(.open(content, lifetime: lifetime))
        }
    }

    @discardableResult
    private mutating func open(
        _ actions: [[Action]], seat: Int = 0, lifetime: UInt64 = Motion.lifetimeMax
    ) -> [MotionID] {
        let last = CommitteeQueries.lastMotion(over: chain.state)
        chain.append(opening(actions, seat: seat, lifetime: lifetime))
        return each { last.advanced(by: UInt64($0 + 1)) }
    }

    private mutating func approve(_ ids: [MotionID]) {
        for seat in 1..<seats {
            chain.append(answers(CommitteeAction.approve, to: ids, seat: seat))
        }
    }

    private func answers(
        _ answer: (MotionID, Digest) -> CommitteeAction, to ids: [MotionID], seat: Int = 0
    ) -> [SignedTransaction] {
        block(seat: seat) {
            let content = CommitteeQueries.content(of: ids[$0], over: chain.state)
            return .committee(answer(ids[$0], content?.hash ?? .zero))
        }
    }

    // MARK: Elections

    private mutating func measureElection() {
        let validator = chain.genesis.validators[0].operatorAddress
        // With this much stake the election passes, so ballots also rank the candidates.
        let stake = Amount(Accounts.fortune.value / 2)
        chain.append(block { _ in .staking(.delegate(validator: validator, amount: stake)) })
        time("propose an appointment", block(appointment))
        time("propose an election", block { _ in Self.election(seats: seats) })
        chain.append([transaction([Self.election(seats: seats)], from: 0)])
        let id = GovernanceQueries.lastProposal(over: chain.state)
        let nominations = block { _ in .committee(.stand(id, deposit: Self.deposit)) }
        if !isWorstCase { time("stand", nominations) }
        // Nobody can withdraw from a full list.
        chain.append(nominations.dropLast())
        time("withdrawCandidacy", block { _ in .committee(.withdrawCandidacy(id)) }.dropLast())
        chain.append(nominations.suffix(1))
        if isWorstCase {
            let double = Amount(2 * Self.deposit.value)
            time("stand", block(seat: Self.count) { _ in .committee(.stand(id, deposit: double)) })
        }
        chain.append(after: Milliseconds.second)
        chain.append()

        let hash = chain.proposal(id).contentHash
        let list = CommitteeQueries.candidates(of: id, over: chain.state)
        let cast = ApprovalCast(
            proposal: id, contentHash: hash, candidatesHash: list.hash,
            approved: Array(0..<UInt8(isWorstCase ? Self.count : seats)))
        let ballots = block { _ in .community(.castApproval(cast)) }
        time("castApproval", ballots)
        chain.append(ballots)
        let abstention = BallotCast(
            proposal: id, contentHash: hash, weights: BallotWeights(abstain: 10_000))
        time("change to Abstain", block { _ in .castBallot(abstention) })
        chain.append(after: Milliseconds.minute)
        chain.append(after: Milliseconds.minute)
        time("claim a candidate's deposit", block { _ in .claimDeposit(id) })
    }

    /// Its nominations last a second.
    static func election(seats: Int) -> Action {
        let plan = ElectionPlan(name: "board", seats: UInt8(seats), threshold: UInt8(seats / 2 + 1))
        let submission = ProposalSubmission(draft(.elect(plan)))
        return .community(.propose(submission, discussion: Milliseconds.second))
    }

    private func appointment(_ index: Int) -> Action {
        .submitProposal(
            Self.draft(.appoint(Appointment(name: "board", roster: roster(from: index)))))
    }

    private static func draft(_ decision: CommitteeDecision) -> ProposalDraft {
        ProposalDraft(
            title: "t", body: "", decisions: [.committee(decision)],
            deposit: Amount(3 * deposit.value))
    }

    // MARK: Blocks

    private func each<Value>(_ value: (Int) -> Value) -> [Value] { (0..<Self.count).map(value) }

    private func block(seat: Int = 0, _ action: (Int) -> Action) -> [SignedTransaction] {
        each { transaction([action($0)], from: $0 + seat) }
    }

    private func transaction(_ actions: [Action], from account: Int) -> SignedTransaction {
        chain.transaction(actions, from: account, gas: 3_000_000)
    }

    private mutating func time(_ name: String, _ block: [SignedTransaction], after: UInt64 = 1) {
        let cost = chain.cost(of: block, after: after, times: report.isQuick ? 3 : 15)
        let empty = chain.cost(of: [], times: 3)
        let count = Int64(block.isEmpty ? Self.count : block.count)
        report.add(
            "\(name), \(isWorstCase ? "worst case" : "typical")",
            thousandths: (cost.time - empty.time) / count, digits: 1, "µs",
            "CPU time with fee and tree, without signatures; \(cost.gas / count) gas")
    }
}
