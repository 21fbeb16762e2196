import Chain
import ListReader
import Terminal
import Texts

/// Parameters that fit a community's size and turnout (<doc:CLIReference#Founding>).
struct FoundingPlan {
    /// Has the rules and the treasury, but no validators or members.
    private(set) var draft: Genesis
    let list: AccountList
    let validators: Int
    let selfBond: Amount
    /// The self-bond of earlier instructions, if it no longer fits.
    let replacedBond: Amount?
    /// The members with an address come first, then the invited members.
    private let amounts: [Amount]
    /// In basis points.
    private let stakeShare: UInt64

    /// Pays an operator's fees and one deposit.
    var operatorBalance: Amount { draft.parameters.depositBase.advanced(by: Self.token) }

    private static let token: UInt64 = 1_000_000
    private static let delegationMin = token / 100

    /// In basis points. Four fifths of it must reach the lowest possible quorum, 5%.
    static func turnout(_ text: String) throws -> UInt32 {
        if let points = try? PercentText.basisPoints(text + "%", "the turnout"), points >= 625 {
            throw CommandError(
                "genesis.turnout", "the turnout needs a percent sign", hint: "write \(text)%",
                exit: .usage)
        }
        let points = text.contains("%") ? try PercentText.basisPoints(text, "the turnout") : 0
        guard points >= 625 else {
            throw CommandError(
                "genesis.turnout", "the turnout must be a percentage of at least 6.25%",
                hint: "write it like 30%; no quorum can be below 5%", exit: .usage)
        }
        return UInt32(points)
    }

    /// For reading the list from which the minimum delegation is then derived.
    static func permissive(_ draft: Genesis) throws -> Genesis {
        var genesis = draft
        try genesis.parameters.set(.general(.minDelegation), to: .integer(delegationMin))
        return genesis
    }

    init(
        _ empty: Genesis, list: AccountList, amounts: [Amount], turnout: UInt32, validators: Int,
        issuedBond: Amount?, _ answers: FoundingAnswers
    ) throws {
        (draft, self.list, self.amounts, self.validators) = (empty, list, amounts, validators)
        let (total, treasury) = (amounts.clampedSum, empty.treasury.map(\.amount).clampedSum.value)
        let supply = total.advanced(by: treasury).value
        try empty.checkSupply(supply <= Limits.supplyMax)
        let unstaked = UInt64(10_000 - (try PercentText.basisPoints(answers.stakeShare, "--stake")))
        stakeShare = 10_000 - unstaked
        if draft.revision.hasSelfBondMultiple {
            draft.selfBondMultiple = Genesis.selfBondMultiples.upperBound
        }
        // Twice the planned stake needs self-bonds of 2% of it, which is below any Minimum Yes of
        // a spend that `capQuorums` leaves. With a small planned stake, room for all of the
        // members' tokens matters more.
        let capacity = max(total.value / 5_000 * stakeShare, total.value + total.value / 4)
        let least = total.value / (draft.selfBondMultiple - 1) / UInt64(validators)
        let share = max(capacity / draft.selfBondMultiple / UInt64(validators), 1)
        // Operators may have signed the issued one, so it stays while it roughly fits.
        let fitting = min(max(share - share / 3, least), share)...share + share / 2
        let bond =
            issuedBond.flatMap { fitting.contains($0.value) ? $0.value : nil }
            ?? share - share % Self.powerOfTen(atMost: share / 10)
        let sorted = amounts.map(\.value).sorted()
        let liquid = (sorted.dropFirst(sorted.count / 2).first ?? 0) / 10_000 * unstaked
        // The largest deposit, 20 times the base, must stay under a thousandth of the supply.
        let deposit = min(max(liquid / 2, supply / 1_000_000), supply / 25_000)
        let delegation = max(Self.powerOfTen(atMost: (sorted.first ?? 0) / 2), Self.delegationMin)
        let usual = empty.parameters
        let values: [(ParameterID, UInt64)] = [
            (.general(.depositBase), Self.powerOfTen(atMost: deposit)),
            (.general(.minSelfBond), min(usual.minSelfBond.value, bond / 2)),
            (.general(.minDelegation), min(usual.minDelegation.value, delegation)),
            // The default floors would lift the outflow limits of a small treasury.
            (.general(.outflowFloorSmall), min(usual.outflowFloorSmall.value, treasury / 100 * 3)),
            (.general(.outflowFloorLarge), min(usual.outflowFloorLarge.value, treasury / 10)),
        ]
        for (id, value) in values { try draft.parameters.set(id, to: .integer(max(value, 1))) }
        try Self.capQuorums(of: &draft.parameters, for: turnout)
        for change in answers.set { try draft.set(change) }
        selfBond = max(Amount(bond), draft.parameters.minSelfBond)
        replacedBond = issuedBond == selfBond ? nil : issuedBond
        let problems = draft.parameters.validate(
            supply: bonds.advanced(by: supply), draft.revision,
            decimals: draft.nativeAsset.decimals)
        guard problems.isEmpty else {
            let text = ProblemText(draft)
            throw GenesisFile.invalid(
                "the plan", problems.map { text.line(GenesisProblem($0.parameter, $0.message)) })
        }
    }

    /// Lowers only what the turnout cannot reach, because each cut makes an attack cheaper.
    private static func capQuorums(of parameters: inout Parameters, for turnout: UInt32) throws {
        let (quorum, minYes) = (Ratio(turnout * 4 / 500, 100), Ratio(turnout / 200, 100))
        for track in Track.allCases where track != .fast {
            let row = parameters.row(track)
            if quorum.isLess(than: row.quorum) {
                try parameters.set(.track(track, .quorum), to: ParameterValue(quorum))
            }
            if minYes.isLess(than: row.minYes) {
                try parameters.set(.track(track, .minYes), to: ParameterValue(minYes))
            }
        }
    }

    private static func powerOfTen(atMost limit: UInt64) -> UInt64 {
        var power: UInt64 = 1
        while power <= limit / 10 { power *= 10 }
        return power
    }

    private var invited: Int { list.rows.count { list.cell(.address, of: $0).isEmpty } }
    private var bonds: Amount { [Amount](repeating: selfBond, count: validators).clampedSum }

    var majorityWarning: String? {
        let staked = Array(amounts.dropLast(invited)).clampedSum.value / 10_000 * stakeShare
        guard invited > 0, bonds.value > staked else { return nil }
        return "warning: the operators have most of the votes at launch, until invited members "
            + "accept and stake; to avoid this, add more members' addresses to the list"
    }

    var explanation: [Line] {
        func needed(_ track: Track) -> String {
            let row = draft.parameters.row(track)
            let ratio = row.quorum.maximum(row.minYes)
            return PercentText.print(UInt64(ratio.numerator), of: UInt64(ratio.denominator))
        }
        func deposit(_ track: Track) -> String {
            let parameters = draft.parameters
            return draft.print(Amount(parameters.depositBase.value * parameters.row(track).deposit))
        }
        let held = amounts.clampedSum.advanced(by: bonds.value)
        let extremes = amounts.extremes(draft.print).map { "; " + $0 }.joined()
        return [
            .field(
                "chain", "\(draft.chainID) (\(draft.kind.name)), from \(TimeText.print(draft.time))"
            ),
            .field(
                "members",
                "\(amounts.count), of whom \(invited) by invitation, hold "
                    + draft.print(amounts.clampedSum) + extremes),
            .field("treasury", draft.print(draft.treasury.map(\.amount).clampedSum)),
            .field(
                "inflation",
                draft.inflationText(
                    of: held.advanced(by: draft.treasury.map(\.amount).clampedSum.value))),
            .field(
                "self-bonds",
                "Each operator gets \(draft.print(selfBond)) of new stake. Together they "
                    + "have \(PercentText.print(bonds.value, of: held.value)) of the "
                    + "votes if members "
                    + "stake everything, and more until then." + bondRisk),
            .field(
                "deposits",
                "Proposing locks \(deposit(.text)) for a poll, and "
                    + "\(deposit(.constitution)) for a change to the voting rules."),
            .field(
                "quorums",
                "\(needed(.text)) of the stake must vote in a poll, \(needed(.spendLarge)) "
                    + "on a large spend and \(needed(.constitution)) to change the "
                    + "voting rules. An emergency action needs \(needed(.fast)) of the stake."),
            .field("risk", draft.treasuryRisk(stake: held, "if members stake everything")),
        ] + safeguards
    }

    /// The operators can pass a spend if other voters fill the quorum and they reach Minimum Yes.
    private var bondRisk: String {
        let minYes = Genesis.spendTracks.map { draft.parameters.row($0).minYes }
            .min { $0.isLess(than: $1) }
        guard let minYes, minYes.numerator > 0, draft.revision.needsQuorumToPay,
            let all = multiplyDividingDown(
                bonds.value, UInt64(minYes.denominator), by: UInt64(minYes.numerator)),
            all >= bonds.value, all - bonds.value < amounts.clampedSum.value
        else { return " Their Yes votes alone can then pass a spend from the treasury." }
        let needed = PercentText.print(all - bonds.value, of: amounts.clampedSum.value)
        let isPlanned = all - bonds.value < amounts.clampedSum.value / 10_000 * stakeShare
        return " Members must stake over \(needed) of their tokens, so that no spend passes on the "
            + "operators' Yes votes alone."
            + (isPlanned ? "" : " --stake gives them less, so they must stake more at launch.")
    }

    private var safeguards: [Line] {
        guard draft.revision.requiresCommitteeDelay, draft.hasMainnetRules else { return [] }
        let parameters = draft.parameters
        let timelock = Genesis.spendTracks.map { parameters.row($0).delay }.min() ?? 0
        return [
            .field(
                "safeguards",
                "For the first \(DurationText.print(2 * parameters.warmUp)), while members "
                    + "join, neither the treasury nor an elected committee can pay."),
            .more(
                "A spend needs its full quorum, waits at least \(DurationText.print(timelock)) "
                    + "and must fit a monthly limit."),
            .more(
                "An elected committee's payment waits "
                    + "\(DurationText.print(parameters.committeeDelay)), in which 3% of the votes "
                    + "can hold it and call a vote."),
            .more("All this works only if members watch, so set up notifications for them."),
        ]
    }
}
