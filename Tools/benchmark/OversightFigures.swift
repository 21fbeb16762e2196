import Chain
import Cryptography
import Ledger

/// The CPU time of waiting motions and suspensions, with two suspensions open and with a week's.
///
/// Every committee is elected, and has a threshold of 1 and members of its own.
struct OversightFigures {
    private static let seats = Roster.membersMax
    private static let senders = Genesis.committeesMax * seats
    private static let delay = 14 * Milliseconds.day
    private static let deposit = Amount(30_000_000)

    private var chain: LedgerChain

    static func measure(into report: inout Report) {
        for count in [2, 7] {
            var figures = OversightFigures()
            figures.measureSuspensions(count, into: &report)
        }
        var figures = OversightFigures()
        figures.measureFullBlocks(into: &report)
    }

    private init() {
        let accounts = Accounts(count: Self.senders)
        var genesis = Members(ports: Array(1...4)).genesis(
            accounts: accounts,
            Members.intervals + [
                ("consensus.epochLength", 100_000), ("gov.committeeDelay", Self.delay),
                ("gov.spendSmallPeriod", 8 * Milliseconds.day),
                ("gov.executionWindow", 60 * Milliseconds.day),
            ])
        for index in 0..<Genesis.committeesMax {
            let members = accounts.addresses[index * Self.seats..<(index + 1) * Self.seats]
            let appointment = Appointment(
                name: Self.name(index), roster: Roster(Array(members), threshold: 1))
            genesis.committees.append(appointment)
            genesis.accounts.append(
                GenesisAccount(
                    address: appointment.committee, balances: [AssetBalance(amount: Self.deposit)]))
        }
        chain = LedgerChain(genesis.sorted, accounts: accounts)
    }

    /// All suspensions concern one committee, and all but the last hold its motions.
    private mutating func measureSuspensions(_ count: Int, into report: inout Report) {
        let validator = chain.genesis.validators[0].operatorAddress
        let stake = Action.staking(
            .delegate(validator: validator, amount: Amount(Accounts.fortune.value / 2)))
        chain.append([0, 1].map { chain.transaction([stake], from: $0) })
        // Its wait ends before the suspensions open, so it passes the check and runs.
        chain.append([opening(by: 0)])
        chain.append(after: Self.delay)
        chain.append((1..<Self.seats).map(opening))

        for id in (1...UInt64(count)).map({ ProposalID($0) }) {
            let draft = ProposalDraft(
                title: "t", body: "", decisions: [.committee(.suspend(name: Self.name(0)))],
                deposit: Self.deposit)
            chain.append([chain.transaction([.submitProposal(draft)], from: Int(id.value))])
            chain.append(after: Milliseconds.day)
            if id.value < count {
                chain.append([ballot(BallotWeights(yes: 10_000), on: id, by: 0)])
            }
        }
        let (first, last) = (ProposalID(1), ProposalID(UInt64(count)))
        chain.append([ballot(BallotWeights(no: 10_000), on: first, by: 1)])
        guard let end = chain.proposal(first).vote?.end else { preconditionFailure("it is open") }
        let wait = end.value - chain.time.value
        let events = chain.execute(after: wait).execution.blockEvents
        precondition(events.contains(.governance(.statusChanged(first, .rejected))), "it has ended")

        let blocks: [(String, [SignedTransaction], UInt64)] = [
            ("check for a hold and execute", [execution(MotionID(1), by: 0)], 1),
            ("start a hold", [ballot(BallotWeights(yes: 10_000), on: last, by: 0)], 1),
            ("close a suspension", [], wait),
        ]
        for (name, block, after) in blocks {
            report.add(
                "\(name), \(count) suspensions",
                thousandths: chain.cost(of: block, after: after, times: 21).time, digits: 1, "µs",
                "a block with nothing else, tree included")
        }
    }

    private mutating func measureFullBlocks(into report: inout Report) {
        let openings = (0..<Self.senders).map(opening)
        time("motions that start to wait", openings, into: &report)
        for opening in openings { chain.append([opening]) }
        chain.append(after: Self.delay)
        let executions = (0..<Self.senders).map { execution(MotionID(UInt64($0 + 1)), by: $0) }
        time("due motions", executions, into: &report)
    }

    /// Scales the time to the block gas limit.
    private func time(_ name: String, _ all: [SignedTransaction], into report: inout Report) {
        let limit = Int64(chain.genesis.parameters.blockGasLimit)
        let gas = chain.cost(of: [all[0]], times: 1).gas
        let block = Array(all.prefix(Int(limit * 9 / 10 / gas)))
        let cost = chain.cost(of: block, times: 5)
        report.add(
            "full block of \(name)", thousandths: cost.time / 1_000 * limit / cost.gas, digits: 1,
            "ms", "\(limit / gas) transactions; CPU time with fee and tree, without signatures")
    }

    private static func name(_ index: Int) -> String { "board\(index)" }

    private func opening(by member: Int) -> SignedTransaction {
        let payment = Action.transfer(
            to: chain.accounts.addresses[member], asset: .native, amount: Amount(1_000))
        let content = MotionContent(
            committee: Committee.address(electedAs: Self.name(member / Self.seats)), title: "t",
            actions: [payment])
        return chain.transaction(
            [.committee(.open(content, lifetime: Motion.defaultLifetime))], from: member)
    }

    private func execution(_ id: MotionID, by member: Int) -> SignedTransaction {
        let hash = CommitteeQueries.content(of: id, over: chain.state)?.hash ?? .zero
        return chain.transaction([.committee(.execute(id, contentHash: hash))], from: member)
    }

    private func ballot(_ weights: BallotWeights, on id: ProposalID, by voter: Int)
        -> SignedTransaction
    {
        let cast = BallotCast(
            proposal: id, contentHash: chain.proposal(id).contentHash, weights: weights)
        return chain.transaction([.castBallot(cast)], from: voter)
    }
}
