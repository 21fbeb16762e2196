import Chain
import Consensus
import Cryptography
import Host

/// A remote signer's machine, and its node's end of the link.
final class SimulatedSigner {
    static let record = "signed-votes"

    let lossPermille: UInt64
    let disk = NodeDisk()
    var random: SeededRandom
    var process: FencedSigner<NodeDisk>?
    /// The session and the unanswered requests of the node's current process.
    var session = Digest.zero
    var waiting: [RemoteVote] = []

    init(lossPermille: UInt64, seed: UInt64, of member: Int) {
        self.lossPermille = lossPermille
        random = SeededRandom(seed: seed, purpose: "signer \(member)")
        _ = disk.replace(Self.record, by: [])
    }
}

extension World {
    private static let signerTimeoutNanoseconds: UInt64 = 200_000_000

    /// - Returns: nil for a node that signs locally.
    func openSession(of node: SimulatedNode) throws -> SigningHistory? {
        guard let signer = node.signer else { return nil }
        try restart(signer)
        signer.session = Digest(.handshake, encoding: node.incarnation)
        signer.waiting = []
        return try signer.process?.open(signer.session)
    }

    func signRemotely(_ vote: RemoteVote, by node: SimulatedNode) {
        node.signer?.waiting.append(vote)
        if node.signer?.waiting.count == 1 { sendRequest(of: node) }
    }

    private func sendRequest(of node: SimulatedNode) {
        guard let signer = node.signer, let vote = signer.waiting.first else { return }
        // A request that times out still arrives, possibly after its retry or after a failover.
        let isLate = fails(signer)
        let delay: UInt64 = isLate ? signer.random.within(1...8_000) * 1_000_000 : 500_000
        schedule(
            .signerRequest(vote.request, session: signer.session, isAwaited: !isLate), to: node,
            after: delay, outlivesProcess: true)
        if isLate { schedule(.signerReply(nil), to: node, after: Self.signerTimeoutNanoseconds) }
    }

    func serve(_ request: VoteRequest, in session: Digest, isAwaited: Bool, for node: SimulatedNode)
    {
        guard let signer = node.signer else { return }
        let intent = request.intent(on: cast.genesis.chainID)
        let reply = signer.process?.sign(request, in: session) {
            ToySignature.sign($0, with: request.key)
        }
        if case .signed = reply {
            checker.signed(
                intent.statement, view: intent.view, signer: intent.signer,
                instance: intent.instance)
        }
        if reply == .fenced { node.facts.fencedRequests += 1 }
        if (reply == .fenced) == (session == signer.session) {
            checker.fail("fencing", "the signer of node \(node.member) serves the wrong session")
        }
        if fails(signer) { crashSigner(signer, of: node) }
        guard isAwaited, session == signer.session else { return }
        guard !fails(signer) else {
            node.facts.lostSignerReplies += 1
            return schedule(.signerReply(nil), to: node, after: Self.signerTimeoutNanoseconds)
        }
        schedule(.signerReply(reply), to: node, after: syncTime(at: node))
    }

    func receive(_ reply: SignerReply?, at node: SimulatedNode) {
        if let reply, let vote = node.signer?.waiting.removeFirst() {
            let input = vote.outcome(of: reply, signatures: ToySignature.check)
            schedule(.input(input), to: node, after: 0)
        }
        sendRequest(of: node)
    }

    private func fails(_ signer: SimulatedSigner) -> Bool {
        !isHealing && signer.random.chance(signer.lossPermille)
    }

    /// Cuts the power just after a reply, which must not cost a vote.
    private func crashSigner(_ signer: SimulatedSigner, of node: SimulatedNode) {
        node.facts.signerCrashes += 1
        let before = signer.process?.history
        signer.disk.memory.crash(VirtualDisk.Tear(keptOf256: 0, isLastSectorGarbage: true))
        let isRestarted = (try? restart(signer)) != nil
        let after = signer.process?.history
        if !isRestarted || after != before {
            checker.fail("durability", "the signer of node \(node.member) lost a vote")
        }
    }

    private func restart(_ signer: SimulatedSigner) throws {
        signer.process = try FencedSigner(
            chain: cast.genesis.chainID, record: SimulatedSigner.record, session: "session",
            on: signer.disk, rowsMax: plan.signerRowsMax)
    }
}
