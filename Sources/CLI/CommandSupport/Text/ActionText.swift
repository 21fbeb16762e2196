import API
import Chain
import ContractKit
import Cryptography
import Terminal
import Texts

/// What actions do, in sentences; events and what is newer than this program, field by field.
package struct ActionText {
    package let chain: ChainInfo
    package var names: NameBook?
    package var book: AssetBook?
    /// By which the arguments of calls are told in words.
    package var interfaces: [Digest: ContractInterface] = [:]

    package init(
        chain: ChainInfo, names: NameBook? = nil, book: AssetBook? = nil,
        interfaces: [Digest: ContractInterface] = [:]
    ) {
        self.chain = chain
        self.names = names
        self.book = book
        self.interfaces = interfaces
    }

    private var sentences: ActionSentences {
        var sentences = ActionSentences(amount: amount, account: account)
        sentences.time = WhenText.time
        sentences.symbol = { book?[$0]?.symbol }
        sentences.interfaces = interfaces
        sentences.key = { names?.long($0) ?? $0.text }
        sentences.prefix = chain.prefix
        return sentences
    }

    /// Without the content of a proposal or motion.
    package func headline(_ action: ActionJSON) -> String { line([sentences.sentence(of: action)]) }

    package func action(_ action: ActionJSON) -> String {
        switch action {
        case .decision, .contract, .token, .rights, .community, .committee: sentence(action)
        case .account, .stake, .unknown: fields(of: action)
        }
    }

    /// What a node would tell a signer, in the form of the other lines.
    package func sentence(_ action: ActionJSON) -> String {
        if case .decision = action { headline(action) } else { line(sentences.lines(action)) }
    }

    private func line(_ told: [String]) -> String {
        let text = printable(told.joined(separator: " "))
            .replacing(/the code ([0-9a-f]{64})/) { match in
                Digest(hex: String(match.1)).flatMap(StandardContract.name)
                    .map { "the standard code \($0)" } ?? String(match.0)
            }
        return text.prefix(1).lowercased() + text.dropFirst().dropLast()
    }

    package func condition(_ condition: ConditionJSON) -> String {
        printable(sentences.condition(condition))
    }

    package func schedule(_ schedule: ScheduleJSON, of asset: AssetID) -> String {
        printable(sentences.schedule(schedule, of: asset))
    }

    /// Without the asset's decimals an amount is in base units.
    private func amount(_ amount: Amount, of asset: AssetID) -> String {
        if asset == .native { return chain.text(amount) }
        return book?.text(amount, of: asset) ?? "\(amount) base units of asset \(asset)"
    }

    private func account(_ address: AddressJSON) -> String {
        names?.long(address.text) ?? printable(address)
    }

    // MARK: Field by field

    /// `type name=value …`.
    package func fields(of value: some Encodable) -> String {
        let json = JSON(sent: value)
        guard case .object(let members) = json else { return json.shown }
        let asset = AssetID(json["asset"]?.integer ?? 0)
        // Decoded fields replace a contract event's raw data.
        let hidden = json["fields"] == nil ? ["type"] : ["type", "data"]
        let fields = members.filter { !hidden.contains($0.name) && !$0.value.isNull }.map {
            member in
            var value = member.value.shown
            if member.name == "amount", let units = member.value.integer {
                value = (book ?? AssetBook(chain)).text(Amount(units), of: asset)
            } else if member.name == "fields", let items = member.value.items {
                value = "(\(items.map(Self.eventField).joined(separator: ", ")))"
            }
            return "\(member.name)=\(names?.relabel(value) ?? value)"
        }
        return ([(json["type"] ?? .null).shown] + fields).joined(separator: " ")
    }

    package static func eventField(_ field: JSON) -> String {
        let (label, value) = (field["label"]?.shown ?? "", field["value"]?.shown ?? "")
        return (label.isEmpty ? "" : "\(label): ")
            + (field["type"]?.text == "text" ? String(reflecting: value) : value)
    }
}
