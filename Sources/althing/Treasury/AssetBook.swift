import API
import Chain
import Terminal
import Texts

/// The assets of a chain, for amounts with a unit.
struct AssetBook {
    struct Entry {
        let id: AssetID
        let symbol: String
        let decimals: UInt8
    }

    private static let entriesMax = 1_000

    let chain: ChainInfo
    let entries: [Entry]

    init(_ chain: ChainInfo, _ entries: [Entry]) {
        self.chain = chain
        self.entries = entries
    }

    init(_ client: Client, _ chain: ChainInfo) async throws {
        let assets = try await client.list(Routes.assets, limit: AssetBook.entriesMax)
        self.init(
            chain,
            assets.map { Entry(id: $0.asset, symbol: $0.symbol, decimals: $0.decimals) })
    }

    /// Asks for the assets only if an amount is not one of the native asset.
    init(_ client: Client, _ chain: ChainInfo, for amount: String) async throws {
        self.init(chain, [])
        guard (try? parse(amount, "")) == nil else { return }
        // Anybody can make more tokens than a list holds, so the node is asked for this one first.
        let symbol = AssetBook.unit(of: amount.trimmingInvisible)
        guard AssetBook.isSymbol(symbol), let found = try? await client.get(Routes.asset, symbol)
        else {
            self = try await AssetBook(client, chain)
            return
        }
        self = AssetBook(
            chain, [Entry(id: found.asset, symbol: found.symbol, decimals: found.decimals)])
    }

    static func isSymbol(_ text: String) -> Bool { text.wholeMatch(of: /[A-Za-z0-9-]+/) != nil }

    private static func unit(of amount: String) -> String {
        amount.drop { $0.isNumber || $0 == "." || $0 == " " }.lowercased()
    }

    /// With the assets that a proposal would create: the chain numbers them in the order of the
    /// actions, so that the numbers of its dry run that are new are theirs in ascending order.
    func adding(of proposal: ProposalJSON) -> AssetBook {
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

    func symbol(of asset: AssetID) -> String {
        entries.first { $0.id == asset }?.symbol.uppercased() ?? "asset \(asset)"
    }

    /// An amount and the asset that its unit names; without a unit the native one.
    func parse(_ text: String, _ name: String) throws -> AssetBalance {
        let text = text.trimmingInvisible
        let symbol = AssetBook.unit(of: text)
        let isNative = symbol.isEmpty || symbol == chain.symbol.lowercased()
        // What has more marks, or no letter where the unit begins, names no asset.
        if isNative || AmountHint.of(text, chain.symbol) != nil || symbol.first?.isLetter == false {
            return AssetBalance(amount: try chain.amount(text, name))
        }
        guard symbol != "all" || entries.contains(where: { $0.symbol == symbol }) else {
            throw CommandError(
                "amount.invalid", "\(name): `all` has no meaning here",
                hint: "write an amount like 12.5\(chain.symbol)", exit: .usage)
        }
        let entry = try entry(symbol, "\(name) `\(text)`")
        return AssetBalance(
            asset: entry.id,
            amount: try AmountHint.parse(
                text, name, symbol: entry.symbol, decimals: entry.decimals))
    }

    /// - Parameter place: where the symbol was typed, for the error.
    func entry(_ symbol: String, _ place: String) throws -> Entry {
        if let entry = entries.first(where: { $0.symbol == symbol }) { return entry }
        // The program never suggests a token: the nearest may be an imitation.
        let near = nearest(to: symbol, in: entries.map(\.symbol).filter { !$0.contains("-") })
        let list = "`\(NextCommand.text(["asset", "list"]))` shows all"
        throw CommandError(
            "asset.unknown", "\(place): there is no asset `\(symbol)`",
            hint: entries.contains { $0.symbol.hasPrefix(symbol + "-") }
                ? "a token is typed with its number, \(symbol)-NUMBER; \(list)"
                : near.map { "did you mean `\($0)`?" } ?? list,
            exit: .usage)
    }

    func text(_ amount: Amount, of asset: AssetID) -> String {
        guard asset != .native else { return chain.text(amount) }
        guard let entry = entries.first(where: { $0.id == asset }) else {
            return "\(amount) of asset \(asset)"
        }
        return AmountText.print(amount, unit: entry.symbol, decimals: entry.decimals)
    }
}

/// A time as people write it: `now`, `+90d` from now on, or a date in UTC.
enum MomentText {
    static func parse(_ text: String, now: Timestamp, _ name: String) throws -> Timestamp {
        if text == "now" { return now }
        if text.hasPrefix("+") {
            return now.advanced(by: try duration(String(text.dropFirst()), name))
        }
        let full = text.count == 10 ? text + "T00:00:00Z" : text
        guard let time = TimeText.parse(full) else {
            throw CommandError(
                "time.invalid", "\(name) `\(text)` is not a time",
                hint: "write now, +90d, 2027-01-31 or 2027-01-31T12:00:00Z", exit: .usage)
        }
        return time
    }

    static func duration(_ text: String, _ name: String) throws -> UInt64 {
        try DurationHint.parse(text, name)
    }
}
