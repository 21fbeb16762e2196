import API
import Chain
import Codec
import Cryptography
import Terminal
import Texts

/// The assets that a command reads or shows. Anybody can make more tokens than a list holds, so the
/// node is asked for each.
package struct AssetBook {
    package struct Entry {
        package let id: AssetID
        package let symbol: String
        package let decimals: UInt8

        package init(id: AssetID, symbol: String, decimals: UInt8) {
            self.id = id
            self.symbol = symbol
            self.decimals = decimals
        }
    }

    /// For so many assets the node is asked at a time; the others are shown by their numbers.
    static let questionsMax = 100
    /// Among so many of the first assets a mistyped symbol looks for its like.
    private static let suggestionsMax = 1_000

    package let chain: ChainInfo
    package private(set) var entries: [Entry]
    /// Whether `entries` has all of the chain's assets.
    private var isComplete = false

    package init(_ chain: ChainInfo, _ entries: [Entry] = []) {
        self.chain = chain
        self.entries = entries
    }

    /// With the assets that amounts or symbols name, as people type them.
    package init(_ client: Client, _ chain: ChainInfo, reading texts: [String]) async throws {
        let foreign = texts.filter { (try? AssetBook(chain).parse($0, "")) == nil }
        let symbols = Set(foreign.map { AssetBook.unit(of: $0.trimmingInvisible) })
        var entries: [Entry] = []
        for symbol in symbols.sorted().prefix(AssetBook.questionsMax) {
            guard AssetBook.isSymbol(symbol), let found = try await client.asset(symbol) else {
                continue
            }
            entries.append(Entry(found))
        }
        var all: [Entry] = []
        if entries.count < symbols.count {
            all = try await client.list(Routes.assets, limit: AssetBook.suggestionsMax)
                .map { Entry($0.value) }
        }
        self.init(chain, entries + all)
        guard (1..<AssetBook.suggestionsMax).contains(all.count) else { return }
        isComplete = try await client.hasNoAssets(besides: Set(all.map(\.id)))
    }

    /// With these assets, as far as the chain has them.
    package func adding(_ assets: [AssetID], _ client: Client) async throws -> AssetBook {
        var seen: Set<AssetID> = []
        let unknown = assets.filter { self[$0] == nil && seen.insert($0).inserted }
        var book = self
        for id in unknown.prefix(AssetBook.questionsMax) {
            guard let found = try await client.asset(id.description) else { continue }
            book.entries.append(Entry(found))
        }
        return book
    }

    /// With the assets that a part of an answer names in its fields.
    package func adding(in part: some Encodable, _ client: Client) async throws -> AssetBook {
        let numbers = JSON(sent: part).values(named: "asset").compactMap(\.integer)
        return try await adding(numbers.map { AssetID($0) }, client)
    }

    /// With the assets that actions name, also among their arguments for contracts.
    package func adding(
        in actions: [ActionJSON], _ interfaces: [Digest: ContractInterface], _ client: Client
    ) async throws -> AssetBook {
        let named = actions.ofContracts.compactMap(\.run).flatMap { code, method, bytes in
            let fields = interfaces[code]?[method]?.arguments ?? []
            return ContractText.assets(in: bytes, as: fields, prefix: chain.prefix)
        }
        return try await adding(in: actions, client).adding(named, client)
    }

    package subscript(asset: AssetID) -> Entry? {
        guard asset == .native else { return entries.first { $0.id == asset } }
        return Entry(id: .native, symbol: chain.symbol, decimals: chain.decimals)
    }

    package static func isSymbol(_ text: String) -> Bool {
        text.wholeMatch(of: /[A-Za-z0-9-]+/) != nil
    }

    private static func unit(of amount: String) -> String {
        amount.drop { $0.isNumber || $0 == "." || $0 == " " }.lowercased()
    }

    /// With the assets that a proposal would create: the chain numbers them in the order of the
    /// actions, so that the numbers of its dry run that are new are theirs in ascending order.
    package func adding(of proposal: ProposalJSON) -> AssetBook {
        let numbers = Set((proposal.dryRun?.changes ?? []).compactMap(\.asset))
        let unknown = numbers.subtracting(entries.map(\.id)).subtracting([.native]).sorted()
        let created = proposal.actions.compactMap { action -> (symbol: String, decimals: UInt8)? in
            guard case .decision(.createAsset(_, let symbol, let decimals, _, _)) = action else {
                return nil
            }
            return (symbol, decimals)
        }
        let new = zip(unknown, created).map {
            Entry(id: $0, symbol: $1.symbol, decimals: $1.decimals)
        }
        return AssetBook(chain, entries + new)
    }

    /// Whether an asset has this symbol, with or without a user token's number.
    package func has(symbol: String) -> Bool {
        entries.contains { $0.symbol == symbol || $0.symbol == "\(symbol)-\($0.id)" }
    }

    package func symbol(of asset: AssetID) -> String {
        self[asset].map { printable($0.symbol).uppercased() } ?? "asset \(asset)"
    }

    /// An amount and the asset that its unit names; without a unit the native one.
    package func parse(_ text: String, _ name: String) throws -> AssetBalance {
        let text = text.trimmingInvisible
        let symbol = AssetBook.unit(of: text)
        let isNative = symbol.isEmpty || symbol == chain.symbol.lowercased()
        // What has more marks, or no letter where the unit begins, names no asset.
        if isNative || AmountHint.of(text, chain.symbol) != nil || symbol.first?.isLetter == false {
            return AssetBalance(amount: try chain.amount(text, name))
        }
        guard symbol != "all" || entries.contains(where: { $0.symbol == symbol }) else {
            throw CommandError(
                "amount.invalid", "\(name): `all` is not allowed here",
                hint: "use an amount such as 12.5\(chain.symbol)", exit: .usage)
        }
        let entry = try entry(symbol, "\(name) `\(text)`")
        return AssetBalance(
            asset: entry.id,
            amount: try AmountHint.parse(
                text, name, symbol: symbol, decimals: entry.decimals))
    }

    /// A user token's symbol needs no number while no other token has the same one, and no
    /// governance asset a similar one.
    ///
    /// - Parameter place: where the symbol was typed, for the error.
    package func entry(_ symbol: String, _ place: String) throws -> Entry {
        if let entry = entries.first(where: { $0.symbol == symbol }) { return entry }
        let tokens = entries.filter { $0.symbol == "\(symbol)-\($0.id)" }
        // The program never suggests a token: the nearest may be an imitation.
        let near = nearest(to: symbol, in: entries.map(\.symbol).filter { !$0.contains("-") })
        if isComplete, near == nil, Set(tokens.map(\.id)).count == 1 { return tokens[0] }
        let list = "`\(NextCommand.text(["asset", "list"]))` lists the assets"
        guard tokens.isEmpty else {
            throw CommandError(
                "asset.unknown", "\(place): the symbol `\(symbol)` may be ambiguous",
                hint: "write \(symbol)-NUMBER; \(list)", exit: .usage)
        }
        let hint =
            if let near, symbol.dropFirst() == near {
                // Other chains write `ualt` for a millionth, and the same number would be too much.
                "amounts are in \(near), with decimals if needed, such as 0.001\(near)"
            } else {
                near.map { "did you mean `\($0)`?" } ?? list
            }
        throw CommandError(
            "asset.unknown", "\(place): there is no asset `\(symbol)`", hint: hint, exit: .usage)
    }

    package func text(_ amount: Amount, of asset: AssetID) -> String {
        guard let entry = self[asset] else { return "\(amount) base units of asset \(asset)" }
        return AmountText.print(amount, unit: entry.symbol, decimals: entry.decimals)
    }
}

extension AssetBook.Entry {
    init(_ asset: AssetViewJSON) {
        self.init(id: asset.asset, symbol: asset.symbol, decimals: asset.decimals)
    }
}

extension AssetViewJSON {
    package var supplyText: String { AmountText.print(supply, unit: symbol, decimals: decimals) }
}

extension Client {
    /// Call this just after reading the list, from which a node could have dropped a token.
    fileprivate func hasNoAssets(besides listed: Set<AssetID>) async throws -> Bool {
        guard let check else { return true }
        guard let record = try? await check.lastProven(.assets(.lastAsset)),
            let last = try? AssetID(decoding: record),
            last.value <= listed.count + AssetBook.questionsMax
        else { return false }
        for number in 0...last.value where !listed.contains(AssetID(number)) {
            guard try await asset(String(number)) == nil else { return false }
        }
        return true
    }

    /// The asset of a symbol or a number; nil if the chain has none.
    fileprivate func asset(_ name: String) async throws -> AssetViewJSON? {
        do {
            return try await get(Routes.asset, name).value
        } catch let error as CommandError where error.exit == .notFound {
            return nil
        }
    }
}

/// A time as people write it: `now`, `+90d` from now on, or a date in UTC.
package enum MomentText {
    package static func parse(_ text: String, now: Timestamp, _ name: String) throws -> Timestamp {
        if text == "now" { return now }
        if text.hasPrefix("+") {
            return now.advanced(by: try duration(String(text.dropFirst()), name))
        }
        let full = text.count == 10 ? text + "T00:00:00Z" : text
        guard let time = TimeText.parse(full) else {
            throw CommandError(
                "time.invalid", "\(name) `\(text)` is not a time",
                hint: "use now, +90d, 2027-01-31 or 2027-01-31T12:00:00Z", exit: .usage)
        }
        return time
    }

    package static func duration(_ text: String, _ name: String) throws -> UInt64 {
        try DurationHint.parse(text, name)
    }
}
