import Chain
import Cryptography
import Texts

/// What actions do, in sentences for the person who signs them.
public struct ActionSentences {
    /// An amount of an asset with its unit.
    let amount: (Amount, AssetID) -> String
    /// An account, by a name if it has one.
    let account: (AddressJSON) -> String
    /// The arguments of a method of some code in words; nil where its description is not at hand.
    public var arguments: (_ code: Digest, _ method: String, [UInt8]) -> String? = { _, _, _ in nil
    }

    public init(
        amount: @escaping (Amount, AssetID) -> String,
        account: @escaping (AddressJSON) -> String = \.text
    ) {
        self.amount = amount
        self.account = account
    }

    /// One line for the action; of a proposal also one for each thing that it decides.
    public func lines(_ action: ActionJSON) -> [String] {
        guard case .submitProposal(let title, _, let actions, let conditions, let deposit) = action
        else { return [sentence(action)] }
        let decisions = actions.map { "If it passes: \(decision($0) ?? sentence($0))" }
        return ["Propose “\(line(title))” with a deposit of \(native(deposit))."] + decisions
            + conditions.map { "Only if \(condition($0))." }
    }

    /// A text of a stranger: it must not look like more lines than one.
    func line(_ text: String) -> String {
        String(
            text.map { $0.isNewline || $0.unicodeScalars.contains { $0.value < 0x20 } ? " " : $0 })
    }

    private func native(_ amount: Amount) -> String { self.amount(amount, .native) }

    private func stake(_ amount: StakeAmountJSON) -> String {
        amount.tokens.map { native($0) } ?? "all stake"
    }

    private func sentence(_ action: ActionJSON) -> String {
        switch action {
        case .transfer(let to, let asset, let sum): "Send \(amount(sum, asset)) to \(account(to))."
        case .addDeposit(let proposal, let sum):
            "Add \(native(sum)) to the deposit of proposal \(proposal)."
        case .castBallot(let proposal, _, let weights, _):
            "Vote \(answer(weights)) on proposal \(proposal)."
        case .cancelProposal(let proposal): "Withdraw proposal \(proposal)."
        case .claimDeposit(let proposal): "Take back the deposit of proposal \(proposal)."
        case .executeProposal(let proposal): "Try once more to execute proposal \(proposal)."
        case .signPetition(let proposal, let kind):
            kind == PetitionKind.reopen
                ? "Ask that the vote on proposal \(proposal) goes on."
                : "Ask that proposal \(proposal) is dropped."
        case .setRepresentatives(let topic, let list): representatives(list, topic)
        case .claimStream(let stream): "Take what is due of stream \(stream)."
        case .setAuthority(let keys, let threshold):
            "Give the account, with all that it has, to these keys alone, of which a weight of "
                + "\(threshold) must sign: "
                + keys.map { "\($0.publicKey) (\($0.weight))" }.joined(separator: ", ") + "."
        case .createValidator, .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate,
            .undelegate, .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn:
            staking(action)
        case .submitProposal(let title, _, _, _, _): "Propose “\(line(title))”."
        case .setParameter, .spend, .stream, .recallStream, .createAsset, .mint, .returnStake,
            .upgrade, .cancelUpgrade, .pause, .resume, .cancelQueued:
            (decision(action) ?? "") + " Only a proposal can decide this."
        case .storeCode, .createContract, .callContract, .migrateContract, .setKeeper, .createToken,
            .mintToken, .burnToken, .setMinter, .pauseContract, .resumeContract:
            contractOrToken(action)
        case .unknown: "Do something that this node does not know."
        }
    }

    private func answer(_ weights: WeightsJSON) -> String {
        let parts = [
            ("yes", weights.yes), ("no", weights.no), ("abstain", weights.abstain),
            ("veto", weights.veto),
        ].filter { $0.1 > 0 }
        guard parts.count != 1, !parts.isEmpty else { return parts.first?.0 ?? "nothing" }
        return parts.map { "\(percent($0.1)) \($0.0)" }.joined(separator: ", ")
    }

    /// From basis points.
    private func percent(_ points: UInt16) -> String {
        RatioText.print(Ratio(UInt32(points), 10_000))
    }

    private func representatives(
        _ list: [RepresentativeJSON], _ topic: Name<TopicGroup>
    ) -> String {
        guard !list.isEmpty else { return "Let nobody vote with your stake on \(topic.text)." }
        let parts = list.map { "\(account($0.account)) with \(percent($0.weight)) of it" }
        return "While you do not vote, let others vote with your stake on \(topic.text): "
            + parts.joined(separator: ", ") + "."
    }

    private func staking(_ action: ActionJSON) -> String {
        switch action {
        case .createValidator(_, _, let profile, let commission, let selfBond):
            "Become the validator “\(line(profile.moniker))” with a stake of \(native(selfBond)) "
                + "and a commission of \(percent(commission))."
        case .editValidator(_, let commission):
            commission.wrappedValue.map {
                "Change your validator; its commission becomes \(percent($0))."
            } ?? "Change what your validator says of itself."
        case .unjail: "End the jail of your validator."
        case .leaveValidator: "Give up your validator for good; its own stake leaves."
        case .rotateKey(let key, _): "Give your validator the consensus key \(key)."
        case .delegate(let validator, let amount):
            "Stake \(native(amount)) with \(account(validator))."
        case .undelegate(let place, let amount):
            "Take \(stake(amount)) from \(account(place.validator)); it is free later."
        case .cancelUnbonding(let validator, _, _, let amount):
            "Put \(stake(amount)) that is leaving back to \(account(validator))."
        case .redelegate(let place, let validator, let amount):
            "Move \(stake(amount)) from \(account(place.validator)) to \(account(validator))."
        case .setStakeMode(let validator, let mode):
            mode == StakeMode.paying
                ? "Have the rewards of \(account(validator)) paid."
                : "Leave the rewards of \(account(validator)) in stake."
        case .claimStake: "Take all rewards that are due."
        case .claimReturn(let escrow): "Take back slashed stake of escrow \(escrow)."
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .setAuthority,
            .setParameter,
            .spend, .stream, .recallStream, .createAsset, .mint, .returnStake, .upgrade,
            .cancelUpgrade, .pause, .resume, .cancelQueued, .storeCode, .createContract,
            .callContract, .migrateContract, .setKeeper, .createToken, .mintToken, .burnToken,
            .setMinter, .pauseContract, .resumeContract, .unknown:
            preconditionFailure("it has nothing to do with stake: \(action)")
        }
    }

    /// Nil for what only accounts ask for.
    private func decision(_ action: ActionJSON) -> String? {
        switch action {
        case .setParameter(let name, let value, _, let text, _):
            "Set \(line(name)) to \(line(text.isEmpty ? "\(value)" : text))."
        case .spend(let payments):
            "Spend from the treasury: "
                + payments.map { "\(amount($0.amount, $0.asset)) to \(account($0.recipient))" }
                .joined(separator: ", ") + "."
        case .stream(let recipient, let asset, let schedule):
            "Pay \(account(recipient)) over time from the treasury: "
                + "\(schedule.total.map { amount($0, asset) } ?? "too much")\(schedule.span)."
        case .recallStream(let stream): "End stream \(stream) and take back what is not due."
        case .createAsset(let name, let symbol, let decimals, let authority, let supply):
            "Create the asset \(line(symbol)), “\(line(name))”"
                + supply.map { part in
                    let sum = AmountText.print(
                        part.amount, symbol: line(symbol).uppercased(),
                        decimals: min(decimals, Asset.decimalsMax))
                    return ", with \(sum) for \(account(part.recipient))"
                }.joined()
                + (authority == MintAuthority.governance.name
                    ? ". Later votes can make more of it." : ". There will never be more of it.")
        case .mint(let asset, let sum, let recipient):
            "Mint \(amount(sum, asset)) for \(account(recipient))."
        case .returnStake(let escrow):
            "Let those whose stake escrow \(escrow) holds take it back."
        case .upgrade(let name, _, let first, let last):
            "Upgrade the rules to “\(line(name))” in one of the epochs \(first) to \(last)."
        case .cancelUpgrade(let version): "Drop the upgrade to \(version)."
        case .pause(let module, let duration):
            "Pause \(line(module.text)) for \(DurationText.print(duration.value))."
        case .resume(let module): "End the pause of \(line(module.text))."
        case .cancelQueued(let proposal): "Drop proposal \(proposal) before it is executed."
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .setAuthority,
            .createValidator,
            .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate, .undelegate,
            .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn, .storeCode,
            .createContract, .callContract, .migrateContract, .setKeeper, .createToken, .mintToken,
            .burnToken, .setMinter, .pauseContract, .resumeContract, .unknown:
            nil
        }
    }

    private func condition(_ condition: ConditionJSON) -> String {
        switch condition {
        case .treasuryAtLeast(let asset, let least):
            "the treasury has at least \(amount(least, asset))"
        case .heightAtMost(let height): "it is executed in block \(height) at the latest"
        case .executed(let proposal): "proposal \(proposal) was executed"
        case .unknown: "something is true that this node does not know"
        }
    }
}

extension ScheduleJSON {
    /// From when to when.
    fileprivate var span: String {
        switch self {
        case .linear(_, let start, _, _, _, let end, _): ", from \(start.text) to \(end.text)"
        case .tranches(_, let tranches):
            tranches.isEmpty
                ? "" : ", at " + tranches.map(\.time.text).joined(separator: ", at ")
        case .unknown: ""
        }
    }

    /// Nil if no amount can be so large.
    fileprivate var total: Amount? {
        switch self {
        case .linear(let amount, _, _, _, _, _, _): amount
        case .tranches(let amount, _): amount.wrappedValue
        case .unknown: nil
        }
    }
}
