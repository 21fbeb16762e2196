import Chain
import Codec
import Cryptography
import Ledger
import Texts

/// Translates between the words of a scenario and the addresses, assets and amounts of its chain.
struct ScenarioNames {
    private static let prefix = Address.defaultPrefix

    var accounts = ["treasury": ModuleAccounts.treasury]
    var assets = [AssetID.native: ScenarioChain.native]

    init() {
        for (name, key) in zip(ScenarioChain.people, ScenarioChain.keys) {
            accounts[name] = Address(key)
        }
    }

    // MARK: Reading

    func address(_ word: String) throws(UnreadableLine) -> Address {
        guard let address = accounts[word] ?? (try? Address(text: word)) else {
            let known = accounts.keys.sorted().joined(separator: ", ")
            throw UnreadableLine("unknown account `\(word)`; available: \(known)")
        }
        return address
    }

    /// Reads `5alt` or `0.5gold-1`.
    func tokens(_ word: String) throws(UnreadableLine) -> AssetBalance {
        let number = word.prefix { $0.isNumber || $0 == "." }
        guard !number.isEmpty, number.count < word.count else {
            throw UnreadableLine("`\(word)` is not an amount such as 5alt")
        }
        let (id, asset) = try asset(String(word.dropFirst(number.count)))
        return AssetBalance(asset: id, amount: try Self.amount(String(number), of: asset))
    }

    static func amount(_ word: String, of asset: Asset) throws(UnreadableLine) -> Amount {
        do {
            return try AmountText.parse(word, symbol: asset.symbol, decimals: asset.decimals)
        } catch {
            throw UnreadableLine(error.description)
        }
    }

    /// Reads a method's arguments and the payments among them.
    func terms(_ words: ArraySlice<String>, for method: ContractInterface.Method)
        throws(UnreadableLine) -> CallTerms
    {
        var (rest, texts) = (words, [String]())
        var terms = CallTerms(depositMax: Amount(Limits.supplyMax))
        while let word = rest.popFirst() {
            if word == "--pay" {
                terms.payments.append(try tokens(rest.popFirst() ?? ""))
            } else {
                texts.append(
                    try plain(word, as: method.arguments.dropFirst(texts.count).first?.type))
            }
        }
        terms.payments.sort { $0.asset < $1.asset }
        do {
            terms.arguments = try ContractText.encode(texts, for: method, prefix: Self.prefix)
        } catch {
            throw UnreadableLine(error.message)
        }
        return terms
    }

    private func plain(_ word: String, as type: ContractInterface.ValueType?) throws(UnreadableLine)
        -> String
    {
        switch type {
        case .address: try address(word).text()
        case .asset: UInt64(word) == nil ? String(try asset(word).key.value) : word
        case .u64:
            ((try? DurationText.parse(word)) ?? (try? tokens(word).amount.value)).map(String.init)
                ?? word
        case .u8, .bool, .text, .bytes, nil: word
        }
    }

    private func asset(_ word: String) throws(UnreadableLine) -> (key: AssetID, value: Asset) {
        let wanted = word == "native" ? ScenarioChain.native.symbol : word.lowercased()
        guard let found = assets.first(where: { name(of: $0.key) == wanted }) else {
            let known = assets.keys.sorted().map(name).joined(separator: ", ")
            throw UnreadableLine("unknown asset `\(word)`; available: \(known)")
        }
        return found
    }

    // MARK: Writing

    func name(of address: Address) -> String {
        accounts.first { $0.value == address }?.key ?? address.text()
    }

    func name(of id: AssetID) -> String {
        guard let symbol = assets[id]?.symbol else { return String(id.value) }
        return id == .native ? symbol : "\(symbol)-\(id.value)"
    }

    func gain(_ amount: Amount, _ id: AssetID, of account: Address) -> String {
        let number = AmountText.number(amount, decimals: assets[id]?.decimals ?? 0)
        return "\(name(of: account)) +\(number)\(name(of: id))"
    }

    /// As in `pool.reserves(x: 5, y: 7)`; nil for the ledger's own events.
    func contractEvent(_ event: Event) -> String? {
        guard case .contract(.emitted(let contract, let label, let data)) = event else {
            return nil
        }
        let typed = TypedEvent(name: label, data: data)
        let value = typed.map { result($0.value, as: $0.fields) } ?? data.hex
        return "\(name(of: contract)).\(typed?.name ?? label)(\(value))"
    }

    func result(_ bytes: [UInt8], as fields: [ContractInterface.Field]) -> String {
        guard let texts = ContractText.decode(bytes, as: fields, prefix: Self.prefix) else {
            return "\(bytes.count) bytes that the contract does not describe"
        }
        let parts = zip(texts, fields).map { text, field in
            let named: String? =
                switch field.type {
                case .address: (try? Address(text: text)).map(name)
                case .asset: UInt64(text).map { name(of: AssetID($0)) }
                case .text: "\"\(text)\""
                case .u8, .u64, .bool, .bytes: nil
                }
            return (field.label.isEmpty ? "" : "\(field.label): ") + (named ?? text)
        }
        return bytes.isEmpty ? "ok" : parts.joined(separator: ", ")
    }
}
