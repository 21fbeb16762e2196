import Chain
import Cryptography
import Texts

/// Why something was refused, failed or ended: for programs the code and the facts, for people a
/// sentence and what they can do.
public struct ReasonJSON: Codable, Sendable {
    public let code: String
    public let message: String
    @Nullable public var hint: String?
    /// By their names.
    public let facts: [String: FactJSON]?

    public init(_ reason: Reason, _ chain: ChainDescription, _ dates: DeadlineDates) {
        let writer = FactWriter(chain: chain, dates: dates)
        let words = writer.words(for: reason)
        code = reason.code
        message = words.text
        hint = words.hint.isEmpty ? nil : words.hint
        facts = Dictionary(
            reason.facts.map { ($0.name, writer.json($0.value)) }, uniquingKeysWith: { $1 })
    }

    /// - Parameter stored: of version 1 or later: people read both alike.
    public init(_ stored: StoredReason, _ chain: ChainDescription, _ dates: DeadlineDates) {
        switch stored {
        case .reason(let reason): self.init(reason, chain, dates)
        case .text(let code, let message):
            guard let reason = stored.told else {
                self.init(code, saying: message)
                return
            }
            self.init(reason, chain, dates)
        }
    }

    private init(_ code: String, saying message: String) {
        self.code = code
        self.message = message
        hint = nil
        facts = [:]
    }

    /// Whether it is a whole sentence; the others follow the status of a proposal.
    var isRefusal: Bool { message.last == "." }
}

/// What a reason is about.
public struct FactJSON: Codable, Hashable, Sendable {
    /// One of a closed list; see `FactValue`.
    public let type: String
    /// As programs read it: amounts in base units and times in milliseconds, all as texts.
    public let value: String
    /// As people read it, also those who do not know the type.
    public let text: String
    /// Of an amount.
    public let asset: AssetID?
    /// Of a setting.
    public let parameter: String?
}

/// Facts in the units of a chain.
private struct FactWriter {
    let chain: ChainDescription
    let dates: DeadlineDates

    /// The sentence for a reason. One that this node has no words for is told by its facts.
    func words(for reason: Reason) -> (text: String, hint: String) {
        let known = Sentences.find(reason) { place in
            guard let index = reason.facts.firstIndex(where: { $0.name == place.name }) else {
                return nil
            }
            return text(reason.facts[index].value, after: reason.facts[..<index])
        }
        if let known { return known }
        let facts = reason.facts.map { "\($0.name) \(json($0.value).text)" }
        let list = facts.isEmpty ? "" : " (\(facts.joined(separator: ", ")))"
        return ("Rejected: \(reason.code)\(list).", "")
    }

    /// A fact within a sentence, where the first amount names the asset for those after it.
    private func text(_ value: FactValue, after others: ArraySlice<Fact>) -> String {
        guard case .amount(let sum, let asset) = value, asset != .native,
            others.contains(where: { json($0.value).asset == asset })
        else { return json(value).text }
        return "\(sum)"
    }

    func json(_ value: FactValue) -> FactJSON {
        switch value {
        case .number(let number): fact("number", "\(number)")
        case .amount(let sum, let asset):
            fact("amount", "\(sum)", amountText(sum, asset), asset: asset)
        case .asset(let id): fact("asset", "\(id)")
        case .account(let address): fact("account", address.text(prefix: chain.addressPrefix))
        case .validator(let address): fact("validator", address.text(prefix: chain.addressPrefix))
        case .key(let key): fact("key", key.hex)
        case .version(let hash):
            fact("version", hash.hex, Revision(version: hash).map { "version \($0.name)" })
        case .height(let height): fact("height", "\(height)")
        case .epoch(let epoch): fact("epoch", "\(epoch)")
        case .deadline(let time): fact("time", dates.date(of: time))
        case .date(let time): fact("time", time)
        case .duration(let time): fact("duration", "\(time)", DurationText.print(time))
        case .ratio(let ratio): fact("ratio", "\(ratio)", percentText(ratio))
        case .proposal(let id): fact("proposal", "\(id)")
        case .stream(let id): fact("stream", "\(id)")
        case .escrow(let id): fact("escrow", "\(id)")
        case .parameter(let name): fact("parameter", name)
        case .setting(let value, let name):
            fact(
                "setting", "\(value)", chain.text(of: value, ParameterID(name: name)),
                parameter: name)
        case .word(let word): fact("word", word, ProposalStatus(name: word)?.standing)
        case .text(let text): fact("text", text)
        }
    }

    private func fact(
        _ type: String, _ value: String, _ text: String? = nil, asset: AssetID? = nil,
        parameter: String? = nil
    ) -> FactJSON {
        FactJSON(
            type: type, value: value, text: text ?? value, asset: asset, parameter: parameter)
    }

    private func fact(_ type: String, _ time: Timestamp) -> FactJSON {
        fact(type, "\(time)", TimeText.print(time))
    }

    private func amountText(_ sum: UInt128, _ asset: AssetID) -> String {
        guard asset == .native else { return "\(sum) of asset \(asset)" }
        return UInt64(exactly: sum).map { chain.amountText(Amount($0)) } ?? "\(sum) base units"
    }

    /// `3.5 %` of what is in basis points.
    private func percentText(_ ratio: Ratio) -> String {
        guard ratio.denominator == 10_000 else { return RatioText.print(ratio) }
        return AmountText.number(Amount(UInt64(ratio.numerator)), decimals: 2) + " %"
    }
}
