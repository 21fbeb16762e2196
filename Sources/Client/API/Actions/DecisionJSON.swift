import Chain
import Cryptography
import Texts

extension DecisionJSON {
    /// Whether the stake that votes on it must have been there for a while.
    public var concernsTreasury: Bool {
        switch self {
        case .spend, .stream, .mint, .budget, .grant, .vesting, .fundingRound: true
        case .setParameter(let name, _, _, _, _): name.hasPrefix("treasury.")
        case .recallStream, .createAsset, .returnStake, .upgrade, .cancelUpgrade, .pause, .resume,
            .cancelQueued, .pauseContract, .resumeContract, .describe, .appointCommittee,
            .electCommittee, .suspendCommittee, .amendCharter, .approvalPoll:
            false
        }
    }
}

extension ActionSentences {
    func sentence(_ action: DecisionJSON) -> String {
        switch action {
        case .setParameter(let name, _, _, let new, let old):
            "Set \(line(name))" + (old.wrappedValue.map { ": \(line($0)) → " } ?? " to ")
                + "\(line(new))."
        case .spend(let payments): spend(payments)
        case .stream(let recipient, let asset, let plan):
            "Stream \(plan.total.map { amount($0, asset) } ?? "an invalid total") to "
                + "\(account(recipient)), \(schedule(plan, of: asset))."
        case .recallStream(let stream):
            "Recall stream \(stream): pay what is claimable and return the rest to the treasury."
        case .createAsset(let name, let symbol, let decimals, let authority, let supply):
            "Create the asset \(line(symbol)) (\(line(name)), \(decimals) decimals): "
                + first(supply, symbol, decimals)
                + (authority == MintAuthority.governance.name
                    ? "; governance may mint more." : "; its supply is fixed.")
        case .mint(let asset, let sum, let recipient):
            "Mint \(amount(sum, asset)) for \(account(recipient))."
        case .returnStake(let escrow):
            "Refund the slashed stake in escrow \(escrow)."
        case .upgrade(let name, let version, let first, let last):
            "Upgrade to \(line(name)) (\(version)) at the first start of an epoch "
                + (max(first, last) == .zero ? "after execution" : "from \(first) to \(last)")
                + " at which four fifths of the power is ready."
        case .cancelUpgrade(let version): "Cancel the scheduled upgrade to \(version)."
        case .pause(let module, let duration):
            "Pause \(line(module.text)) for \(DurationText.print(duration.value))."
        case .resume(let module): "Unpause \(line(module.text))."
        case .cancelQueued(let proposal): "Cancel queued proposal \(proposal)."
        case .pauseContract(let contract, let duration):
            "Pause the contract \(account(contract)) for \(DurationText.print(duration.value))."
        case .resumeContract(let contract): "Unpause the contract \(account(contract))."
        case .budget(let manager, let asset, let sum, let over, let expires):
            "Let \(account(manager)) spend a budget of \(amount(sum, asset)), available "
                + (over.value == 0 ? "at once" : "gradually over \(period(over))")
                + ". \(expiry(after: expires))"
        case .grant(let recipient, let reviewer, let milestones, let expires):
            "Grant \(account(recipient)) \(list(milestones)), as approved by "
                + "\(account(reviewer)). \(expiry(after: expires))"
        case .vesting(let recipient, let sum, let cliff, let over):
            "Give \(account(recipient)) \(native(sum)), vesting over "
                + period(over)
                + (cliff.value == 0 ? "" : " with a cliff of \(period(cliff))")
                + ". It cannot be recalled, and all of it can be staked and vote."
        case .describe(let name, let statement, let link):
            profile("the community's profile", name, statement, link)
        case .amendCharter:
            "Amend the charter as the text says, by the constitution track's rules. "
                + "Nothing executes."
        case .approvalPoll(let options, let winners):
            "Choose up to \(winners) of these options by approval: "
                + options.map { "“\(line($0.label))”" }.joined(separator: ", ")
                + ". Nothing executes."
        case .fundingRound(let asset, let budget, let bids): round(of: bids, budget, asset)
        case .appointCommittee(let name, let members, let threshold, let term):
            "Appoint the committee “\(line(name))” \(tenure(term)), replacing any sitting members "
                + "with \(roster(members, threshold))"
        case .electCommittee(let name, let seats, let threshold, let term):
            "Elect the committee “\(line(name))” \(tenure(term)), replacing any sitting members. "
                + approvals(threshold, of: Int(seats))
        case .suspendCommittee(let name):
            "Suspend the committee “\(line(name))” for 60 days, or until it is seated again. This "
                + "voids its open motions."
        }
    }

    private func round(of bids: [BidJSON], _ budget: Amount, _ asset: AssetID) -> String {
        let parts = bids.map {
            "“\(line($0.label))”, \(amount($0.amount, asset)) to \(account($0.recipient))"
                + ($0.over.value == 0 ? "" : " over \(period($0.over))")
        }
        return "Spend up to \(amount(budget, asset)) from the treasury on the most approved of "
            + "these bids: \(parts.joined(separator: "; "))."
    }

    private func spend(_ payments: [PaymentJSON]) -> String {
        let parts = payments.map { (amount($0.amount, $0.asset), account($0.recipient)) }
        if parts.count == 1, let only = parts.first {
            return "Spend \(only.0) from the treasury to \(only.1)."
        }
        var totals: [AssetBalance] = []
        for payment in payments {
            totals.add(AssetBalance(asset: payment.asset, amount: payment.amount))
        }
        return "Spend from the treasury: "
            + parts.map { "\($0.0) to \($0.1)" }.joined(separator: ", ") + "; in total "
            + totals.map { amount($0.amount, $0.asset) }.joined(separator: " and ") + "."
    }

    private func first(_ supply: [AllotmentJSON], _ symbol: String, _ decimals: UInt8) -> String {
        guard !supply.isEmpty else { return "no initial supply" }
        return supply.map {
            AmountText.print(
                $0.amount, symbol: line(symbol).uppercased(),
                decimals: min(decimals, Asset.decimalsMax)) + " for \(account($0.recipient))"
        }.joined(separator: ", ")
    }

    /// `from 2027-01-01… to 2028-01-01…`.
    public func schedule(_ schedule: ScheduleJSON, of asset: AssetID) -> String {
        switch schedule {
        case .linear(_, let start, let startMs, let cliff, let cliffMs, let end, _):
            "from \(time(start)) to \(time(end))"
                + (cliffMs == startMs ? "" : ", with a cliff at \(time(cliff))")
        case .tranches(_, let tranches):
            tranches.map { "\(amount($0.amount, asset)) at \(time($0.time))" }
                .joined(separator: ", ")
        case .relativeLinear(_, let start, let cliff, let end):
            "from \(moment(after: start)) until \(moment(after: end))"
                + (cliff == start ? "" : ", nothing until \(moment(after: cliff))")
        case .relativeTranches(let tranches):
            tranches.map { "\(amount($0.amount, asset)) at \(moment(after: $0.afterMs))" }
                .joined(separator: ", ")
        case .unknown(let fields): raw(fields)
        }
    }

    private func list(_ milestones: [MilestoneJSON]) -> String {
        milestones.map {
            "\(amount($0.amount, $0.asset)) for “\(line($0.label))”"
                + ($0.after.value == 0 ? "" : " (not before \(period($0.after)))")
        }.joined(separator: ", ")
    }

    /// Voters could read `24m` as months.
    func period(_ span: Number) -> String {
        let text = DurationText.print(span.value)
        return text.hasSuffix("m") ? text + "in" : text
    }

    private func expiry(after lifetime: Number) -> String {
        "Unspent funds return to the treasury after \(period(lifetime))."
    }

    private func moment(after span: Number) -> String {
        span.value == 0 ? "execution" : "\(DurationText.print(span.value)) after execution"
    }
}

extension ScheduleJSON {
    /// Nil if no amount can be so large.
    package var total: Amount? {
        switch self {
        case .linear(let amount, _, _, _, _, _, _): amount
        case .tranches(let amount, _): amount.wrappedValue
        case .relativeLinear(let amount, _, _, _): amount
        case .relativeTranches: try? StreamSchedule(self).total
        case .unknown: nil
        }
    }

    var isRelative: Bool {
        switch self {
        case .relativeLinear, .relativeTranches: true
        case .linear, .tranches, .unknown: false
        }
    }
}

extension StreamSchedule {
    public init(_ json: ScheduleJSON) throws(IntentProblem) {
        switch json {
        case .linear(let amount, _, let start, _, let cliff, _, let end):
            self = .linear(amount: amount, start: start, cliff: cliff, end: end)
        case .tranches(_, let tranches):
            self = .tranches(tranches.map { StreamTranche(time: $0.timeMs, amount: $0.amount) })
        case .relativeLinear(let amount, let start, let cliff, let end):
            self = .linear(
                amount: amount, start: Timestamp(start.value), cliff: Timestamp(cliff.value),
                end: Timestamp(end.value))
        case .relativeTranches(let tranches):
            self = .tranches(
                tranches.map { StreamTranche(time: Timestamp($0.afterMs.value), amount: $0.amount) }
            )
        case .unknown(let fields):
            throw IntentProblem("kind", "unknown schedule `\(fields["kind"]?.plain ?? "")`")
        }
    }
}
