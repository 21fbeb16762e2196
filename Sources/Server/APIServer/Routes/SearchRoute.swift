import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import StateQueries

/// Searches by name, number, hash or address.
struct SearchRoute: RouteGroup {
    let sources: RouteSources
    private let names = NameIndexCache()

    /// What one search finds at most.
    private static let foundMax = 20

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.search) { request, _ in
            let given = request.query.text("q") ?? ""
            let text = given.trimmingPrefix { $0.isWhitespace }
            // JSON Schema counts Unicode scalars, and its readers agree on ASCII's spaces alone.
            guard !given.utf8.allSatisfy(" \t\r\n".utf8.contains),
                given.unicodeScalars.count <= RequestLimits.queryMax
            else {
                throw Problem.badParameter(
                    "q", "q must have 1 to \(RequestLimits.queryMax) characters.")
            }
            guard !text.isEmpty else { return SearchJSON([]) }
            let state = await node.state()
            let named = names.of(state, node.chain, node.archive).find(
                String(text), limit: Self.foundMax)
            let exact = await identified(String(text))
            let found = exact + named.filter { !exact.contains($0) }
            return SearchJSON(Array(found.prefix(Self.foundMax)))
        }
    }

    /// What a text is the exact name of: numbers, hashes, addresses.
    private func identified(_ text: String) async -> [FoundJSON] {
        let text = String(text.prefix { !$0.isWhitespace })
        if let number = UInt64(decimal: text) { return await numbered(number) }
        if let digest = Digest(hex: text.lowercased()) { return await hashed(digest) }
        guard let account = try? Address(text: text, prefix: node.chain.addressPrefix) else {
            return []
        }
        let id = account.text(prefix: node.chain.addressPrefix)
        let state = await node.state()
        var found: [FoundJSON] = []
        if let record = Queries.validator(operator: account, over: state) {
            found.append(FoundJSON(type: "validator", id: id, title: record.moniker))
        }
        if Queries.contract(account, over: state) != nil {
            found.append(FoundJSON(type: "contract", id: id, title: "Contract"))
        }
        if let view = CommitteeQueries.committee(account, over: state) {
            found.append(FoundJSON(view, node.chain))
        }
        return found + [FoundJSON(type: "account", id: id, title: "Account")]
    }

    private func numbered(_ number: UInt64) async -> [FoundJSON] {
        let state = await node.state()
        let id = String(number)
        var found: [FoundJSON] = []
        if await node.blockHead(Height(number)) != nil {
            found.append(FoundJSON(type: "block", id: id, title: "Block \(id)"))
        }
        if number > 0, ProposalID(number) <= GovernanceQueries.lastProposal(over: state) {
            let title = node.archive.title(of: ProposalID(number), over: state)
            found.append(FoundJSON(type: "proposal", id: id, title: title ?? "Proposal \(id)"))
        }
        if State(over: state).contains(.committees(.motion(MotionID(number)))) {
            found.append(FoundJSON(type: "motion", id: id, title: "Motion \(id)"))
        }
        if Epoch(number) <= Queries.epoch(over: state) {
            found.append(FoundJSON(type: "epoch", id: id, title: "Epoch \(id)"))
        }
        if let asset = Queries.asset(AssetID(number), over: state) {
            found.append(FoundJSON(type: "asset", id: id, title: asset.symbol.uppercased()))
        }
        return found
    }

    private func hashed(_ digest: Digest) async -> [FoundJSON] {
        if let place = await node.transactionPlace(digest) {
            let title = "Transaction in block \(place.height)"
            return [FoundJSON(type: "transaction", id: digest.hex, title: title)]
        }
        if await node.pending(digest) != nil {
            return [FoundJSON(type: "transaction", id: digest.hex, title: "Transaction, pending")]
        }
        if let height = await node.heightOfBlock(digest) {
            return [FoundJSON(type: "block", id: digest.hex, title: "Block \(height)")]
        }
        let state = await node.state()
        if Queries.image(digest, over: state) != nil {
            return [FoundJSON(type: "code", id: digest.hex, title: "Contract code")]
        }
        let key = PublicKey(digest.bytes)
        guard let record = Queries.validator(key: key, over: state) else { return [] }
        let id = record.operatorAddress.text(prefix: node.chain.addressPrefix)
        return [FoundJSON(type: "validator", id: id, title: record.moniker)]
    }
}

extension FoundJSON {
    init(_ view: CommitteeView, _ chain: ChainDescription) {
        self.init(
            type: "committee", id: chain.text(view.address).text,
            title: view.committee.name + (view.committee.isElected ? "" : " (self-declared)"))
    }
}
