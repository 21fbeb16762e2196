import API
import Chain
import Cryptography
import Discovery
import HTTPTypes
import HummingbirdCore
import Metering
import NIOCore
import StateQueries

/// Where one stream stands: a place instead of a queue, so that a slow reader costs no memory.
///
/// A reader that asked for the past gets all of it that is kept. Once it has caught up, it is live:
/// falling behind by more than `lagMax` blocks then makes a gap, which it is told with the cursor
/// from which to read again, and the stream goes on at the head. A client that would rather look at
/// the present than hear of all that it missed says how many blocks it wants (`behindMax`).
struct StreamPosition: Equatable {
    static let lagMax: UInt64 = 512

    enum Step: Equatable {
        /// Nothing new.
        case wait
        /// The block of this height, what stands behind the cursor.
        case read(Height, after: Cursor)
        /// What stands behind the cursor and before the height is left out.
        case gap(after: Cursor, resumesAt: Height)
    }

    /// Everything up to here was told or left out.
    private(set) var cursor: Cursor
    /// Further back than this is a gap; nil until the reader has caught up.
    private var behindMax: UInt64?

    init(after cursor: Cursor, behindMax: UInt64? = nil) {
        self.cursor = cursor
        self.behindMax = behindMax
    }

    /// The next thing to do, which is then counted as done.
    mutating func step(head: Height, oldest: Height) -> Step {
        let next = cursor.position == .max ? cursor.height.advanced(by: 1) : cursor.height
        guard next <= head else {
            behindMax = StreamPosition.lagMax
            return .wait
        }
        if next < oldest {
            return skip(to: oldest)
        }
        if let behindMax, head.value - next.value > behindMax { return skip(to: head) }
        let before = cursor
        cursor = Cursor(endOf: next)
        return .read(next, after: before)
    }

    private mutating func skip(to height: Height) -> Step {
        let before = cursor
        cursor = Cursor(endOf: height.lowered(by: 1))
        return .gap(after: before, resumesAt: height)
    }
}

/// Frees an address's place for a stream when the answer is gone, whether it was ever written or
/// not.
private final class StreamPlace: Sendable {
    private let gate: Gate
    private let client: IPAddress

    init(_ gate: Gate, _ client: IPAddress) throws(Problem) {
        try gate.throttle.openStream(client)
        self.gate = gate
        self.client = client
    }

    deinit {
        gate.throttle.closeStream(client)
    }
}

/// Server-sent events.
struct StreamRoute: RouteGroup {
    let sources: RouteSources
    let gate: Gate
    let streamMessages = SmallCache<StreamBatch, MadeOnce<ByteBuffer>>(capacity: 16)

    func addRoutes(to table: inout RouteTable) {
        table.respond(Routes.stream) { request, context in try await stream(request, context) }
    }

    private func stream(_ request: Request, _ context: APIContext) async throws -> Response {
        let query = request.query
        let topics = try Subscription(query.text("topics"), EventFilter(query, self))
        let end = Cursor(endOf: await head())
        // Who names a place that is not there yet gets what comes next.
        let cursor = min(try Self.lastSeen(request) ?? query.cursor() ?? end, end)
        let behindMax = try query.text("behind").map { _ throws(Problem) in
            UInt64(try query.number("behind", max: RequestLimits.behindMax, standard: 1))
        }
        let position = StreamPosition(after: cursor, behindMax: behindMax)
        var response = Response(
            status: .ok,
            headers: [.contentType: "text/event-stream", .cacheControl: "no-store"])
        // A proxy that collects an answer before it passes it on would collect for ever.
        response.headers.set("X-Accel-Buffering", to: "no")
        guard request.method == .get else { return response }
        let place = try StreamPlace(gate, context.client)
        response.body = ResponseBody { writer in
            defer { withExtendedLifetime(place) {} }
            try await tell(topics, from: position, for: context.client, to: &writer)
            try await writer.finish(nil)
        }
        return response
    }

    /// What a browser sends by itself when it connects again; it counts more than the link.
    private static func lastSeen(_ request: Request) throws(Problem) -> Cursor? {
        guard let text = request.headers.values(of: "Last-Event-ID").first else { return nil }
        guard let cursor = Cursor(text: text) else {
            throw .badParameter("Last-Event-ID", "This is not a valid event ID.")
        }
        return cursor
    }

    /// Blocks that are looked through in silence: few enough that no proxy takes the stream for
    /// dead.
    private static let silentBlocksMax = 100

    /// Writes until the feed ends or nobody reads any more, which a write shows.
    ///
    /// A client is told its place also where nothing happened that it asked for. Else it would
    /// begin again at the present after a broken connection, and miss what came between, or at a
    /// place that is long past.
    @concurrent
    private func tell(
        _ topics: Subscription, from start: StreamPosition, for client: IPAddress,
        to writer: inout any ResponseBodyWriter
    ) async throws {
        let hearsViews = topics.contains(.view)
        let (id, signals) = feed.read(hearsViews: hearsViews)
        defer { feed.stopReading(id) }
        var position = start
        var views: [ViewJSON] = []
        try await writer.write(.place(position.cursor))
        _ = try await catchUp(&position, topics, for: client, to: &writer)
        for await _ in signals {
            var hasSpoken = try await catchUp(&position, topics, for: client, to: &writer)
            if hearsViews, views != feed.views {
                let before = views
                views = feed.views
                var messages = ByteBuffer()
                await gate.throttle.paced(for: client) {
                    for view in views where !before.contains(view) {
                        messages.writeMessage(id: nil, event: "view", view)
                    }
                }
                if messages.readableBytes > 0 {
                    hasSpoken = true
                    try await writer.write(messages)
                }
            }
            if !hasSpoken { try await writer.write(.place(position.cursor)) }
        }
    }

    /// - Returns: whether anything was written.
    @concurrent
    private func catchUp(
        _ position: inout StreamPosition, _ topics: Subscription, for client: IPAddress,
        to writer: inout any ResponseBodyWriter
    ) async throws -> Bool {
        var hasSpoken = false
        var (silentBlocks, spokenAt) = (0, ContinuousClock.now)
        while true {
            // The node's status is too costly to read for every stream and block.
            let head = if let announced = feed.head { announced } else { await self.head() }
            var messages = ByteBuffer()
            let oldest = await node.oldestHeight()
            switch position.step(head: head, oldest: oldest) {
            case .wait:
                guard silentBlocks > 0 else { return hasSpoken }
                try await writer.write(.place(position.cursor))
                return true
            case .read(let height, let cursor):
                // A replay may write nothing for a long time, and must not keep its thread.
                if height < head { await Task.yield() }
                try Task.checkCancellation()
                messages = await gate.throttle.paced(for: client) {
                    // A block that was pruned between two looks is a gap at the next one.
                    guard let block = await finalizedBlock(height) else { return ByteBuffer() }
                    let batch = StreamBatch(
                        after: cursor, topics: topics, dates: await dates(of: block))
                    let rendered = self.messages(of: batch, in: block)
                    WorkMeter.charge(rendered.readableBytes, .transferredByte)
                    return rendered
                }
                silentBlocks += 1
            case .gap(let cursor, let height):
                let gap = GapJSON(since: cursor, resumesAt: height, oldest: oldest)
                messages.writeMessage(id: nil, event: "gap", gap)
            }
            // Only a write shows that the client of a paused replay has left.
            let isOverdue = !gate.throttle.limits.exempts(client) && .now > spokenAt + .seconds(5)
            if messages.readableBytes == 0, silentBlocks == Self.silentBlocksMax || isOverdue {
                messages = .place(position.cursor)
            }
            guard messages.readableBytes > 0 else { continue }
            hasSpoken = true
            (silentBlocks, spokenAt) = (0, .now)
            try await writer.write(messages)
        }
    }
}

extension ByteBuffer {
    /// An id without data: a browser keeps it for its next connection, and tells the page nothing.
    fileprivate static func place(_ cursor: Cursor) -> ByteBuffer {
        ByteBuffer(string: "id: \(cursor.text)\n\n")
    }

    /// One server-sent event. JSON has no line breaks, so that the data is one line.
    ///
    /// Source: https://html.spec.whatwg.org/multipage/server-sent-events.html
    mutating func writeMessage(id: Cursor?, event: String, _ data: some Encodable) {
        if let id {
            writeString("id: \(id.text)\n")
        }
        writeString("event: \(event)\ndata: ")
        var json = jsonBytes(data)
        writeBuffer(&json)
        writeString("\n\n")
    }
}
