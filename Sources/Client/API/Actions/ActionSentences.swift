import Chain
import Cryptography
import Texts

/// What actions do, in sentences for the person who signs them or votes on them. The sentences of
/// each subject stand with its JSON.
public struct ActionSentences {
    /// An amount of an asset with its unit.
    let amount: (Amount, AssetID) -> String
    /// An account, by a name if it has one.
    let account: (AddressJSON) -> String
    /// A key, by a name if it has one.
    public var key: (AccountKey) -> String = \.text
    public var time: (TimeJSON) -> String = \.text
    /// The symbol of an asset as people type it; nil where it is not at hand.
    public var symbol: (AssetID) -> String? = { _ in nil }
    /// The descriptions of code, by which arguments are told in words and not as bytes.
    public var interfaces: [Digest: ContractInterface] = [:]
    /// What the contracts run that a call names without their code.
    public var presentCode: [AddressJSON: Digest] = [:]
    /// Of the addresses among arguments.
    public var prefix = ""
    /// By content hash.
    var motions: [Digest: (committee: AddressJSON, title: String, actions: [ActionJSON])] = [:]

    public init(
        amount: @escaping (Amount, AssetID) -> String,
        account: @escaping (AddressJSON) -> String = \.text
    ) {
        self.amount = amount
        self.account = account
    }

    /// The review of a transaction. A motion that it approves and executes is listed once.
    public func lines(of actions: [ActionJSON]) -> [String] {
        var sentences = self
        return actions.flatMap { action in
            let lines = sentences.lines(action)
            if case .committee(let step) = action, let hash = step.authorizedContent {
                sentences.motions[hash] = nil
            }
            return lines
        }
    }

    /// One line for the action, followed by the content of a proposal or motion.
    public func lines(_ action: ActionJSON) -> [String] {
        if case .committee(let step) = action { return [sentence(step)] + motionLines(step) }
        if case .decision = action {
            return [sentence(of: action) + " This requires a governance proposal."]
        }
        guard let proposed = action.proposed else {
            return [sentence(of: action)]
        }
        return [sentence(of: action)]
            + (proposed.body.isEmpty ? [] : [body(Array(proposed.body.utf8))])
            + outcomes(of: proposed)
            + proposed.conditions.map { "Only if \(condition($0))." }
            + proposed.documents.map {
                "Attach the document “\(line($0.name))” of \($0.length) bytes, root \($0.root)."
            }
    }

    public func sentence(of action: ActionJSON) -> String {
        switch action {
        case .account(let action): sentence(action)
        case .rights(let action): sentence(action)
        case .stake(let action): sentence(action)
        case .token(let action): sentence(action)
        case .contract(let action): sentence(action)
        case .community(let action): sentence(action)
        case .committee(let action): sentence(action)
        case .decision(let decision): sentence(decision)
        case .unknown: "Perform an action that this node does not recognize."
        }
    }

    private func outcomes(of proposed: ProposedJSON) -> [String] {
        let options = proposed.options.map(\.value)
        guard !options.isEmpty else {
            return proposed.actions.map { "If it passes: \(sentence(of: $0))" }
        }
        return zip(options, options.split(proposed.actions)).flatMap { option, actions in
            (actions.isEmpty ? ["Nothing executes."] : actions.map { sentence(of: $0) })
                .map { "If “\(line(option.label))” wins: \($0)" }
        }
    }

    private func body(_ text: [UInt8]) -> String {
        "With a text of \(text.count) bytes, fingerprint \(Digest(.message, text).hex.prefix(16))."
    }

    /// User text must not break the line, close its quotation marks or reorder what surrounds it.
    func line(_ text: String) -> String {
        String(
            String.UnicodeScalarView(
                text.replacing("\r\n", with: " ").unicodeScalars.map { scalar in
                    if scalar.properties.isBidiControl { return "\u{FFFD}" }
                    if scalar == "“" || scalar == "”" { return "'" }
                    let isControl = scalar.properties.generalCategory == .control
                    return isControl || Character(scalar).isNewline ? " " : scalar
                }))
    }

    func native(_ amount: Amount) -> String { self.amount(amount, .native) }

    /// From basis points.
    func percent(_ points: UInt16) -> String {
        AmountText.number(Amount(UInt64(points)), decimals: 2) + " %"
    }

    /// What only a newer program has words for.
    func raw(_ fields: [String: AnyJSON]) -> String {
        line(String(decoding: json(fields), as: UTF8.self))
    }
}
