import Chain
import Codec
import Foundation
import NIOCore
import NIOPosix
import Synchronization
import Terminal

/// Ballot finality with default parameters, while clients stream every ballot from a follower.
struct AudienceFigures {
    private static let clients = 1_000

    let programs: [Program]
    let rounds: Int
    let latency: LatencyFigures

    func measure(into report: inout Report) async throws {
        let count = latency.transactionCount
        let holders = await Holders(count: 50_000, signers: 2 * count)
        let chain = try VotingChain(holders, for: programs, followers: 1)
        let (cluster, vote) = (chain.cluster, [Action.castBallot(chain.ballot)])
        let ballots = (0..<2 * count).map {
            holders.sign(vote, by: $0, gas: VotingChain.ballotGas, on: chain.facts).encoded()
        }
        try await report.compare(programs, rounds: rounds, "\(Self.clients) clients") {
            program, report in
            try await chain.restart(with: program)
            let quiet = try await latency.submit(Array(ballots[..<count]), to: cluster)
            var viewers: [Viewer] = []
            for number in 0..<Self.clients {
                viewers.append(
                    try await Viewer.connect(number, to: cluster.addresses[chain.validators]))
            }
            let busy = try await latency.submit(Array(ballots[count...]), to: cluster)
            try await Task.sleep(for: .seconds(2))
            let seen = viewers.map { $0.ballots.load(ordering: .relaxed) }.min() ?? 0
            let (before, after) = (quiet[quiet.count / 2], busy[busy.count / 2])
            report.add("quiet finality p50", before / 1_000, "ms")
            report.add("followed finality p50", after / 1_000, "ms")
            report.add("followed against quiet", after, per: before)
            report.add(
                "ballots delivered", Int64(100 * seen / count), "%",
                "to the slowest client, 2 s after the last ballot")
        }
        await cluster.remove()
    }
}

/// Counts the ballots on one event stream, until the node stops.
private final class Viewer: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer

    let ballots = Atomic(0)
    /// The end of the last read, in which a marker may have started.
    private let tail = Mutex<[UInt8]>([])
    private static let marker = "ballotCast"

    /// Poses as a proxy with one client behind it, because streams are limited per address.
    static func connect(_ number: Int, to base: String) async throws -> Viewer {
        let (viewer, address) = (Viewer(), try HTTPClient.address(of: base))
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelInitializer { $0.pipeline.addHandler(viewer) }.connect(to: address).get()
        let request =
            "GET /v1/stream?topics=block,gov HTTP/1.1\r\nHost: localhost\r\n"
            + "X-Forwarded-For: 10.\(number / 256).\(number % 256).1\r\n\r\n"
        try await channel.writeAndFlush(ByteBuffer(string: request))
        return viewer
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let (buffer, marker) = (unwrapInboundIn(data), Self.marker)
        tail.withLock { bytes in
            bytes += Array(buffer: buffer)
            // A search in Swift would take more CPU time than the nodes do.
            (bytes + [0]).withUnsafeBytes { text in
                var rest = text.baseAddress?.assumingMemoryBound(to: CChar.self)
                while let found = rest.flatMap({ strstr($0, marker) }) {
                    ballots.add(1, ordering: .relaxed)
                    rest = UnsafePointer(found + 1)
                }
            }
            bytes = bytes.suffix(marker.count - 1)
        }
    }
}
