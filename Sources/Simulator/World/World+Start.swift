import Chain
import Consensus
import Cryptography
import Host
import Ledger
import Replica
import StateTree

extension World {
    /// Begins a process: an empty memory, and what the disk holds.
    func start(_ node: SimulatedNode) {
        node.incarnation += 1
        node.isUp = true
        node.votes = Machine()
        node.blocks = Machine()
        node.ledger = Machine()
        node.timers = [:]
        node.connections = [:]
        node.verifiedTransactions = []
        node.view = .zero
        node.names = PeerNames()
        takeNextKey(node)
        node.disk.tree.close()
        jump(node)
        loseDamagedBlocks(of: node)
        do {
            try node.disk.state()?.checkTree(samples: 32)
        } catch {
            return checker.fail(error.rule, "node \(node.member): \(error.detail)")
        }
        do {
            try open(node)
        } catch {
            checker.fail("log", "node \(node.member): \(error)")
        }
    }

    /// A damaged row is as good as none: the block is fetched again. Nobody else has the newest one
    /// of a lone validator, who could never go on.
    private func loseDamagedBlocks(of node: SimulatedNode) {
        guard faults.readErrors > 0, plan.validators > 1 else { return }
        let blocks = BlockStore(node.disk)
        for block in blocks.undecided() where chances.machines.chance(faults.readErrors) {
            // A committed block is listed too if it arrived again. Losing it needs a repair.
            guard blocks.hash(at: block.height) != block.hash else { continue }
            node.disk.write([.delete(.blocks, [UInt8(ascii: "b")] + block.hash.bytes)])
        }
        node.disk.sync()
    }

    private func open(_ node: SimulatedNode) throws {
        let blocks = BlockStore(node.disk)
        let chain = try OpenedChain(
            blocks,
            VoteLogs(
                root: SimulatedNode.logs, on: node.disk, segmentBytesMax: plan.logSegmentBytes),
            genesis: cast.genesis.summary)
        let keys = node.consensusKey.map { OwnKeys($0) }
        var signer: VoteSigner<NodeDisk>?
        if let keys, node.signer == nil {
            signer = try VoteSigner(
                keys: keys, record: SimulatedNode.signedVotes, on: node.disk,
                missing: chain.missingRecord(
                    isLost: node.hasLostRecord, of: node.consensusKey, at: node.wall(now)),
                rowsMax: plan.signerRowsMax)
        }
        node.hasLostRecord = false
        let (local, remote) = (signer?.history, try openSession(of: node))
        let history = local ?? remote
        let epochs = EpochSource(
            blocks: blocks, keys: keys, networkKey: node.networkKey,
            silentSince: history?.silentSince, software: plan.software(of: node.member))
        node.epochs = epochs
        let recovery = history?.complete(chain.recovery, of: chain.instance) ?? chain.recovery
        var start = epochs.resume(chain.instance, over: chain.state, recovery)
        start.excluded = excluded(in: start.instance, byState: start.excluded)
        node.published = chain.state
        node.rules = Rules(over: node.published)
        node.head = chain.head
        checker.recovered(
            node.member, height: node.head.height, hash: node.head.hash,
            root: node.published.root)
        enter(start, by: node)
        node.blockKeeper = BlockKeeper(
            epochs: epochs, head: chain.head, state: chain.state, instance: chain.instance,
            at: node.moment(now).monotonic)
        node.replica = Replica(
            configuration: Replica.Configuration(
                watchMilliseconds: node.isByzantine ? nil : 0,
                // An adversary sees and changes whole bodies.
                wholeBodyBytesMax: node.isByzantine ? .max : plan.wholeBodyBytesMax,
                // A simulated devnet warps its time instead.
                distrustsClockSteps: plan.faults.contains {
                    if case .clockStep = $0 { true } else { false }
                }),
            epoch: start,
            committed: node.head.height == start.instance.base.height
                ? start.instance.base : node.head)
        node.executor = BlockExecutor(
            genesisHash: cast.genesisHash, instance: start.instance, committed: node.head,
            base: node.published, past: chain.past.map(\.hash), signatures: ToySignature.check,
            election: election, software: plan.software(of: node.member))
        trace.note(
            "\(now / 1_000_000) \(node.endpoint) starts at \(node.head.height), "
                + "epoch \(start.instance.epoch)")
        note(.start, of: node)
        if !chain.past.isEmpty { node.facts.restartsBetweenCommits += 1 }
        if lacksCertifiedBlock(recovery) { node.facts.restartsWithoutCertifiedBlock += 1 }
        let stored = chain.past + chain.undecided
        node.voteKeeper = chain.keeper(signer: signer, remote: remote)
        take(epochs.newKeys(in: start.instance, over: node.published), by: node)
        give(.start(blocks: stored), to: node)
        dialEverybody(from: node)
        beginChores(of: node)
    }

    private func lacksCertifiedBlock(_ recovery: Recovery) -> Bool {
        let floor = recovery.floor?.certificate.value.view ?? .zero
        return recovery.records.contains { record in
            guard case .certified(let view, let hash) = record else { return false }
            return view > floor && !recovery.headers.contains { $0.hash == hash }
        }
    }
}

extension OwnKeys {
    /// The one key of a simulated validator.
    fileprivate init(_ key: PublicKey) {
        self.init(
            begin: { _ in }, seated: { _ in key }, all: { [key] },
            sign: { message, _ in ToySignature.sign(message, with: key) })
    }
}
