import API
import Chain
import Codec
import Consensus
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Host
@testable import Ledger
@testable import LedgerFixtures
@testable import Simulator

@Suite struct GovernanceArchiveTests {
    private typealias Archive = GovernanceArchive<NodeDisk>
    private typealias Peer = (ArchiveRequest) -> ArchivePage?

    private let history: RecordedHistory
    private let state: MemoryState

    init() throws {
        history = try RecordedHistory.newest.get()
        state = history.state(at: history.blocks.count)
    }

    private func full() throws -> Archive {
        let archive = Archive(try history.node())
        sync(archive)
        return archive
    }

    private func empty() -> Archive { Archive(BlockStore(NodeDisk(isServed: true))) }

    /// - Parameter peers: the first is trusted, and therefore asked first.
    /// - Returns: the parts of which a page was rejected.
    @discardableResult
    private func sync(_ archive: Archive, budget: UInt64 = .max, peers: [Peer] = []) -> Set<
        ArchivePart
    > {
        var sync = ArchiveSync(archive, budget: budget)
        let keys = Community.keys.prefix(peers.count)
        for key in keys { sync.connect(key, at: .zero) }
        var (now, rejected) = (Instant.zero, Set<ArchivePart>())
        for _ in 0..<8 * GovernanceQueries.lastProposal(over: state).value {
            // Long enough for every timeout and rest, so that a bad peer gets every chance.
            now = now.advanced(byMilliseconds: 600_000)
            guard
                let (request, key) = sync.tick(
                    at: now, over: state, isTrusted: { $0 == keys.first }),
                let page = keys.firstIndex(of: key).flatMap({ peers[$0](request) })
            else { continue }
            if !sync.receive(page, from: key, at: now) { rejected.insert(request.part) }
        }
        return rejected
    }

    private func expectComplete(_ archive: Archive, isFetched: Bool) throws {
        for (id, (view, ballots)) in history.proposals {
            let receipt = try #require(GovernanceQueries.proposal(id, over: state))
            let restored = try #require(archive.proposal(id)?.restoring(receipt), "\(id)")
            #expect(restored.content == view.content && restored.documents == view.documents)
            #expect(
                restored.proposal.vote == view.proposal.vote
                    && restored.proposal.steps == view.proposal.steps)
            #expect(restored.dryRun == view.dryRun && restored.optionDryRuns == view.optionDryRuns)
            #expect(archive.ballots(of: id, after: nil, limit: 100) == ballots)
            let marked: [ArchivePart] = [.timeline, .effects] + (ballots.isEmpty ? [] : [.ballots])
            #expect(restored.archive == ArchiveStatus(unverified: isFetched ? marked : []))
        }
        for case .community(let event) in history.blocks.flatMap({
            $0.execution.receipts.flatMap(\.events)
        }) {
            if case .commented(let comment) = event {
                #expect(
                    archive.comment(comment.header.number, on: comment.header.proposal) == comment)
            } else if case .revised(let revision) = event {
                #expect(archive.revision(revision.number, of: revision.content.id) == revision)
            }
        }
    }

    @Test(.slow) func `a proposal reads the same after the state has dropped it`() throws {
        let all = history.proposals.values
        #expect(all.contains { $0.view.proposal.vote?.ranked != nil && !$0.ballots.isEmpty })
        #expect(all.contains { !$0.view.documents.isEmpty })
        #expect(all.contains { $0.view.proposal.comments.count > 0 })
        let (archive, copy) = (try full(), empty())
        try expectComplete(archive, isFetched: false)
        archive.copy(to: copy)
        try expectComplete(copy, isFetched: false)
        #expect(Set(copy.documents().map(\.document)) == Set(all.flatMap(\.view.documents)))
    }

    @Test func `a new node fetches the archive past silent and empty peers`() throws {
        let (source, archive) = (try full(), empty())
        #expect(sync(archive, peers: [{ _ in nil }, empty().page, source.page]) == [])
        try expectComplete(archive, isFetched: true)
    }

    @Test func `forged text, comments, revisions and ballots are rejected`() throws {
        let (source, archive) = (try full(), empty())
        func forge(_ request: ArchiveRequest) -> ArchivePage {
            var page = source.page(for: request)
            guard let item = page.items.last else { return page }
            // The proposer, the last letter, the time, and the power for Veto.
            let offsets: [ArchivePart: Int] = [
                .text: 20, .comments: item.count - 1, .revisions: 48, .ballots: 80,
            ]
            page.items[page.items.count - 1][offsets[request.part] ?? 0] ^= 1
            return page
        }
        #expect(
            sync(archive, peers: [forge, source.page]) == [.text, .comments, .revisions, .ballots])
        try expectComplete(archive, isFetched: true)
    }

    @Test(arguments: [0, 77] as [UInt64])
    func `a forged ballot count does not outlast a trusted peer`(count: UInt64) throws {
        let (source, archive) = (try full(), empty())
        func forge(_ request: ArchiveRequest) -> ArchivePage {
            guard request.part == .text, let view = history.proposals[request.proposal]?.view,
                view.tally != .zero
            else { return ArchivePage(request: request) }
            var proposal = view.proposal
            proposal.vote?.ballots = count
            let record = ArchivedProposal(
                ProposalView(
                    proposal: proposal, content: view.content, ownDeposit: .zero, row: view.row,
                    dryRun: nil, documents: view.documents))
            return ArchivePage(request: request, items: [record?.encoded() ?? []])
        }
        #expect(sync(archive, peers: [empty().page, forge]) == (count == 0 ? [.text] : []))
        sync(archive, peers: [source.page])
        try expectComplete(archive, isFetched: true)
    }

    @Test func `ever new silent peers cannot stall the sync`() {
        var sync = ArchiveSync(empty(), budget: .max)
        var requested: Set<ProposalID> = []
        for round in 0..<100 {
            let now = Instant.zero.advanced(byMilliseconds: UInt64(round) * 10_000)
            sync.connect(Community.signingKey(round).publicKey, at: now)
            if let sent = sync.tick(at: now, over: state, isTrusted: { _ in false }) {
                requested.insert(sent.request.proposal)
            }
        }
        #expect(requested.count > 3)
    }

    @Test func `a partial list of ballots is reported as missing and not served`() throws {
        let (source, archive) = (try full(), empty())
        func omit(_ request: ArchiveRequest) -> ArchivePage {
            let items = source.page(for: request).items
            return ArchivePage(
                request: request, items: items.dropLast(request.part == .ballots ? 1 : 0))
        }
        sync(archive, peers: [omit])
        for (id, proposal) in history.proposals where !proposal.ballots.isEmpty {
            #expect(archive.proposal(id)?.status.missing == [.ballots])
            #expect(archive.ballots(of: id, after: nil, limit: 100) == [])
        }
    }

    @Test func `eviction starts with failed proposals, spares all text, and can be undone`() throws
    {
        let (source, archive) = (try full(), try full())
        let ids = (1...GovernanceQueries.lastProposal(over: state).value).map { ProposalID($0) }
        let before = ids.compactMap(archive.inventory)
        let expendable = before.filter { !$0.isExecuted }.reduce(0) {
            $0 + $1[.documents].bytes + $1[.comments].bytes
        }
        try #require(expendable > 0)
        sync(archive, budget: before.reduce(0) { $0 + $1.bytes } - expendable, peers: [source.page])
        for inventory in ids.compactMap(archive.inventory) {
            let expected = [ArchivePart.documents, .comments].filter {
                !inventory.isExecuted && inventory[$0].bytes > 0
            }
            #expect(ArchiveInventory.parts.filter { inventory[$0].isEvicted } == expected)
            #expect(inventory.isExecuted || archive.comment(1, on: inventory.id) == nil)
        }

        sync(archive, budget: 0, peers: [source.page])
        #expect(archive.documents().allSatisfy { !$0.isKept })
        for (id, (view, ballots)) in history.proposals {
            #expect(archive.proposal(id)?.content == view.content)
            #expect(archive.proposal(id)?.status.missing.contains(.ballots) == !ballots.isEmpty)
            #expect(archive.ballots(of: id, after: nil, limit: 1) == [])
        }

        sync(archive, peers: [source.page])
        for (id, (_, ballots)) in history.proposals {
            #expect(archive.proposal(id)?.status.missing == [])
            #expect(archive.ballots(of: id, after: nil, limit: 100) == ballots)
        }
    }

    @Test func `a peer's ballots never evict the node's own records`() throws {
        let archive = try full()
        var all = history.proposals.keys.sorted().compactMap { archive.inventory(of: $0) }
        let budget = all.reduce(0) { $0 + $1.bytes }
        let padded = try #require(all.lastIndex { $0.isExecuted })
        all[padded].hasFetchedBallots = true
        all[padded][.ballots].bytes += 12_000_000
        let changed = ArchiveInventory.fit(all, into: budget)
        #expect(changed.map(\.id) == [all[padded].id])
        #expect(changed.map(\.missing) == [[.ballots]])

        // The purge must not make them count as the node's own.
        changed.forEach(archive.save)
        sync(archive, budget: 6_000_000)
        sync(archive, budget: 6_000_000)
        #expect(all.flatMap { archive.inventory(of: $0.id)?.missing ?? [] } == [.ballots])
    }

    @Test(.slow) func `no record that matches a receipt changes its text or crashes the API`()
        throws
    {
        let (archive, dice) = (Archive(try history.node()), Dice(seed: 2))
        let (chain, dates) = (
            ChainDescription(history.genesis), DeadlineDates(toldIn: .zero, over: state)
        )
        var accepted = 0
        for (id, (view, _)) in history.proposals.sorted(by: { $0.key < $1.key }) {
            let receipt = try #require(GovernanceQueries.proposal(id, over: state))
            let original = try #require(archive.proposal(id)).encoded()
            for _ in 0..<300 {
                var bytes = original
                let value: UInt8 = dice.pick([0, 1, 9, .max])
                for index in bytes.indices.dropFirst(dice.below(bytes.count)).prefix(
                    dice.pick([1, 8]))
                { bytes[index] = value }
                guard let restored = try? ArchivedProposal(decoding: bytes).restoring(receipt)
                else { continue }
                let shown = ProposalJSON(restored, chain, dates, hasBody: true)
                try #require(
                    restored.content == view.content && shown.status == view.proposal.status)
                try #require(ProposalTallyJSON(restored, dates).tally.yes.value == view.tally.yes)
                try #require(TimelineJSON(restored, chain, dates).isFinal)
                accepted += 1
            }
        }
        #expect(accepted > 1_000)
    }
}
