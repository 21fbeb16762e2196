import API
import Chain
import CommandSupport
import Terminal

// Comments and revisions are outside the state, so they are verified against the proposal's hashes.
extension Client {
    /// The latest comments that the node has, oldest first.
    func comments(on proposal: ProposalJSON, limit: Int, _ chain: ChainInfo) async throws
        -> [CommentJSON]
    {
        let items = try await entries(Routes.comments, proposal.id, proposal.comments, limit: limit)
        _ = try verified(items, by: proposal.comments) { try $0.entry(chain.description) }
        return items.reversed()
    }

    /// The revisions that the node has, oldest first.
    func revisions(of proposal: ProposalJSON, _ chain: ChainInfo) async throws -> [RevisionJSON] {
        let items = try await entries(
            Routes.revisions, proposal.id, proposal.revisions, limit: Int(ProposalRevision.countMax)
        )
        return try verified(items, by: proposal.revisions) { try $0.entry(chain.description) }
            .reversed().map { RevisionJSON($0, chain.description) }
    }

    /// Archived ballots have no proofs.
    func ballots(on proposal: ProposalJSON, limit: Int) async throws -> [Answered<BallotJSON>] {
        guard proposal.isReceipt else {
            return try await list(Routes.votes, proposal.id, limit: limit)
        }
        return try await unverifiedList(Routes.votes, proposal.id, limit: limit).marked
    }

    /// Starts at the head that the proposal names, because newer entries may have arrived since.
    private func entries<Item>(
        _ route: Route<Page<Item>>, _ id: ProposalID, _ head: HashChainJSON?, limit: Int
    ) async throws -> [Item] {
        guard let head else { return [] }
        let cursor = String(head.count.value.advanced(clampingBy: 1))
        return try await unverifiedList(route, id, from: cursor, limit: limit).unmarked(
            .checkedLocally
        ).map(\.value)
    }

    private func verified<Item, Entry: HashChainEntry>(
        _ items: [Item], by head: HashChainJSON?, entry: (Item) throws -> Entry
    ) throws -> [Entry] {
        guard let entries = try? items.map(entry), (head?.value ?? .empty).ends(with: entries)
        else {
            throw CommandError(
                "proof.debate", "the node omitted, altered or reordered a part of the debate",
                hint: "do not trust this node; use another one with --node", exit: .refused)
        }
        return entries
    }
}
