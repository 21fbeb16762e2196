import Chain
import Codec
import Consensus
import Cryptography
import Host
import Ledger
import Replica

/// What a Byzantine node does. It runs the whole honest node, so that it knows what is going on,
/// and an adversary changes what leaves it; its signer signs anything.
///
/// One file for each; `AdversaryLibrary` has them by name.
protocol Adversary {
    /// What leaves instead of a message of the honest code: nothing, the same, or other messages.
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet)

    /// A message arrives, which the honest code hears next.
    mutating func hears(_ message: PeerMessage, from sender: Int, as puppet: inout Puppet)

    /// The honest code entered a view.
    mutating func entered(_ view: View, as puppet: inout Puppet)

    /// Called ten times a second.
    mutating func tick(as puppet: inout Puppet)
}

extension Adversary {
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {
        puppet.pass(message, to: recipients)
    }

    mutating func hears(_ message: PeerMessage, from sender: Int, as puppet: inout Puppet) {}

    mutating func entered(_ view: View, as puppet: inout Puppet) {}

    mutating func tick(as puppet: inout Puppet) {}
}

/// A Byzantine node as its adversary sees and uses it.
struct Puppet {
    private let node: SimulatedNode
    /// Milliseconds of virtual time.
    let milliseconds: UInt64
    var random: SeededRandom
    var frames: [(frame: Frame, recipient: Int, delay: UInt64)] = []
    var signed: [(statement: Statement, view: View, instance: Digest)] = []

    init(_ node: SimulatedNode, milliseconds: UInt64, random: SeededRandom) {
        self.node = node
        self.milliseconds = milliseconds
        self.random = random
    }

    var instance: Instance { node.instance }
    /// The own seat, or nil in an epoch in which the node only follows.
    var seat: UInt16? { node.ownIndex }
    var view: View { node.view }
    /// The last committed block.
    var head: BlockSummary { node.head }

    /// Who is connected, in order.
    var peers: [Int] { node.connections.keys.sorted() }

    /// How long the others wait for a proposal in this view, in milliseconds.
    var patience: UInt64 {
        let reached = Backoff.multiplier(
            current: node.view, lastFinalized: node.replica.facts.finalizedView,
            timing: node.timing)
        return node.timing.leaderTimeout * reached / 1_000
    }

    /// One way to the others, in milliseconds.
    var latency: UInt64 { node.latency }

    /// Whether a peer is in the half that hears one story in this view.
    func isFirstHalf(_ peer: Int, in view: View) -> Bool {
        (UInt64(peer) + view.value) % 2 == 0
    }

    // MARK: Making

    /// A vote with the own key, whatever was signed before; nil without a seat.
    mutating func vote(_ statement: Statement, in view: View) -> Vote? {
        guard let seat = node.ownIndex, let key = node.consensusKey else { return nil }
        signed.append((statement, view, node.instance.id))
        let message = statement.signBytes(instance: node.instance.id, view: view)
        return Vote(
            epoch: node.instance.epoch, view: view, signer: seat, statement: statement,
            signature: ToySignature.sign(message, with: key))
    }

    /// A block with its body, wherever the node has it.
    func block(_ hash: Digest) -> Block? {
        node.executor.execution(of: hash)?.block ?? BlockStore(node.disk).block(hash)
    }

    /// A valid block without transactions for the view of a proposal, signed and justified as that
    /// one; nil if its parent is not known or was not executed here.
    ///
    /// - Parameter sibling: the header whose parent it builds on.
    mutating func rival(
        of proposal: BlockProposal, beside sibling: Header, at timestamp: Timestamp
    ) -> PeerMessage? {
        guard let header = proposal.header, let parent = parent(of: sibling) else { return nil }
        let draft = BlockDraft(
            instance: instance.id, epoch: header.epoch, view: header.view,
            parentView: sibling.parentView, parent: parent, timestamp: timestamp,
            proposer: header.proposer, candidates: [])
        guard let block = node.executor.build(draft, shouldStop: { false })?.block,
            let vote = vote(.notarize(block.header.candidate), in: header.view)
        else { return nil }
        return .proposal(
            BlockProposal(
                vote: vote, header: block.header, body: block.body.encoded(),
                justification: proposal.justification))
    }

    /// What the block below a header is, if it is known here.
    private func parent(of header: Header) -> BlockSummary? {
        if header.parentHash == head.hash { return head }
        if header.parentHash == instance.base.hash { return instance.base }
        return block(header.parentHash)?.header.summary
    }

    // MARK: Sending

    /// Sends a message as it is to each of these.
    mutating func pass(_ message: PeerMessage, to recipients: [Int]) {
        for recipient in recipients { send(message, to: recipient) }
    }

    mutating func send(_ message: PeerMessage, to recipient: Int) {
        send(message.encoded(), on: message.channel, to: recipient)
    }

    /// Sends a message when so many milliseconds have passed.
    mutating func send(
        _ message: PeerMessage, to recipient: Int, afterMilliseconds delay: UInt64
    ) {
        let frame = Frame(channel: message.channel, bytes: message.encoded())
        frames.append((frame, recipient, delay * WorldPlan.nanosecondsPerMillisecond))
    }

    /// Sends any bytes.
    mutating func send(
        _ bytes: [UInt8], on channel: PeerMessage.Channel, to recipient: Int
    ) {
        frames.append((Frame(channel: channel, bytes: bytes), recipient, 0))
    }
}

extension PeerMessage {
    /// The vote that it is, or that of the leader whose proposal it is.
    var carriedVote: Vote? {
        if case .proposal(let proposal) = self { return proposal.vote }
        return if case .vote(let vote) = self { vote } else { nil }
    }
}

/// The adversaries by name.
public enum AdversaryLibrary {
    private static let makers: [(name: String, make: @Sendable () -> any Adversary)] = [
        ("block-forger", { BlockForger() }),
        ("body-withholder", { BodyWithholder() }),
        ("certificate-forger", { CertificateForger() }),
        ("conflicter", { Conflicter() }),
        ("double-voter", { DoubleVoter() }),
        ("equivocator", { Equivocator() }),
        ("flooder", { Flooder() }),
        ("idler", { Idler() }),
        ("impersonator", { Impersonator() }),
        ("late-proposer", { LateProposer() }),
        ("misnamer", { Misnamer() }),
        ("nullifier", { Nullifier() }),
        ("range-liar", { RangeLiar() }),
        ("reason-withholder", { ReasonWithholder() }),
        ("reconfigurer", { Reconfigurer() }),
        ("replayer", { Replayer() }),
        ("resolver-liar", { ResolverLiar() }),
        ("selective", { Selective() }),
        ("silent", { Silent() }),
        ("skipper", { Skipper() }),
        ("time-skewer", { TimeSkewer() }),
        ("twin", { Twin() }),
        ("withholder", { Withholder() }),
        ("repeater", { Repeater() }),
        ("phantom", { Phantom() }),
    ]

    public static var names: [String] { makers.map(\.name) }

    static func make(_ name: String) -> (any Adversary)? {
        makers.first { $0.name == name }?.make()
    }
}
