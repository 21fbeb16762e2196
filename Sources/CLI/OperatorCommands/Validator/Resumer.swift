import API
import Chain
import CommandSupport
import Cryptography
import Host
import Storage
import Terminal

/// Asks another node where stopped keys with an incomplete signing record can safely vote again
/// (<doc:VoteDurability#Resuming-from-a-backup>).
struct Resumer {
    /// Others may be a little further than the node that is asked, and the key one view more.
    private static let marginViews: UInt64 = 8

    /// A slow validator's vote for the first of them is recorded by the last.
    private static let blocksMin = 4
    /// An idle chain makes a block each minute at least.
    private static let patienceSeconds = 90

    let client: Client
    /// Oldest first.
    let keys: [PublicKey]
    let networkKey: PublicKey
    let isOnChain: (StatusJSON) -> Bool
    var isQuiet = false
    /// How to register a new key, if the keys here have been rotated out.
    var ifRetired = "run `validator rotate-key` after the start"

    func find(isConfirmed: Bool) async throws -> ResumePoint {
        let stoppedBy = Timestamp.now
        let first = try await client.unverified(Routes.status).marked.value
        try check(first)
        let key = try votingKey(of: try await validator())
        let known = max(first.height, first.networkHeight ?? .genesis)
        let mark = try await mark(stoppedBy: stoppedBy, at: known)
        let question = "Are you sure that no other host uses, or will use, this validator's keys?"
        guard isConfirmed || Console.confirm(question) else {
            throw CommandError("confirm.declined", "nothing was changed", exit: .refused)
        }
        return ResumePoint(key: key, mark: mark, origin: .node(genesisHash: first.genesisHash))
    }

    private func validator() async throws -> ValidatorJSON? {
        for key in keys.reversed() {
            if let validator = try await client.validator(withKey: key) { return validator }
        }
        return nil
    }

    /// The key that votes first; nil if all are retired.
    private func votingKey(of validator: ValidatorJSON?) throws -> PublicKey? {
        guard let validator else { return keys.first }
        let needed = [
            validator.seat?.publicKey, validator.nextSeat?.publicKey, validator.publicKey,
        ]
        let key = needed.compactMap(\.self).first(where: keys.contains)
        guard !keys.contains(validator.publicKey) else { return key }
        Console.note(
            "warning: the validator was rotated to the key \(validator.publicKey), which is not "
                + "here; restore it from a newer backup, or \(ifRetired)")
        return key
    }

    private func mark(stoppedBy: Timestamp, at height: Height) async throws -> ResumeMark {
        var last: StatusJSON?
        var verdict = ResumeCheck.Verdict.waiting
        for second in 0..<Self.patienceSeconds {
            let before = verdict
            // Each epoch deals the seats anew, so an old index may be another validator's.
            let seat = try await validator()?.seat
            let check = ResumeCheck(
                stoppedBy: stoppedBy, height: height, seat: seat?.index,
                isAlone: seat.map { $0.power == $0.totalPower } ?? false)
            let status = try await client.unverified(Routes.status).marked.value
            try self.check(status)
            verdict = check.judge(status)
            if !isQuiet, verdict != before || second == 3 && verdict == .waiting {
                Self.note(verdict)
            }
            let blocks =
                verdict == .moving
                ? try await newBlocks(check, status, in: seat?.epoch) : []
            if check.isInUse(in: blocks) { throw Self.keyInUse }
            let expectsMore =
                seat != nil && blocks.count < Self.blocksMin && status.standstill == nil
                && second < Self.patienceSeconds - 5
            // The numbers of two epochs can stand in one answer as an epoch begins.
            if [.moving, .standing].contains(verdict), !expectsMore, let last,
                last.epoch == status.epoch,
                last.view <= status.view
            {
                if check.isAlone { try await requireLastBlock(status) }
                if seat != nil { warnOfBlindSpots(blocks) }
                return mark(at: status, verdict, check)
            }
            last = status
            try await Task.sleep(for: .seconds(1))
        }
        try refuse(verdict, hasRisen: last.map { $0.height > height } ?? false)
    }

    /// The latest blocks of an epoch that were made after the key's node had stopped.
    private func newBlocks(_ check: ResumeCheck, _ status: StatusJSON, in epoch: Epoch?)
        async throws -> [BlockJSON]
    {
        var blocks: [BlockJSON] = []
        let heights = stride(from: status.height.value, to: check.height.value, by: -1)
        for height in heights.prefix(2 * Self.blocksMin) {
            let block = try await client.unverified(Routes.block, "\(height)").marked.value
            guard block.epoch == epoch, check.isNew(Height(height), block.timeMs) else { break }
            blocks.append(block)
        }
        return blocks
    }

    /// A follower learns of a finalization before it fetches the block. If the only validator lost
    /// its disk in between, nobody can build on that block.
    private func requireLastBlock(_ status: StatusJSON) async throws {
        guard status.height > .genesis else { return }
        let head = try await client.unverified(Routes.block, "\(status.height)").marked.value
        guard status.finalizedView > (head.epoch == status.epoch ? head.view : .zero) else {
            return
        }
        throw CommandError(
            "validator.node_behind",
            "that node lacks the finalized block after block \(status.height)",
            hint: "pass a follower that has it. If none does, restart the chain from a snapshot: "
                + "see `althing genesis continue --help`", exit: .refused)
    }

    private func warnOfBlindSpots(_ blocks: [BlockJSON]) {
        let consequence = "so another host with this key may have gone unnoticed"
        if blocks.count < Self.blocksMin {
            Console.note(
                "warning: saw \(blocks.count) of \(Self.blocksMin) new blocks, \(consequence)")
        } else if blocks.contains(where: { $0.participation == nil }) {
            Console.note("warning: that node's release does not list late votes, \(consequence)")
        }
    }

    private func mark(at status: StatusJSON, _ verdict: ResumeCheck.Verdict, _ check: ResumeCheck)
        -> ResumeMark
    {
        guard check.isAlone else {
            if verdict == .standing, check.seat != nil {
                Console.note(
                    "warning: the chain is stalled, so the key must vote in a view in which it "
                        + "may have voted. If only a dishonest validator received that vote, you "
                        + "can be slashed. If the others can end the stall without you, wait")
            }
            // The key may have reached the view after a new block, but no later one.
            return ResumeMark(
                epoch: status.epoch, first: status.view.advanced(by: verdict == .moving ? 1 : 0),
                last: status.view.advanced(by: Self.marginViews))
        }
        // No margin bounds a sole validator. The follower's last block is the end of the chain, and
        // the validator cannot reach a view that it may sign without syncing that block.
        Console.note(
            "the chain will continue from that node's block \(status.height); if another node has "
                + "later blocks, run this command with its URL instead")
        return ResumeMark(
            epoch: status.epoch, first: status.finalizedView.advanced(by: 1),
            last: status.view.advanced(by: 1))
    }

    private func refuse(_ verdict: ResumeCheck.Verdict, hasRisen: Bool) throws -> Never {
        switch verdict {
        case .missing(let monikers):
            throw CommandError(
                "validator.others_missing", Self.standstill(without: monikers),
                hint: "start those validators first: they may have the only copy of this key's "
                    + "last vote. " + Self.lastResort, exit: .refused)
        case .inUse: throw Self.keyInUse
        case .waiting where hasRisen:
            throw CommandError(
                "validator.node_behind",
                "that node's new blocks are older than this machine's time",
                hint: "correct this machine's clock, or " + Self.otherNode, exit: .refused)
        case .moving, .standing, .waiting:
            throw CommandError(
                "validator.node_behind",
                "the node has no new block and cannot tell which validators are online",
                hint: Self.otherNode, exit: .refused)
        }
    }

    private static func standstill(without monikers: [String]) -> String {
        "the chain has stalled, and these validators are offline: "
            + monikers.joined(separator: ", ")
    }

    /// What the command waits for.
    private static func note(_ verdict: ResumeCheck.Verdict) {
        switch verdict {
        case .missing(let monikers):
            Console.note([.text(standstill(without: monikers) + "; waiting for them ...")])
            Console.note(lastResort)
        case .waiting:
            Console.note("waiting for a block or a report of the online validators ...")
        case .moving: Console.note("checking \(blocksMin) new blocks for votes by this key ...")
        case .standing, .inUse: break
        }
    }

    private static let lastResort =
        "If one has lost its signing record too, or is gone, restart the chain instead: see "
        + "`althing genesis continue --help`"

    private static let otherNode = "pass another validator's API: --node URL"

    private static let keyInUse = CommandError(
        "validator.key_in_use", "another host is voting with this key",
        hint: "find and stop it: two hosts with the same key double-sign and are slashed",
        exit: .refused)

    /// Requires another node of this chain that has all blocks.
    private func check(_ status: StatusJSON) throws {
        guard isOnChain(status) else {
            throw CommandError(
                "validator.other_chain", "that node is on a different chain",
                hint: "if the chain was restarted after this home or its backup was made, first "
                    + "switch it with `althing snapshot restore FILE --genesis FILE`",
                exit: .refused)
        }
        guard status.nodeID != networkKey.hex else {
            throw CommandError(
                "validator.own_node", "that URL is this node itself",
                hint: Self.otherNode, exit: .usage)
        }
        guard !status.syncing, status.halt == nil, status.view > .zero else {
            throw CommandError(
                "validator.node_behind", "that node is not in sync",
                hint: Self.otherNode, exit: .refused)
        }
    }
}

struct ResumePoint {
    enum Origin {
        /// The keys may have voted on this node's chain.
        case node(genesisHash: Digest)
        /// The operator says that they never have on this chain.
        case restart(genesisHash: Digest)
    }

    let key: PublicKey?
    let mark: ResumeMark
    let origin: Origin

    var summary: String {
        (key.map { "the key \($0) will vote" } ?? "the signing record resumes")
            + " from view \(mark.first) of epoch \(mark.epoch)"
    }

    func write(to path: String) throws {
        if case .restart(let hash) = origin,
            (try? SignerRecord.history(in: path))?.reaches(.zero, in: hash) == true
        {
            throw CommandError(
                "signer.resumed_on_chain",
                "the signing record was resumed on \(hash), so the keys may have voted there",
                hint: "start with this record, or resume it again with --node URL", exit: .refused)
        }
        do throws(StorageError) {
            var record = try SignedVoteFile(
                path: path, on: SystemFiles(), createIfMissing: false)
            record.resume(mark)
            nameChain(in: &record)
        } catch .missing {
            try create(path)
        } catch .corruptLog(let path, let offset, let detail) {
            throw CommandError(
                "signer.record_damaged",
                StorageError.corruptLog(path: path, offset: offset, detail: detail).description,
                hint: "move the file aside and try again", exit: .storage)
        } catch {
            throw CommandError("signer.record", error.description, exit: .storage)
        }
    }

    private func create(_ path: String) throws {
        do throws(StorageError) {
            var record = try SignedVoteFile(path: path, on: SystemFiles(), resumed: mark)
            nameChain(in: &record)
        } catch {
            throw CommandError("signer.record", error.description, exit: .storage)
        }
    }

    /// No instance has a genesis hash as its ID, so this prune mark restricts no vote. Unlike a new
    /// row type, it keeps the record readable for earlier releases.
    private func nameChain(in record: inout SignedVoteFile<SystemFiles>) {
        if case .node(let hash) = origin { record.prune(instance: hash, through: .zero) }
    }
}

extension ResumePoint {
    /// For a key that has never voted on a restarted chain.
    init(startOf chain: Genesis) {
        let before = chain.firstEpoch.lowered(by: 1)
        self.init(
            key: nil, mark: ResumeMark(epoch: before, first: View(.max), last: View(.max)),
            origin: .restart(genesisHash: chain.hash))
    }
}
