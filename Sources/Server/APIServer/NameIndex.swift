import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree
import Synchronization

/// Everything of a state that has a name for people: the treasury, elected committees, validators,
/// proposals, assets, parameters.
struct NameIndex: Sendable {
    struct Entry: Sendable {
        let found: FoundJSON
        /// In lower case, as bytes: their beginnings are compared some thousand times a search.
        let words: [[UInt8]]

        init(_ found: FoundJSON, called name: String) {
            self.found = found
            words = NameIndex.words(of: name)
        }
    }

    /// How many of each kind can be found; of proposals the newest.
    static let countMax = 1_000

    /// The first is shown first where several fit equally.
    private let entries: [Entry]

    /// - Parameter titles: of the proposals that are known already.
    init(
        of state: some StateReader, _ chain: ChainDescription,
        archive: ArchiveAccess = ArchiveAccess(),
        titles: inout [ProposalID: String]
    ) {
        let validators = Queries.validators(over: state, limit: NameIndex.countMax).map { record in
            Entry(
                FoundJSON(
                    type: "validator", id: record.operatorAddress.text(prefix: chain.addressPrefix),
                    title: record.moniker), called: record.moniker)
        }
        let assets = Queries.assets(limit: Queries.assetsMax, over: state).map { view in
            let symbol = view.asset.symbol
            let name = view.record?.name ?? symbol
            return Entry(
                FoundJSON(type: "asset", id: view.id.description, title: symbol.uppercased()),
                called: "\(symbol) \(name)")
        }
        let parameters = Queries.parameters(over: state).all.map { id, _ in
            Entry(FoundJSON(type: "parameter", id: id.name, title: id.name), called: id.name)
        }
        let proposals = NameIndex.titles(of: state, archive, known: &titles).sorted {
            $0.key > $1.key
        }.map { id, title in
            Entry(FoundJSON(type: "proposal", id: id.description, title: title), called: title)
        }
        // Anybody can give a self-governed committee any name, so only its address finds it.
        let committees = CommitteeQueries.committees(
            .elected, limit: CommitteeQueries.limitMax, over: state
        )
        .map { Entry(FoundJSON($0, chain), called: $0.committee.name) }
        let address = ModuleID.treasury.address.text(prefix: chain.addressPrefix)
        let treasury = FoundJSON(type: "account", id: address, title: "Treasury")
        // The treasury stands first, because anybody can give its name to something else.
        entries =
            [Entry(treasury, called: "treasury")] + committees + validators + proposals + assets
            + parameters
        WorkMeter.charge(entries.count, .item)
    }

    /// Only a draft's title can change, so all others are added to `known`.
    private static func titles(
        of state: some StateReader, _ archive: ArchiveAccess, known: inout [ProposalID: String]
    ) -> [ProposalID: String] {
        let last = GovernanceQueries.lastProposal(over: state)
        var titles: [ProposalID: String] = [:]
        for distance in 0..<UInt64(countMax) {
            let id = last.lowered(by: distance)
            guard id > ProposalID(0) else { break }
            titles[id] = known[id] ?? archive.title(of: id, over: state)
        }
        known = titles.filter { id, _ in
            known[id] != nil || !State(over: state).contains(.proposalOfStatus(.draft, id))
        }
        return titles
    }

    static func words(of text: String) -> [[UInt8]] {
        text.lowercased().split { !$0.isLetter && !$0.isNumber }.map { Array($0.utf8) }
    }

    /// What begins with these words comes before what only has them somewhere.
    func find(_ text: String, limit: Int) -> [FoundJSON] {
        let words = NameIndex.words(of: text)
        guard !words.isEmpty else { return [] }
        WorkMeter.charge(entries.count, .scannedItem)
        var ranks: [[FoundJSON]] = [[], [], []]
        for entry in entries {
            guard let rank = rank(of: entry.words, for: words), ranks[rank].count < limit else {
                continue
            }
            ranks[rank].append(entry.found)
        }
        return Array(ranks.joined().prefix(limit))
    }

    /// 0 for the same words, 1 for a beginning, 2 if each word begins one of the name; nil if not.
    private func rank(of name: [[UInt8]], for words: [[UInt8]]) -> Int? {
        if name == words { return 0 }
        let isFront =
            name.count >= words.count
            && name.prefix(words.count - 1).elementsEqual(words.dropLast())
            && name[words.count - 1].starts(with: words[words.count - 1])
        if isFront { return 1 }
        return words.allSatisfy { word in name.contains { $0.starts(with: word) } } ? 2 : nil
    }
}

/// The names in the state that was searched last, so that all searches of one block share them.
final class NameIndexCache: Sendable {
    private struct Known {
        var root: Digest?
        var index: NameIndex?
        var titles: [ProposalID: String] = [:]
    }

    private let known = Mutex(Known())

    func of(
        _ state: some StateReader, _ chain: ChainDescription,
        _ archive: ArchiveAccess = ArchiveAccess()
    ) -> NameIndex {
        var known = known.withLock { $0 }
        if let index = known.index, known.root == state.root { return index }
        let index = NameIndex(of: state, chain, archive: archive, titles: &known.titles)
        known.root = state.root
        known.index = index
        self.known.withLock { $0 = known }
        return index
    }
}
