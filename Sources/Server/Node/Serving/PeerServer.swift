import Chain
import Consensus
import Cryptography
import Host
import Metering
import Networking
import Replica
import Storage

/// The thread that answers peers' questions from the disk.
///
/// It only reads, beside the thread that writes (`BlockDisk`): however much is asked, no vote and
/// no block of this node waits for it. What is read may be older than what is being committed;
/// the peer asks somebody else.
actor PeerServer {
    /// The way back to the peers.
    struct Answers: Sendable {
        /// Whether a message of a channel would be queued now.
        let hasRoom: @Sendable (PeerMessage.Channel, PublicKey) -> Bool
        let send: @Sendable (PeerMessage, PublicKey) -> Void
    }

    private let thread = DedicatedThread(name: "althing.peers")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    private let questions: QuestionQueue
    private let disk: PeerAnswers<NodeTables>
    private let view: StateView
    private let answers: Answers

    init(questions: QuestionQueue, disk: PeerAnswers<NodeTables>, view: StateView, answers: Answers)
    {
        self.questions = questions
        self.disk = disk
        self.view = view
        self.answers = answers
    }

    /// Works until the queue is closed.
    func run() {
        while let question = questions.next() {
            answer(question.request, to: question.peer)
            withExtendedLifetime(question.credit) {}
        }
    }

    private func answer(_ request: ServeRequest, to peer: PublicKey) {
        if let channel = request.bulkChannel, !answers.hasRoom(channel, peer) { return }
        let (answer, meter) = WorkMeter.measure {
            disk.answer(request, over: view.current.snapshot.forOthers())
        }
        if let answer { answers.send(answer, peer) }
        // A range may be read and then not sent, for lack of a finalization.
        questions.charge(peer, bytes: max(answer?.bulkBytes ?? 0, meter.bytesRead))
    }
}

extension ServeRequest {
    /// Where the answer goes, if it can be so large that it needs room there.
    fileprivate var bulkChannel: PeerMessage.Channel? {
        switch self {
        case .block, .held, .transactions: .requests
        case .range: .ranges
        case .certificates, .boundary: nil
        }
    }
}

extension PeerMessage {
    /// The bytes of the blocks in an answer; whatever else there is counts with the question.
    fileprivate var bulkBytes: Int {
        switch self {
        case .blockResponse(let response): response.block?.count ?? 0
        case .rangeResponse(let response): response.blocks.reduce(0) { $0 + $1.count }
        case .blockTransactionsResponse(let response):
            response.transactions.reduce(0) { $0 + $1.encodedByteCount }
        case .vote, .certificate, .proposal, .blockRequest, .blockTransactionsRequest,
            .certificateRequest, .certificateResponse, .evidence, .transactions, .rangeRequest,
            .epochHint:
            0
        }
    }
}

extension PeerServer.Answers {
    init(over network: Network) {
        self.init(
            hasRoom: { channel, peer in
                network.hasRoom(on: Networking.Channel(channel), for: PeerID(peer))
            },
            send: { message, peer in
                network.send(
                    message.encoded(), on: Networking.Channel(message.channel), to: PeerID(peer))
            })
    }
}

extension Networking.Channel {
    init(_ channel: PeerMessage.Channel) {
        guard let own = Networking.Channel(rawValue: channel.rawValue) else {
            preconditionFailure("both sides name the same channels: \(channel)")
        }
        self = own
    }
}
