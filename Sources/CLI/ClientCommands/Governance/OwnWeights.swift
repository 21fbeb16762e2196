import API
import Chain
import CommandSupport
import KeyTool
import Terminal

/// The voting power of the user's accounts in one vote, and how they used it.
struct OwnWeights {
    /// Limits the requests for a large group.
    private static let accountsMax = 16

    private let proposal: ProposalJSON
    private var names: NameBook
    private var weights: [(name: String, weight: WeightJSON)] = []
    /// The key to suggest for a vote, preferring those that have not voted: the proposer or else
    /// the strongest, or the validators if only they are left. Nil if that is unknown.
    private(set) var voters: [String]?
    /// Whether no key with voting power is left to vote.
    private(set) var hasVoted = false

    /// - Parameter accounts: from `selectedAccounts`, because the node sees each of them.
    init(
        _ proposal: ProposalJSON, _ accounts: [String], _ client: Client, _ chain: ChainInfo,
        home: String?
    ) async throws {
        (self.proposal, names) = (proposal, NameBook(chain, home: home))
        // Without its ballots everybody would seem not to have voted.
        guard !proposal.isReceipt else { return }
        let keystore = try Keystore.open(home: home)
        let all = (try? keystore.accountNames()) ?? []
        for name in accounts.prefix(OwnWeights.accountsMax) {
            let address = chain.text(try chain.address(name, home: home))
            let weight = try await client.get(Routes.weight, proposal.id, address).value
            let others = ["representative", "candidate"].flatMap(JSON(sent: weight).values(named:))
            names = await names.adding(in: others.compactMap(\.text), client, chain)
            weights.append((name, weight))
        }
        let able = weights.filter { $0.weight.power > .zero }
        let pending = able.filter { $0.weight.ballot == nil }
        hasVoted = pending.isEmpty && weights.contains { $0.weight.ballot != nil }
        // A key that was not queried may still have voting power.
        guard accounts.allSatisfy(all.contains), !able.isEmpty || accounts.count == all.count else {
            if able.isEmpty, !weights.isEmpty { voters = ["NAME"] }
            return
        }
        let candidates = pending.isEmpty ? able : pending
        let group = "@validators"
        let groups = candidates.count > 1 ? try await KeyGroups(client, chain) : .unknown
        let isGroup =
            candidates.count > 1
            && (try? groups.names(of: group, in: keystore)) == candidates.map(\.name)
        let strongest = candidates.max { $0.weight.power < $1.weight.power }
        let author = proposal.status == .voting ? names.signer(of: proposal.proposer.text) : nil
        let proposer = candidates.first { $0.name == author }
        voters = isGroup ? [group] : (proposer ?? strongest).map { [$0.name] } ?? []
    }

    /// - Parameter isDetailed: a section per account, instead of a line per answer.
    func lines(_ view: ProposalView, isDetailed: Bool) -> [Line] {
        let text = RepresentationText(chain: view.chain, names: names)
        guard !isDetailed else {
            let lines = weights.flatMap {
                text.lines($0.weight, as: $0.name, labels: proposal.ballotLabels)
            }
            guard proposal.totalPower == nil, !lines.isEmpty else { return lines }
            return lines + [
                .more("stake that is still warming up when voting opens will not count")
            ]
        }
        var groups: [(fact: String, names: [String])] = []
        for (name, weight) in weights {
            for fact in facts(about: weight, text) {
                let index = groups.firstIndex { $0.fact == fact } ?? groups.count
                if index == groups.count { groups.append((fact, [])) }
                groups[index].names.append(name)
            }
        }
        return groups.enumerated().map { index, group in
            .field(
                index == 0 ? "your keys" : "",
                "\(group.fact): " + group.names.joined(separator: ", "))
        }
    }

    private func facts(about weight: WeightJSON, _ text: RepresentationText) -> [String] {
        let ballot = weight.ballot.map { ["voted \(text.answer($0, proposal.ballotLabels))"] }
        guard proposal.status == .voting else { return ballot ?? [] }
        let unused = weight.power > .zero ? ["not voted"] : []
        return (ballot ?? unused + text.represented(weight, labels: proposal.ballotLabels))
            + text.exclusions(weight)
    }
}
