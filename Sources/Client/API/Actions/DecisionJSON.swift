import Chain
import Cryptography
import Texts

/// What only a proposal decides. All that the API says of a decision is in this file, but for its
/// row in `GovernanceKinds`.
public enum DecisionJSON: Codable, Sendable {
    /// What is expected is null if it does not matter what the value replaces.
    case setParameter(
        name: String, value: ParameterValueJSON, expected: Nullable<ParameterValueJSON>,
        text: String, expectedText: Nullable<String>)
    case spend(payments: [PaymentJSON])
    case stream(recipient: AddressJSON, asset: AssetID, schedule: ScheduleJSON)
    case recallStream(stream: StreamID)
    case createAsset(
        name: String, symbol: String, decimals: UInt8, mintAuthority: String,
        supply: [AllotmentJSON])
    case mint(asset: AssetID, amount: Amount, recipient: AddressJSON)
    case returnStake(escrow: EscrowID)
    /// With both epochs 0, the window opens at execution and is measured in time.
    case upgrade(name: String, version: Digest, firstEpoch: Epoch, lastEpoch: Epoch)
    case cancelUpgrade(version: Digest)
    /// The duration is in milliseconds.
    case pause(module: Name<PausableModule>, duration: Number)
    case resume(module: Name<PausableModule>)
    case cancelQueued(proposal: ProposalID)
    case pauseContract(contract: AddressJSON, duration: Number)
    case resumeContract(contract: AddressJSON)
    /// Here and in the next two cases, durations are milliseconds from execution.
    case budget(manager: AddressJSON, asset: AssetID, amount: Amount, over: Number, expires: Number)
    case grant(
        recipient: AddressJSON, reviewer: AddressJSON, milestones: [MilestoneJSON], expires: Number)
    case vesting(recipient: AddressJSON, amount: Amount, cliff: Number, over: Number)
    case describe(name: String, statement: String, link: String)
    /// A `term` is in milliseconds from the seating; 0 for no limit.
    case appointCommittee(name: String, members: [AddressJSON], threshold: UInt8, term: Number)
    case electCommittee(name: String, seats: UInt8, threshold: UInt8, term: Number)
    case suspendCommittee(name: String)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case setParameter, spend, stream, recallStream, createAsset, mint, returnStake, upgrade
        case cancelUpgrade, pause, resume, cancelQueued, pauseContract, resumeContract
        case budget, grant, vesting, describe, appointCommittee, electCommittee, suspendCommittee
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> Decision {
        switch self {
        case .setParameter(let name, let value, let expected, _, _):
            return .setParameter(
                ParameterChange(
                    name: name, value: ParameterValue(value),
                    expected: expected.wrappedValue.map { ParameterValue($0) }))
        case .spend(let payments): return .spend(try chain.spend(payments))
        case .stream(let recipient, let asset, let schedule):
            let recipient = try chain.address(recipient, "recipient")
            let times = try at("schedule") { () throws(IntentProblem) in
                try StreamSchedule(schedule)
            }
            return .stream(
                schedule.isRelative
                    ? StreamPlan(recipient: recipient, asset: asset, afterExecution: times)
                    : StreamPlan(recipient: recipient, asset: asset, schedule: times))
        case .recallStream(let stream): return .recallStream(stream)
        case .createAsset(let name, let symbol, let decimals, let authority, let supply):
            return .createAsset(
                AssetCreation(
                    name: name, asset: Asset(symbol: symbol, decimals: decimals),
                    mintAuthority: try MintAuthority(named: authority),
                    allotments: try chain.allotments(supply)))
        case .mint(let asset, let amount, let recipient):
            let recipient = try chain.address(recipient, "recipient")
            return .mint(AssetMint(asset: asset, amount: amount, recipient: recipient))
        case .returnStake(let escrow): return .returnStake(escrow)
        case .upgrade(let name, let version, let first, let last):
            return .upgrade(
                UpgradePlan(name: name, version: version, firstEpoch: first, lastEpoch: last))
        case .cancelUpgrade(let version): return .cancelUpgrade(version)
        case .pause(let module, let duration):
            return .pause(ModulePause(module: try module.known("module"), duration: duration.value))
        case .resume(let module): return .resume(try module.known("module"))
        case .cancelQueued(let proposal): return .cancelQueued(proposal)
        case .pauseContract(let contract, let duration):
            return .pauseContract(try chain.address(contract, "contract"), duration: duration.value)
        case .resumeContract(let contract):
            return .resumeContract(try chain.address(contract, "contract"))
        case .budget(let manager, let asset, let amount, let over, let expires):
            return .community(
                .budget(
                    manager: try chain.address(manager, "manager"),
                    AssetBalance(asset: asset, amount: amount), over: over.value,
                    lifetime: expires.value))
        case .grant(let recipient, let reviewer, let milestones, let expires):
            return .community(
                .grant(
                    recipient: try chain.address(recipient, "recipient"),
                    reviewer: try chain.address(reviewer, "reviewer"), milestones.map(\.value),
                    lifetime: expires.value))
        case .vesting(let recipient, let amount, let cliff, let over):
            let plan = VestingPlan(
                recipient: try chain.address(recipient, "recipient"), amount: amount,
                cliff: cliff.value, over: over.value)
            return .community(.vesting(plan))
        case .describe(let name, let text, let link):
            return .community(.describe(PublicProfile(name: name, statement: text, link: link)))
        case .appointCommittee(let name, let members, let threshold, let term):
            let roster = try chain.roster(members, threshold)
            return .committee(.appoint(Appointment(name: name, roster: roster, term: term.value)))
        case .electCommittee(let name, let seats, let needed, let term):
            let plan = ElectionPlan(name: name, seats: seats, threshold: needed, term: term.value)
            return .committee(.elect(plan))
        case .suspendCommittee(let name): return .committee(.suspend(name: name))
        }
    }

    /// Whether the stake that votes on it must have been there for a while.
    public var concernsTreasury: Bool {
        switch self {
        case .spend, .stream, .mint, .budget, .grant, .vesting: true
        case .setParameter(let name, _, _, _, _): name.hasPrefix("treasury.")
        case .recallStream, .createAsset, .returnStake, .upgrade, .cancelUpgrade, .pause, .resume,
            .cancelQueued, .pauseContract, .resumeContract, .describe, .appointCommittee,
            .electCommittee, .suspendCommittee:
            false
        }
    }
}

extension ActionJSON {
    public init(_ decision: Decision, _ chain: ChainDescription) {
        let json: DecisionJSON
        switch decision {
        case .setParameter(let change):
            let id = ParameterID(name: change.name)
            json = .setParameter(
                name: change.name, value: ParameterValueJSON(change.value, id),
                expected: Nullable(change.expected.map { ParameterValueJSON($0, id) }),
                text: chain.text(of: change.value, id),
                expectedText: Nullable(change.expected.map { chain.text(of: $0, id) }))
        case .spend(let spend):
            json = .spend(
                payments: spend.payments.map {
                    PaymentJSON(
                        recipient: chain.text($0.recipient), asset: $0.asset, amount: $0.amount)
                })
        case .stream(let plan):
            json = .stream(
                recipient: chain.text(plan.recipient), asset: plan.asset,
                schedule: ScheduleJSON(plan))
        case .recallStream(let id): json = .recallStream(stream: id)
        case .createAsset(let creation):
            json = .createAsset(
                name: creation.name, symbol: creation.asset.symbol,
                decimals: creation.asset.decimals, mintAuthority: creation.mintAuthority.name,
                supply: creation.allotments.map {
                    AllotmentJSON(recipient: chain.text($0.recipient), amount: $0.amount)
                })
        case .mint(let mint):
            json = .mint(
                asset: mint.asset, amount: mint.amount, recipient: chain.text(mint.recipient))
        case .upgrade(let plan):
            json = .upgrade(
                name: plan.name, version: plan.version, firstEpoch: plan.firstEpoch,
                lastEpoch: plan.lastEpoch)
        case .pause(let pause):
            json = .pause(module: Name(pause.module), duration: Number(pause.duration))
        case .resume(let module): json = .resume(module: Name(module))
        case .cancelQueued(let id): json = .cancelQueued(proposal: id)
        case .cancelUpgrade(let version): json = .cancelUpgrade(version: version)
        case .returnStake(let escrow): json = .returnStake(escrow: escrow)
        case .pauseContract(let contract, let duration):
            json = .pauseContract(contract: chain.text(contract), duration: Number(duration))
        case .resumeContract(let contract): json = .resumeContract(contract: chain.text(contract))
        case .community(let decision): json = DecisionJSON(decision, chain)
        case .committee(let decision): json = DecisionJSON(decision, chain)
        case .contract(let action):
            self = .contract(ContractActionJSON(action, chain))
            return
        case .misplaced(let action):
            self = ActionJSON(action, chain)
            return
        }
        self = .decision(json)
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
                + " at which four fifths of the power are ready."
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

    private func moment(after span: Number) -> String {
        span.value == 0 ? "execution" : "\(DurationText.print(span.value)) after execution"
    }
}

// MARK: Parts

public struct PaymentJSON: Codable, Sendable {
    public let recipient: AddressJSON
    public let asset: AssetID
    public let amount: Amount
}

/// What an account gets of a new asset.
public struct AllotmentJSON: Codable, Sendable {
    public let recipient: AddressJSON
    public let amount: Amount
}

extension ChainDescription {
    fileprivate func spend(_ payments: [PaymentJSON]) throws(IntentProblem) -> TreasurySpend {
        TreasurySpend(
            payments: try payments.reading("payments") { json throws(IntentProblem) in
                TreasuryPayment(
                    recipient: try address(json.recipient, "recipient"), asset: json.asset,
                    amount: json.amount)
            })
    }

    fileprivate func allotments(
        _ supply: [AllotmentJSON]
    ) throws(IntentProblem) -> [AssetAllotment] {
        try supply.reading("supply") { json throws(IntentProblem) in
            AssetAllotment(
                recipient: try address(json.recipient, "recipient"), amount: json.amount)
        }
    }
}

extension ScheduleJSON {
    /// Nil if no amount can be so large.
    fileprivate var total: Amount? {
        switch self {
        case .linear(let amount, _, _, _, _, _, _): amount
        case .tranches(let amount, _): amount.wrappedValue
        case .relativeLinear(let amount, _, _, _): amount
        case .relativeTranches: try? StreamSchedule(self).total
        case .unknown: nil
        }
    }

    fileprivate var isRelative: Bool {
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

extension MintAuthority {
    fileprivate init(named name: String) throws(IntentProblem) {
        let all = [MintAuthority.none, .governance]
        guard let authority = all.first(where: { $0.name == name }) else {
            throw IntentProblem(
                "mintAuthority",
                "`\(name)` is not one of " + all.map(\.name).joined(separator: ", "))
        }
        self = authority
    }
}

extension ParameterValue {
    fileprivate init(_ json: ParameterValueJSON) {
        switch json {
        case .number(let number): self = .integer(number.value)
        case .digits(let digits): self = .integer(digits.value)
        case .ratio(let ratio):
            self = .ratio(numerator: ratio.numerator, denominator: ratio.denominator)
        }
    }
}
