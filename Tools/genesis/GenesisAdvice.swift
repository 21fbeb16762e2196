import Chain
import Terminal
import Texts

/// What a sound genesis means for the people who found it: how many validators may fail, and what
/// it costs to stop the chain.
struct GenesisAdvice {
    /// In basis points.
    static let usualCommissionMax: UInt16 = 2_000

    private let genesis: Genesis
    private let bonds: [UInt64]

    init(_ genesis: Genesis) {
        self.genesis = genesis
        bonds = (genesis.bonds ?? []).map(\.value)
    }

    private var staked: UInt64 { bonds.reduce(0, +) }

    var toleratedFailures: Int { FaultTolerance(powers: bonds).count }

    /// Where the tokens are; what is at stake is no part of the accounts' balances.
    var supplyParts: [String] {
        func sum(_ amounts: [Amount]) -> Amount {
            Amount(amounts.reduce(0) { $0 + $1.value })
        }
        let accounts = sum(genesis.accounts.flatMap(\.balances).map(\.amount))
        let treasury = sum(genesis.treasury.map(\.amount))
        let parts = [
            (accounts, "in accounts"), (treasury, "in the treasury"),
            (sum(genesis.vesting.map(\.unstaked)), "in vesting streams and not staked"),
            (sum(genesis.invitations.map(\.amount)), "in invitations"),
            (Amount(staked), "staked, in addition to account balances"),
        ]
        return parts.filter { $0.0 > .zero }.map { "\(genesis.print($0.0)) \($0.1)" }
    }

    /// Said of an account that begins with less than a balance may begin with later.
    static func tooLittle(_ genesis: Genesis) -> String {
        "the minimum balance is \(genesis.print(genesis.leastBalance)): an account with less can "
            + "only receive tokens or send its whole balance"
    }

    /// The share of the stake that must vote for the community to decide anything.
    var turnout: String {
        func quorum(_ track: Track, dividedBy divisor: UInt64 = 1) -> String {
            let row = genesis.parameters.row(track)
            // Even a unanimous first call must reach Minimum Yes.
            let ratio = divisor == 1 ? row.quorum.maximum(row.minYes) : row.quorum
            return percent(UInt64(ratio.numerator), of: divisor * UInt64(ratio.denominator))
        }
        let full =
            "\(quorum(.spendSmall)) for small spends, \(quorum(.constitution)) to lower a quorum"
        guard genesis.revision.hasSecondCall, genesis.parameters.allowsSecondCall else {
            return full
        }
        if genesis.revision.restrictsSecondCalls {
            let payments = genesis.revision.needsQuorumToPay ? "recalls" : "small and medium spends"
            return full + "; a second call needs a third of the quorum, but decides only polls, "
                + "\(payments), suspensions and upgrades"
        }
        return full + "; \(quorum(.spendSmall, dividedBy: 3)) and "
            + "\(quorum(.constitution, dividedBy: 3)) at a second call"
    }

    /// One line each.
    var warnings: [String] {
        [
            treasuryWarnings, accountWarnings, validatorWarnings, feeWarnings, periodWarnings,
            safeguardWarnings,
            genesis.committeeSummaries.flatMap(\.warnings), Electorate(genesis).warnings,
        ].flatMap(\.self)
    }

    /// Only warnings without monikers are hints, because a moniker could pass for a command.
    func lines(for warnings: [String]) -> [Line] {
        let named = Set(validatorWarnings)
        return warnings.map { warning in
            let line = Line.text("warning: " + warning)
            return named.contains(warning) ? line : line.hint
        }
    }

    private var validatorWarnings: [String] {
        [endpointWarnings, reachabilityWarnings, powerWarnings, commissionWarnings].flatMap(\.self)
    }

    var treasuryWarnings: [String] {
        guard genesis.kind == .main, genesis.treasury.isEmpty else { return [] }
        return [
            "the treasury is empty, so proposals can spend only its later share of inflation and "
                + "fees; fund it with `genesis create --treasury` or `genesis set treasury=AMOUNT`"
        ]
    }

    /// What each validator has chosen, and the stake that others get with it.
    var validatorLines: [String] {
        zip(genesis.validators, bonds).sorted { $0.0.moniker < $1.0.moniker }.map { entry, bond in
            "\(printable(entry.moniker)): \(entry.commissionText) commission "
                + "on \(genesis.print(Amount(bond).lowered(by: entry.selfBond.value))) delegated, "
                + "\(genesis.print(entry.selfBond)) self-bond"
        }
    }

    var commissionWarnings: [String] {
        genesis.validators.filter { $0.commission > Self.usualCommissionMax }.map {
            "\(printable($0.moniker)) keeps \($0.commissionText) of its "
                + "delegators' rewards as commission; ask its operator for a new entry with a "
                + "lower commission"
        }
    }

    var draftWarning: String? {
        guard genesis.revision.isDraft, genesis.kind != .development else { return nil }
        return "warning: protocol \(genesis.revision.name) is a draft that later builds will not "
            + "run; for a lasting chain, use a released binary"
    }

    static let validatorsHint =
        "each operator runs `genesis entry`; add their files with `genesis collect`"

    /// The next step for an invalid draft.
    func hint(for path: String) -> String? {
        guard genesis.continuation == nil else { return nil }
        if genesis.validators.isEmpty { return Self.validatorsHint }
        let members = genesis.accounts.isEmpty ? "add the members with `genesis add-accounts`" : nil
        return members ?? depositHint(for: path)
    }

    /// A base deposit that fits the supply, if the present one is too high.
    func depositHint(for path: String) -> String? {
        let multiple = Track.allCases.map { genesis.parameters.row($0).deposit }.max() ?? 1
        guard let supply = genesis.supply, supply > .zero else { return nil }
        let limit = supply.value / 1_000 / max(multiple, 1)
        guard genesis.parameters.depositBase.value > limit else { return nil }
        // A power of ten that leaves a margin, because vetoed deposits shrink the supply.
        var base: UInt64 = 1
        while base * 10 < limit { base *= 10 }
        let change =
            "gov.depositBase=" + genesis.print(Amount(base)).lowercased().replacing(" ", with: "")
        return "for a supply of \(genesis.print(supply)), use a smaller deposit: "
            + Shell.command(["genesis", "set", change, "--genesis", path])
    }

    private var periodWarnings: [String] {
        let parameters = genesis.parameters
        let tracks = Track.allCases.filter { parameters.row($0).period > parameters.unbonding }
        guard genesis.hasMainnetRules, !tracks.isEmpty else { return [] }
        return [
            "the voting period exceeds staking.unbonding "
                + "(\(DurationText.print(parameters.unbonding))) on these tracks: "
                + tracks.map(\.name).joined(separator: ", ")
                + ". Voters can withdraw their stake before such a vote ends; shorten the voting "
                + "period or lengthen unbonding"
        ]
    }

    /// Values that a genesis can set, although no vote can.
    private var safeguardWarnings: [String] {
        guard genesis.hasMainnetRules, genesis.revision.keepsModulesUsable else { return [] }
        var lines: [String] = []
        if genesis.parameters.warmUp < 12 * Milliseconds.hour {
            lines.append(
                "staking.warmUp is below 12h: new stake votes almost at once, and the opening "
                    + "delay is too short for members to join")
        }
        let minYes = genesis.parameters.row(.fast).minYes
        if 2 * UInt64(minYes.numerator) < UInt64(minYes.denominator) {
            lines.append("gov.fastMinYes is below 1/2: a minority can take emergency actions")
        }
        return lines
    }

    private var feeWarnings: [String] {
        guard genesis.nativeAsset.decimals < 4, genesis.revision >= .two else { return [] }
        return [
            "with so few decimals, the minimum balance is \(genesis.print(genesis.leastBalance)) "
                + "and each byte of contract storage locks "
                + genesis.print(genesis.parameters.byteDeposit)
        ]
    }

    private var accountWarnings: [String] {
        let poor = genesis.accounts.filter { account in
            account.balances.contains { $0.amount < genesis.leastBalance }
        }
        guard !poor.isEmpty else { return [] }
        let names = poor.prefix(GenesisAdvice.namesMax).map(ProblemText(genesis).title)
        let rest = poor.count - names.count
        return [
            names.joined(separator: ", ") + (rest > 0 ? " and \(rest) more" : "")
                + (poor.count == 1 ? " has" : " have") + " very little: "
                + GenesisAdvice.tooLittle(genesis)
        ]
    }

    private static let namesMax = 5

    /// Peers that dial an endpoint find one node there.
    private var endpointWarnings: [String] {
        var first: [String: GenesisEntry] = [:]
        return genesis.validators.compactMap { entry in
            guard !entry.endpoint.isEmpty else { return nil }
            guard let other = first[entry.endpoint] else {
                first[entry.endpoint] = entry
                return nil
            }
            let text = ProblemText(genesis)
            return "\(text.title(of: other)) and \(text.title(of: entry)) share the endpoint "
                + "\(printable(entry.endpoint)): peers can reach only one of them"
        }
    }

    /// No node runs before launch, so this judges the addresses without dialling them.
    private var reachabilityWarnings: [String] {
        guard genesis.kind == .main else { return [] }
        let names = genesis.validators.filter { !Self.isPublic($0.endpoint) }.map {
            printable("\($0.moniker) (\($0.endpoint.isEmpty ? "none" : $0.endpoint))")
        }
        guard !names.isEmpty else { return [] }
        return [
            "these validators have no public endpoint: \(names.joined(separator: ", ")). Unless "
                + "they share a private network or set p2p.peers, ask for new entries"
        ]
    }

    /// False for local and reserved addresses (RFC 6890) and names (RFC 6761).
    static func isPublic(_ endpoint: String) -> Bool {
        let host = endpoint.lowercased().replacing(/:\d+$/, with: "")
        let reserved = [
            /[^.:]*/, /.*\.(?:localhost|local|lan|internal|test|invalid|example)/,
            /(?:.*\.)?example\.(?:com|net|org)/, /\[(?:::1?\]|f[c-f]..:.*)/,
            /(?:0|10|127|169\.254|192\.168|172\.(?:1[6-9]|2\d|3[01]))\.[\d.]+/,
            /100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.[\d.]+/,
        ]
        return !reserved.contains { host.wholeMatch(of: $0) != nil }
    }

    private var powerWarnings: [String] {
        guard staked > 0 else { return [] }
        var lines: [String] = []
        for (entry, bond) in zip(genesis.validators, bonds)
        where bonds.count > 1 && UInt128(bond) * 3 >= UInt128(staked) {
            lines.append(
                "\(printable(entry.moniker)) has at least a third of the voting power: it alone "
                    + "can halt the chain"
            )
        }
        guard genesis.kind != .development, let supply = genesis.supply?.value else { return lines }
        // Who bonds half as much again has a third of the whole.
        let price = staked / 2
        if UInt128(price) * 10 < UInt128(supply) {
            lines.append(
                "too little is staked: an account that bonds \(genesis.print(Amount(price))), "
                    + "\(percent(price, of: supply)) of the supply, can halt the chain within "
                    + "a week. Before launch, list more members by address, or raise their stake "
                    + "or the self-bonds"
            )
        }
        return lines
    }

    private func percent(_ part: UInt64, of whole: UInt64) -> String {
        let tenths = multiplyDividingDown(part, 1_000, by: whole) ?? 0
        return "\(tenths / 10).\(tenths % 10)%"
    }
}

extension Genesis {
    /// The smallest stake that can spend from the treasury (<doc:AttackCosts#Votes>).
    func treasuryRisk(stake: Amount, _ when: String) -> String {
        let (least, all) = (powerToSpend(of: stake), powerToPass(.constitution, of: stake))
        return "If nobody else votes, \(PercentText.print(least, of: stake.value)) of the stake "
            + "(\(print(Amount(least))) \(when)) can spend from the treasury, and "
            + "\(PercentText.print(all, of: stake.value)) can empty it over time."
    }

    func powerToSpend(of stake: Amount) -> UInt64 {
        Self.spendTracks.map { powerToPass($0, of: stake) }.min() ?? 0
    }

    static let spendTracks: [Track] = [.spendSmall, .spendMedium, .spendLarge, .constitution]

    /// If nobody else votes.
    private func powerToPass(_ track: Track, of stake: Amount) -> UInt64 {
        func power(_ ratio: Ratio, dividedBy divisor: UInt64 = 1) -> UInt64 {
            let denominator = divisor * UInt64(ratio.denominator)
            return multiplyDividingUp(stake.value, UInt64(ratio.numerator), by: denominator) ?? 0
        }
        let row = parameters.row(track)
        let hasSecondCall =
            revision.hasSecondCall && !revision.needsQuorumToPay && parameters.allowsSecondCall
            && (track < .spendLarge || !revision.restrictsSecondCalls)
        return hasSecondCall
            ? power(row.quorum, dividedBy: 3) : power(row.quorum.maximum(row.minYes))
    }

    var hasMainnetRules: Bool { kind != .development || parameters.isRehearsal }

    /// The minimum balance once the chain runs.
    var leastBalance: Amount { revision >= .two ? parameters.minBalance : .zero }
}

extension GenesisEntry {
    var commissionText: String { PercentText.print(UInt64(commission), of: 10_000) }
}
