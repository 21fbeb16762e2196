import Chain
import Cryptography
import StateTree

@testable import Ledger

/// Two chains with the same blocks on their own clocks. One of them stands still now and then,
/// which nobody may notice who looks at that clock alone.
///
/// Both are of kind `dev`, because their clocks can leap over days: a few hundred blocks see every
/// period of the rules end.
struct TwinLives {
    var steady: ClockWorld
    var halting: ClockWorld
    private var random: SeededGenerator
    /// Names of what happened, to see that the lives are worth living.
    private(set) var seen: Set<String> = []

    init(seed: UInt64, revision: Revision) throws {
        steady = try ClockWorld(kind: .development, revision: revision, epochLength: 12) {
            parameters in
            try parameters.set("staking.warmUp", to: .integer(30 * Milliseconds.second))
            // New tokens are a rate per year of the calendar.
            for name in ["staking.inflationMin", "staking.inflationMax"] {
                try parameters.set(name, to: .ratio(numerator: 0, denominator: 1))
            }
        }
        halting = steady
        random = SeededGenerator(seed: seed)
    }

    /// The next block of both.
    ///
    /// - Returns: what one chain did and the other did not.
    mutating func step() throws -> String? {
        if chance(1, in: 12) {
            halting.standStill(for: UInt64.random(in: 1...(5 * Milliseconds.day), using: &random))
        }
        let gap = gap()
        let orders = orders()
        let absent = steady.height.value / 24 % 3 == 1 ? [2] : []
        let evidence =
            chance(1, in: 60) && steady.sits(3) ? [try steady.evidence(against: 3)] : []
        let isValid = try steady.takes(evidence)
        let a = try steady.append(
            orders, evidence: isValid ? evidence : [], absent: absent, after: gap)
        guard try halting.takes(evidence) == isValid else { return "evidence is judged otherwise" }
        let b = try halting.append(
            orders, evidence: isValid ? evidence : [], absent: absent, after: gap)
        note(a)
        for (one, other) in zip(a.receipts, b.receipts) where one != other {
            return "\(one.status), \(one.events) and \(other.status), \(other.events)"
        }
        for (one, other) in zip(a.blockEvents, b.blockEvents) where one != other {
            return "\(one) and \(other)"
        }
        return a.blockEvents.count == b.blockEvents.count ? nil : "more events on one chain"
    }

    private mutating func chance(_ part: Int, in whole: Int) -> Bool {
        Int.random(in: 0..<whole, using: &random) < part
    }

    private mutating func gap() -> UInt64 {
        let longest: UInt64 =
            switch Int.random(in: 0..<40, using: &random) {
            case 0: 9 * Milliseconds.day
            case 1, 2: 10 * Milliseconds.minute
            case 3...10: 20 * Milliseconds.second
            default: 3 * Milliseconds.second
            }
        return UInt64.random(in: 1...longest, using: &random)
    }

    private mutating func note(_ execution: BlockExecution) {
        for event in execution.blockEvents + execution.receipts.flatMap(\.events) {
            switch event {
            case .staking(let event): seen.insert(String("\(event)".prefix { $0 != "(" }))
            case .governance(.statusChanged(_, let status)): seen.insert(status.name)
            case .governance(.extended): seen.insert("extended")
            case .governance(.reopened): seen.insert("reopened")
            case .governance(.pauseEnded): seen.insert("pauseEnded")
            case .governance(.executionFailed): seen.insert("executionFailed")
            case .governance(.stakeReturned): seen.insert("stakeReturned")
            case .governance, .transferred, .validators, .contract, .token, .account, .community,
                .committee:
                break
            }
        }
    }

    // MARK: What people do

    private mutating func orders() -> [ClockWorld.Order] {
        (ClockWorld.people + ClockWorld.operators).compactMap { person in
            guard chance(1, in: 3) else { return nil }
            let isOperator = ClockWorld.operators.contains(person)
            // Without those who have most of the stake nothing is decided.
            if isOperator, chance(2, in: 3) {
                return ClockWorld.Order(person, [vote()])
            }
            return ClockWorld.Order(
                person, [chance(1, in: 2) ? decision(isOperator) : stake(isOperator)])
        }
    }

    private mutating func proposal() -> ProposalID {
        let last = GovernanceQueries.lastProposal(in: State(over: steady.state)).value
        return ProposalID(max(1, last - min(last, UInt64.random(in: 0..<5, using: &random))))
    }

    private mutating func decision(_ isOperator: Bool) -> Action {
        let id = proposal()
        switch Int.random(in: 0..<12, using: &random) {
        case 0, 1: return .submitProposal(draft())
        case 2: return .addDeposit(proposal: id, amount: Amount(2_000_000))
        case 3 where chance(1, in: 3): return .cancelProposal(id)
        case 4: return .claimDeposit(id)
        case 5: return .executeProposal(id)
        case 6 where chance(1, in: 2):
            return .signPetition(PetitionSignature(proposal: id, kind: .reopen))
        case 7:
            return .transfer(to: ClockWorld.people[0].address, asset: .native, amount: Amount(5))
        default: return ballot(on: id)
        }
    }

    private mutating func ballot(on id: ProposalID) -> Action {
        let view = GovernanceQueries.proposal(id, over: steady.state)
        return .castBallot(
            BallotCast(
                proposal: id, contentHash: view?.proposal.contentHash ?? .zero,
                weights: chance(6, in: 7) ? .allYes : .allNo))
    }

    /// On one of the votes that are open, or against one of the decisions.
    private mutating func vote() -> Action {
        let isPetition = chance(1, in: 12)
        let all = GovernanceQueries.proposals(
            status: isPetition ? .queued : .voting, limit: 10, over: steady.state)
        let id = all.randomElement(using: &random)?.proposal.id ?? ProposalID(1)
        guard isPetition else { return ballot(on: id) }
        return .signPetition(PetitionSignature(proposal: id, kind: .reopen))
    }

    private mutating func draft() -> ProposalDraft {
        let escrow = StakeQueries.escrows(limit: 100, over: steady.state).last?.id
        let actions: [Decision] =
            switch Int.random(in: 0..<7, using: &random) {
            case 0: [.pause(ModulePause(module: .transfers, duration: 7 * Milliseconds.minute))]
            case 1: [.pay(1_000_000)]
            // Two of them are more than may leave in 30 days. Under version 6, the second fails.
            case 2: [.pay(200_000_000_000)]
            case 3: [.returnStake(escrow ?? EscrowID(1))]
            case 4: [.set("gov.textPlaces", UInt64.random(in: 5...20, using: &random))]
            // Of two that are open together, the second finds the symbol taken, and fails.
            case 5: [.createAsset(nextAsset)]
            default: []
            }
        let kind = try? Tracks.classify(
            actions, parameters: Queries.parameters(over: steady.state),
            in: State(over: steady.state))
        let full = kind?.requiredDeposit ?? Amount(10_000_000)
        return ProposalDraft(
            title: "A proposal", body: "", decisions: actions,
            deposit: chance(1, in: 6) ? kind?.minimumDeposit ?? full : full)
    }

    private var nextAsset: AssetCreation {
        let count = Queries.assets(limit: 100, over: steady.state).count
        return AssetCreation(
            name: "Coin", asset: Asset(symbol: "coin\(count)", decimals: 0), mintAuthority: .none,
            allotments: [AssetAllotment(recipient: ClockWorld.people[0].address, amount: Amount(1))]
        )
    }

    private mutating func stake(_ isOperator: Bool) -> Action {
        let index = Int.random(in: 0..<4, using: &random)
        let validator = ClockWorld.operators[index].address
        let other = ClockWorld.operators[(index + 1) % 4].address
        let amount = Amount(UInt64.random(in: 1_000_000...90_000_000, using: &random))
        let action: StakingAction =
            switch Int.random(in: 0..<9, using: &random) {
            case 0, 1: .delegate(validator: validator, amount: amount)
            case 2, 3: .undelegate(from: .pool(validator), amount: .tokens(amount))
            case 4: .redelegate(from: .pool(validator), to: other, amount: .tokens(amount))
            case 5 where isOperator:
                .editValidator(
                    ValidatorEdit(commission: UInt16.random(in: 0...900, using: &random)))
            case 6 where isOperator: .unjail
            case 7:
                .claimReturn(
                    StakeQueries.escrows(limit: 1, over: steady.state).first?.id ?? EscrowID(1))
            default: .claim
            }
        return .staking(action)
    }

    // MARK: Comparing

    /// The first record that differs, but for the times of headers in it.
    func difference() -> String? {
        let (a, b) = (facts(of: steady), facts(of: halting))
        guard a.count == b.count else { return "\(a.count) and \(b.count) records" }
        for (one, other) in zip(a, b) where one != other {
            return "\(one.key): \(one.text) and \(other.text)"
        }
        return nil
    }

    private struct Fact: Equatable {
        let key: String
        let text: String
    }

    private func facts(of world: ClockWorld) -> [Fact] {
        let state = State(over: world.state)
        var facts: [Fact] = []
        var proposals: [[UInt8]: ProposalID] = [:]
        let last = GovernanceQueries.lastProposal(in: state).value
        for id in stride(from: 1, through: last, by: 1).map({ ProposalID($0) }) {
            proposals[StateKey.proposal(id).bytes] = id
            proposals[StateKey.proposals(.dryRun(id)).bytes] = id
        }
        let epochs = Set(
            (0...Queries.epoch(over: world.state).value).map {
                StateKey.epoch(Epoch($0)).bytes
            })
        let ended = StateKeyRange.ended(before: Timestamp(.max))
        for entry in world.state.entries {
            // When a proposal ended by the calendar.
            if !precedes(entry.key, ended.lower), precedes(entry.key, ended.upper) { continue }
            let text =
                if epochs.contains(entry.key) {
                    Self.text(State.decode(entry.value, as: EpochRecord.self))
                } else if let id = proposals[entry.key] {
                    entry.key == StateKey.proposal(id).bytes
                        ? Self.text(State.decode(entry.value, as: Proposal.self))
                        : Self.text(State.decode(entry.value, as: DryRun.self))
                } else {
                    entry.value.hex
                }
            facts.append(Fact(key: entry.key.hex, text: text))
        }
        return facts
    }

    private func precedes(_ a: [UInt8], _ b: [UInt8]) -> Bool { a.lexicographicallyPrecedes(b) }

    private static func text(_ record: EpochRecord) -> String {
        "\(record.first) \(record.last) \(String(describing: record.endTime)) "
            + "\(String(describing: record.instance))"
    }

    private static func text(_ run: DryRun) -> String {
        "\(run.height) \(run.gas) \(String(describing: run.failure)) \(run.changes)"
    }

    private static func text(_ proposal: Proposal) -> String {
        let steps = proposal.steps.map {
            "\($0.status) \($0.height) \(String(describing: $0.told))"
        }
        return "\(proposal.track) \(proposal.deposit) \(proposal.phase) "
            + "\(String(describing: proposal.vote)) \(proposal.petitions) "
            + "\(String(describing: proposal.failure)) \(steps)"
    }
}

extension ClockWorld {
    /// Whether the next block may have evidence.
    fileprivate func takes(_ evidence: [ReportedEvidence]) throws -> Bool {
        guard !evidence.isEmpty else { return true }
        var copy = self
        do {
            try copy.append(evidence: evidence, after: 1)
            return true
        } catch is BlockRejection {
            return false
        }
    }
}
