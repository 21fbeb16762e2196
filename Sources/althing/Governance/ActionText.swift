import API
import Chain
import Cryptography
import Terminal
import Texts

/// What actions do, in sentences; events and what is newer than this program, field by field.
struct ActionText {
    let chain: ChainInfo
    var names: NameBook?
    var book: AssetBook?
    /// By which the arguments of calls are told in words.
    var interfaces: [Digest: ContractInterface] = [:]

    func action(_ action: ActionJSON) -> String {
        switch action {
        case .setParameter(let name, _, _, let new, let old):
            "set \(printable(name))"
                + (old.wrappedValue.map { ": \(printable($0)) → " } ?? " to ") + printable(new)
        case .spend(let payments): spend(payments)
        case .stream(let recipient, let asset, let plan):
            "stream \(amount(plan.amount, of: asset)) to \(account(recipient)), "
                + schedule(plan, of: asset)
        case .recallStream(let stream):
            "recall stream \(stream): pay what is due, take back the rest"
        case .createAsset(let name, let symbol, let decimals, let authority, let supply):
            "create the asset \(printable(symbol)) (\(printable(name)), \(decimals) decimals): "
                + first(supply, symbol, decimals)
                + (authority == MintAuthority.governance.name
                    ? "; governance may mint more" : "; its supply is fixed")
        case .mint(let asset, let sum, let recipient):
            "mint \(amount(sum, of: asset)) for \(account(recipient))"
        case .returnStake(let escrow):
            "let those whose stake escrow \(escrow) holds claim it back"
        case .upgrade(let name, let version, let first, let last):
            "upgrade to \(printable(name)) (\(version)) at the first start of an epoch from "
                + "\(first) to \(last) at which four fifths of the power are ready"
        case .cancelUpgrade(let version): "drop the scheduled upgrade to \(version)"
        case .pause(let module, let duration):
            "pause \(printable(module)) for \(DurationText.print(duration.value))"
        case .resume(let module): "end the pause of \(printable(module))"
        case .cancelQueued(let proposal): "drop proposal \(proposal) while it is queued"
        case .setAuthority, .storeCode, .createContract, .callContract, .migrateContract,
            .setKeeper, .createToken, .mintToken, .burnToken, .setMinter, .pauseContract,
            .resumeContract:
            sentence(action)
        // What only accounts ask for.
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .createValidator,
            .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate, .undelegate,
            .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn, .unknown:
            fields(of: action)
        }
    }

    /// What a node would tell a signer, in the form of the other lines.
    func sentence(_ action: ActionJSON) -> String {
        var sentences = ActionSentences(amount: amount, account: account)
        sentences.arguments = { code, method, bytes in
            interfaces[code]?[method].flatMap {
                ContractText.words(bytes, as: $0.arguments, prefix: chain.prefix)
            }
        }
        let text = printable(sentences.lines(action).joined(separator: " "))
            .replacing(/the code ([0-9a-f]{64})/) { match in
                Digest(hex: String(match.1)).flatMap(ContractCode.standardName)
                    .map { "the standard code \($0)" } ?? String(match.0)
            }
        return text.prefix(1).lowercased() + text.dropFirst().dropLast()
    }

    private func spend(_ payments: [PaymentJSON]) -> String {
        let parts = payments.map { (amount($0.amount, of: $0.asset), account($0.recipient)) }
        if parts.count == 1, let only = parts.first {
            return "spend \(only.0) from the treasury to \(only.1)"
        }
        return "spend from the treasury: "
            + parts.map { "\($0.0) to \($0.1)" }.joined(separator: ", ")
    }

    private func first(_ supply: [AllotmentJSON], _ symbol: String, _ decimals: UInt8) -> String {
        guard !supply.isEmpty else { return "no first supply" }
        return supply.map {
            AmountText.print($0.amount, unit: symbol, decimals: decimals)
                + " for \(account($0.recipient))"
        }.joined(separator: ", ")
    }

    func condition(_ condition: ConditionJSON) -> String {
        switch condition {
        case .treasuryAtLeast(let asset, let least):
            "the treasury has at least \(amount(least, of: asset))"
        case .heightAtMost(let height): "it is executed in block \(height) at the latest"
        case .executed(let proposal): "proposal \(proposal) was executed"
        case .unknown: printable(JSON(sent: condition).compact)
        }
    }

    /// `from 2027-01-01… to 2028-01-01…`.
    func schedule(_ schedule: ScheduleJSON, of asset: AssetID) -> String {
        switch schedule {
        case .linear(_, let start, let startMs, let cliff, let cliffMs, let end, _):
            "from \(WhenText.time(start)) to \(WhenText.time(end))"
                + (cliffMs == startMs ? "" : ", nothing before \(WhenText.time(cliff))")
        case .tranches(_, let tranches):
            tranches.map { "\(amount($0.amount, of: asset)) at \(WhenText.time($0.time))" }
                .joined(separator: ", ")
        case .unknown: printable(JSON(sent: schedule).compact)
        }
    }

    /// Without the asset's decimals an amount is in base units.
    private func amount(_ amount: Amount?, of asset: AssetID) -> String {
        guard let amount else { return "?" }
        if asset == .native { return chain.text(amount) }
        return book?.text(amount, of: asset) ?? "\(amount) base units of asset \(asset)"
    }

    private func account(_ address: AddressJSON) -> String {
        names?.long(address.text) ?? printable(address)
    }

    // MARK: Field by field

    /// `type name=value …`.
    func fields(of value: some Encodable) -> String {
        let json = JSON(sent: value)
        guard case .object(let members) = json else { return json.shown }
        // Without the asset's decimals its amounts are in base units.
        let isNative = (json["asset"]?.integer ?? 0) == 0
        let fields = members.filter { $0.name != "type" && !$0.value.isNull }.map { member in
            let value =
                member.name == "amount" && isNative
                ? member.value.integer.map { chain.text(Amount($0)) } ?? "?"
                : member.value.shown
            return "\(member.name)=\(names?.relabel(value) ?? value)"
        }
        return ([(json["type"] ?? .null).shown] + fields).joined(separator: " ")
    }
}

extension ScheduleJSON {
    /// All of it; nil if no amount can be so large.
    fileprivate var amount: Amount? {
        switch self {
        case .linear(let amount, _, _, _, _, _, _): amount
        case .tranches(let amount, _): amount.wrappedValue
        case .unknown: nil
        }
    }
}
