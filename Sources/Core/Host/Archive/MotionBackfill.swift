import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Archives the motions in the retained blocks that an older release committed. It reads events
/// instead of replaying, so it also works on a pruned node. An interrupted scan starts again.
public struct MotionBackfill<Disk: Tables> {
    private static var blocksPerStep: Int { 256 }

    private let blocks: BlockStore<Disk>
    private let archive: MotionArchive<Disk>
    private let state: any StateReader
    private let last: Height
    private var next: Height
    /// The motions that are open at `next`. Their deposits bound this.
    private var open: [MotionID: (motion: Motion, content: MotionContent)] = [:]

    /// Nil if the archive has every ended motion, or the blocks were scanned before.
    public init?(_ blocks: BlockStore<Disk>, over state: some CommittedState) {
        let archive = MotionArchive(blocks)
        let scanned: Height? = blocks.tables.decoded(.meta, MetaKey.motionsThrough.bytes)
        let first = max(blocks.lowest, (scanned ?? .genesis).advanced(by: 1))
        let ids = (0..<CommitteeQueries.lastMotion(over: state).value).lazy.map { MotionID($0 + 1) }
        // Only version 4 has motions that the node did not archive when it committed them.
        let isMissing = ids.contains {
            CommitteeQueries.recordHash(of: $0, over: state) == nil
                && CommitteeQueries.content(of: $0, over: state) == nil
                && archive.motion($0, withContent: true)
                    .map { $0.isFetched || $0.encodedContent == nil } ?? true
        }
        guard isMissing, first <= state.height else { return nil }
        (self.blocks, self.archive, self.state) = (blocks, archive, state)
        (next, last) = (first, state.height)
    }

    /// - Returns: false at the end.
    public mutating func step() -> Bool {
        for _ in 0..<Self.blocksPerStep where next <= last {
            scan(next)
            next = next.advanced(by: 1)
        }
        guard next > last else { return true }
        blocks.tables.write([.put(.meta, MetaKey.motionsThrough.bytes, last.encoded())])
        return false
    }

    private mutating func scan(_ height: Height) {
        guard let bytes = blocks.receipts(at: height) else { return }
        var reader = ByteReader(bytes.span.bytes)
        guard let all: [Receipt] = try? reader.readList(limit: bytes.count),
            all.contains(where: { $0.events.contains(where: \.concernsCommittee) }),
            let block = blocks.hash(at: height).flatMap(blocks.block),
            let (receipts, blockEvents) = blocks.outcome(of: block)
        else { return }
        // Motions expire before the block's transactions.
        var writes = follow(blockEvents, of: [], in: block.header)
        for (signed, receipt) in zip(block.body.transactions, receipts) {
            writes += follow(receipt.events, of: signed.transaction.actions, in: block.header)
            writes += archive.executionRows(of: receipt)
        }
        if !writes.isEmpty { blocks.tables.write(writes) }
    }

    private mutating func follow(_ events: [Event], of actions: [Action], in header: Header)
        -> [RowWrite]
    {
        var (writes, deposit) = ([RowWrite](), Amount.zero)
        for event in events {
            if case .committee(.motionOpened(let id, _, let author, let hash, let expiry, _)) =
                event
            {
                for case .committee(.open(let content, _)) in actions where content.hash == hash {
                    let motion = Motion(
                        content, id: id, author: author, openedHeight: header.height,
                        expiry: expiry, deposit: deposit)
                    open[id] = (motion, content)
                }
                vote(on: id, by: author, approves: true)
            } else if case .committee(.motionVoted(let id, _, let member, let approves)) = event {
                vote(on: id, by: member, approves: approves)
            } else if case .committee(.motionEnded(let id, _, let status)) = event {
                writes += end(id, Motion.End(status, height: header.height, time: header.timestamp))
            }
            // A motion's deposit is the transfer just before its opening.
            deposit = .zero
            if case .transferred(_, ModuleAccounts.deposits, _, let amount) = event {
                deposit = amount
            }
        }
        return writes
    }

    private mutating func vote(on id: MotionID, by member: Address, approves: Bool) {
        open[id]?.motion.votes.removeAll { $0.member == member }
        open[id]?.motion.votes.append(
            Motion.Vote(member: member, approves: approves, rightsVersion: 0))
    }

    private mutating func end(_ id: MotionID, _ end: Motion.End) -> [RowWrite] {
        guard case (var motion, let content)? = open.removeValue(forKey: id),
            CommitteeQueries.recordHash(of: id, over: state) == nil
        else { return [] }
        motion.end = end
        // Events do not show which votes a key change voided, so prefer an exact record.
        let own = archive.motion(id, withContent: false).flatMap { $0.isFetched ? nil : $0.motion }
        motion = own ?? State(over: state).read(.committees(.motion(id))) ?? motion
        return archive.rows(of: ArchivedMotion(motion, encodedContent: content.encoded()))
    }
}

extension Event {
    fileprivate var concernsCommittee: Bool {
        if case .committee = self { true } else { false }
    }
}
