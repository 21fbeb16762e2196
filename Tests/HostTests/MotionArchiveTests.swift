import Chain
import Codec
import Consensus
import Cryptography
import StateTree
import Testing

@testable import Host
@testable import Ledger
@testable import LedgerFixtures
@testable import Simulator

@Suite struct MotionArchiveTests {
    private typealias Store = BlockStore<NodeDisk>
    private typealias Peer = (ArchiveRequest) -> ArchivePage?

    private static let crew = Address(
        creator: Community.members[0], lane: 0, sequence: 0, actionIndex: 0)
    private static let count: UInt64 = 70

    /// Each motion opens in one block. In the next, it executes; every third is withdrawn.
    ///
    /// - Parameter spammers: how many other committees first execute a motion each.
    private static func history(_ revision: Revision, spammers: Int = 0) throws -> RecordedHistory {
        var chain = AuditedChain(Community.genesis(revision, Parameters.standard.rehearsal))
        chain.log = []
        let (alice, bob) = (Community.members[0], Community.members[1])
        func send(_ actions: [Action], from sender: Address) throws {
            let block = try chain.append([chain.signed(chain.transaction(actions, from: sender))])
            try #require(block.execution.receipts.first?.status.isOK == true)
        }
        let create = CommitteeAction.create(name: "crew", Roster([alice, bob], threshold: 2))
        let funds = Action.transfer(to: crew, asset: .native, amount: Amount(Community.token))
        try send([.committee(create), funds], from: alice)
        for index in 0..<spammers {
            let spammer = Community.members[2]
            let address = Address(
                creator: spammer, lane: 0, sequence: UInt64(2 * index), actionIndex: 0)
            let refund = Action.transfer(to: spammer, asset: .native, amount: Amount(1))
            let content = MotionContent(
                committee: address, title: "Spam", actions: Array(repeating: refund, count: 10))
            let setup: [Action] = [
                .committee(.create(name: "spam", Roster([spammer], threshold: 1))),
                .transfer(to: address, asset: .native, amount: Amount(Community.token)),
                .committee(.open(content, lifetime: Motion.defaultLifetime)),
            ]
            try send(setup, from: spammer)
            let id = MotionID(UInt64(index + 1))
            try send([.committee(.execute(id, contentHash: content.hash))], from: spammer)
        }
        for id in (1...count).map({ MotionID($0 + UInt64(spammers)) }) {
            let content = MotionContent(
                committee: crew, title: "Invoice",
                actions: [.transfer(to: bob, asset: .native, amount: Amount(id.value))])
            try send([.committee(.open(content, lifetime: Motion.defaultLifetime))], from: alice)
            let passage = [CommitteeAction.approve, CommitteeAction.execute].map {
                Action.committee($0(id, content.hash))
            }
            let isWithdrawn = id.value % 3 == 0
            try send(
                isWithdrawn ? [.committee(.withdraw(id))] : passage, from: isWithdrawn ? alice : bob
            )
        }
        return RecordedHistory(chain)
    }

    private func records(of history: RecordedHistory) -> [ArchivedMotion] {
        history.blocks.flatMap(\.execution.endedMotions)
    }

    private func records(in store: Store) -> [ArchivedMotion] {
        (1...Self.count).compactMap { MotionArchive(store).motion(MotionID($0), withContent: true) }
    }

    /// - Returns: whether a page was rejected.
    @discardableResult
    private func sync(
        _ store: Store, budget: UInt64 = .max, peers: [Peer] = [], keepsAll: Bool = false
    ) throws -> Bool {
        let state = try #require(store.tables.state())
        var sync = ArchiveSync(GovernanceArchive(store), budget: budget, keepsAllMotions: keepsAll)
        let keys = Community.keys.prefix(peers.count)
        for key in keys { sync.connect(key, at: .zero) }
        var (now, wasRejected) = (Instant.zero, false)
        for _ in 0..<60 {
            now = now.advanced(byMilliseconds: 600_000)
            guard
                let (request, key) = sync.tick(
                    at: now, over: state, isTrusted: { $0 == keys.first }),
                let page = keys.firstIndex(of: key).flatMap({ peers[$0](request) })
            else { continue }
            if !sync.receive(page, from: key, at: now) { wasRejected = true }
        }
        return wasRejected
    }

    private func forger(_ source: Store, _ edit: @escaping (inout ArchivedMotion) -> Void) -> Peer {
        { request in
            var page = GovernanceArchive(source).page(for: request)
            page.items = page.items.compactMap { try? ArchivedMotion(decoding: $0) }.map {
                var record = $0
                edit(&record)
                return record.encoded()
            }
            return page
        }
    }

    private func addApprover(to record: inout ArchivedMotion) {
        var motion = record.motion
        motion.votes.append(
            Motion.Vote(member: Community.members[5], approves: true, rightsVersion: 0))
        record = ArchivedMotion(motion, encodedContent: record.encodedContent)
    }

    @Test(arguments: [Revision.four, .newest])
    func `a node keeps every motion, by committee and by transaction`(revision: Revision) throws {
        let history = try Self.history(revision)
        let store = try history.node()
        let archive = MotionArchive(store)
        #expect(records(in: store) == records(of: history))
        #expect(records(in: store).count == Self.count)
        #expect(
            archive.motions(of: Self.crew, before: MotionID(4), limit: 2).map(\.value) == [3, 2])
        let executed = [2, 6].map {
            archive.motions(executedBy: history.blocks[$0].execution.receipts[0].transactionID)
        }
        #expect(executed == [[MotionID(1)], []])
        let copy = BlockStore(NodeDisk(isServed: true))
        GovernanceArchive(store).copy(to: GovernanceArchive(copy))
        #expect(records(in: copy) == records(of: history))
    }

    @Test func `a state-synced node fetches the motions, and rejects forged votes and actions`()
        throws
    {
        let history = try Self.history(.newest)
        let source = try history.node()
        let forgers = [
            forger(source, addApprover), forger(source) { $0.encodedContent?[40] ^= 1 },
        ]
        for forger in forgers {
            let store = try history.node(from: history.blocks.count)
            #expect(try sync(store, peers: [forger, { _ in nil }, GovernanceArchive(source).page]))
            #expect(records(in: store).map(\.motion) == records(of: history).map(\.motion))
            #expect(records(in: store).allSatisfy { $0.content(of: $0.motion) != nil })
            let view = CommitteeQueries.motion(
                restoredFrom: records(in: store)[0], needsHash: true,
                over: try #require(store.tables.state()))
            #expect(view?.isUnverified == false)
        }
    }

    @Test func `a peer's motion from version 4 is marked, and never served as proven`() throws {
        let history = try Self.history(.four)
        let store = try history.node(from: history.blocks.count)
        #expect(try !sync(store, peers: [forger(history.node(), addApprover)]))
        let (all, state) = (records(in: store), try #require(store.tables.state()))
        let views = [false, true].map {
            CommitteeQueries.motion(restoredFrom: all[0], needsHash: $0, over: state)
        }
        #expect(views.map { $0?.isUnverified } == [true, nil])
        // The state still has the newest, so only its actions come from the peer.
        #expect(all.last == records(of: history).last)
    }

    @Test func `an unobtainable motion does not keep a node from fetching later ones`() throws {
        let history = try Self.history(.newest)
        let (source, store) = try (history.node(), history.node(from: history.blocks.count))
        for id in [1, 2] as [UInt64] { MotionArchive(source).removeContent(of: MotionID(id)) }
        var requests = 0
        // The first round gets nothing of the last motions.
        let peer: Peer = { request in
            requests += 1
            var page = GovernanceArchive(source).page(for: request)
            if requests < 8 {
                page.items.removeAll {
                    ((try? ArchivedMotion(decoding: $0))?.motion.id.value ?? 0) > 68
                }
            }
            return page
        }
        try sync(store, peers: [peer])
        #expect(
            records(in: store).filter { $0.encodedContent == nil }.map(\.motion.id.value) == [1, 2])
    }

    @Test func `a motion that a restart undid is neither served nor kept`() throws {
        let history = try Self.history(.newest)
        let (source, store) = try (history.node(), history.node())
        var stale = records(in: store)[0]
        addApprover(to: &stale)
        store.tables.write(MotionArchive(store).rows(of: stale))
        try sync(store, peers: [GovernanceArchive(source).page])
        #expect(records(in: store).map(\.motion) == records(of: history).map(\.motion))
        let earlier = AuditedChain(Community.genesis(.newest, Parameters.standard.rehearsal)).state
        #expect(
            CommitteeQueries.motion(restoredFrom: stale, needsHash: false, over: earlier) == nil)
    }

    @Test func `a pruned node restores the motions of its retained blocks`() throws {
        let history = try Self.history(.four)
        // Motion 10 opened in block 20, and ends in the first retained block.
        let store = try history.node(from: 20)
        let rows = store.tables.rows(.index, prefix: MotionArchive<NodeDisk>.prefix, limit: .max)
        store.tables.write(rows.map { .delete(.index, $0.key) })
        let state = try #require(store.tables.state())
        var backfill = try #require(MotionBackfill(store, over: state))
        while backfill.step() {}
        #expect(records(in: store) == Array(records(of: history)[10...]))
        let execution = history.blocks[22].execution.receipts[0].transactionID
        #expect(MotionArchive(store).motions(executedBy: execution) == [MotionID(11)])
        #expect(MotionBackfill(store, over: state) == nil)
    }

    @Test func `actions beyond the budget are dropped and fetched again, but votes stay`() throws {
        let history = try Self.history(.newest)
        let (source, store) = try (history.node(), history.node())
        let size = UInt64(records(in: store)[0].motion.contentBytes)
        try sync(store, budget: 0, keepsAll: true)
        #expect(records(in: store) == records(of: history))
        try sync(store, budget: 4 * 10 * size, peers: [GovernanceArchive(source).page])
        #expect(records(in: store).map(\.motion) == records(of: history).map(\.motion))
        let withdrawn = records(in: store).filter { $0.motion.end?.status == .withdrawn }
        #expect(withdrawn.count == 23 && withdrawn.count { $0.encodedContent != nil } == 10)
        try sync(store, peers: [GovernanceArchive(source).page])
        #expect(records(in: store) == records(of: history))
    }

    @Test func `spam from new committees does not displace a committee's payments`() throws {
        let history = try Self.history(.newest, spammers: 8)
        let payments = records(of: history).filter {
            $0.motion.committee == Self.crew && $0.motion.end?.status == .executed
        }
        // The spam alone exceeds the budget, and comes first.
        let store = try history.node()
        try sync(store, budget: 4 * UInt64(records(of: history)[0].motion.contentBytes))
        let kept = payments.map { MotionArchive(store).motion($0.motion.id, withContent: true) }
        #expect(payments.count == 46 && kept == payments)
    }
}
