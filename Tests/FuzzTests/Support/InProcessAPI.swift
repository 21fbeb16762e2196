import API
import Chain
import Codec
import Cryptography
import Discovery
import HTTPTypes
import Host
import HummingbirdCore
import Ledger
import Logging
import NIOCore
import StateQueries
import Storage

@testable import APIServer
@testable import LedgerFixtures
@testable import Node

/// The API's gate and routes over a node's real database readers, without sockets or consensus.
struct InProcessAPI: Sendable {
    struct Call: Sendable {
        var method = HTTPRequest.Method.get
        var target: String
        var headers = HTTPFields()
        var body: [UInt8] = []
    }

    private final class Collector: ResponseBodyWriter {
        var bytes: [UInt8] = []

        func write(_ buffer: ByteBuffer) { bytes += buffer.readableBytesView }
        func finish(_ trailingHeaders: HTTPFields?) {}
    }

    static let shared = Result { InProcessAPI(try StoredHistory(scale: 1)) }

    let history: StoredHistory
    let routes: [RouteDescription]
    let gate: Gate
    private let router: Router

    init(_ history: StoredHistory, edit: (inout NodeAccess) -> Void = { _ in }) {
        var node = Self.access(history)
        edit(&node)
        // A finished feed ends each stream after its replay, and each wait at once.
        let feed = FinalityFeed()
        feed.finish()
        let api = APIServer.Server(
            configuration: .init(), node: node, feed: feed, logger: Logger(label: "fuzz")
        ).api
        (self.history, gate, router) = (history, api.gate, api.makeRouter())
        routes = api.makeTable().routes.map(\.description) + [Routes.openAPI.description]
    }

    func send(_ call: Call) throws -> (status: Int, body: [UInt8]) {
        try CallingThread.run {
            let request = Request(
                head: HTTPRequest(
                    method: call.method, scheme: "http", authority: "localhost", path: call.target,
                    headerFields: call.headers),
                body: RequestBody(buffer: ByteBuffer(bytes: call.body)))
            let response = try await gate.pass(
                request, APIContext(for: IPAddress([127, 0, 0, 1])), to: router)
            let collector = Collector()
            try await response.body.write(collector)
            return (response.status.code, collector.bytes)
        }
    }

    private static func access(_ history: StoredHistory) -> NodeAccess {
        let (state, head) = (history.state, history.chain.head)
        guard let header = history.chain.log?.last?.block.header else {
            preconditionFailure("the history has blocks")
        }
        let bare = StateSource(over: state, after: header)
        var node = NodeAccess(
            chain: ChainDescription(history.chain.genesis), status: bare.status, state: bare.state,
            submit: { transactions in transactions.map { refusal(of: $0, after: head, over: state) }
            },
            simulate: {
                SimulationAnswer($0, after: await bare.status(), at: header.timestamp, over: state)
            })
        node.connect(history.blocks.forOthers()) { state }
        return node
    }

    private static func refusal(
        of signed: SignedTransaction, after head: BlockSummary, over state: Snapshot
    ) -> Refusal? {
        do {
            try Ledger.admit(
                signed, at: head.height.advanced(by: 1), time: head.timestamp, over: state,
                rules: Rules(over: state))
            return nil
        } catch let rejection as Rejection {
            return Refusal(rejection)
        } catch {
            preconditionFailure("\(error)")
        }
    }
}
