import Dispatch
import Synchronization

/// One response of /v1/blocks/range.
struct BlockPage {
    private struct Heights: Decodable {
        struct Block: Decodable { let height: UInt64 }
        struct Item: Decodable { let block: Block }
        let items: [Item]
    }

    let text: String
    /// The node may end a page before the end of the requested range.
    let last: UInt64

    init(_ range: ClosedRange<UInt64>, from node: NodeClient) throws {
        let first = range.lowerBound
        let response = try node.get("blocks/range?from=\(first)&to=\(range.upperBound)&limit=100")
        guard let last = try response.decode(Heights.self).items.last?.block.height,
            range.contains(last)
        else { throw IndexerError.outage("The node did not return block \(first).") }
        self.last = last
        text = response.text
    }
}

/// Downloads two consecutive pages at once, because a node takes almost twice as long to render a
/// page as PostgreSQL takes to store it.
struct BlockReader {
    /// Below the node's own limit, so that it seldom ends a page early.
    private static let pageBytes: UInt64 = 2 << 20
    private static let pageBlocksMax: UInt64 = 100

    private let clients: [NodeClient]
    private var pageBlocks = pageBlocksMax

    init(url: String) {
        clients = [NodeClient(url: url), NodeClient(url: url)]
    }

    /// Empty once `height` reaches `head`.
    mutating func pages(after height: UInt64, through head: UInt64) throws -> [BlockPage] {
        var (ranges, end) = ([ClosedRange<UInt64>](), height)
        while end < head, ranges.count < clients.count {
            let count = min(pageBlocks, head - end)
            ranges.append(end + 1...end + count)
            end += count
        }
        var pages: [BlockPage] = []
        for (range, page) in zip(ranges, try download(ranges)) {
            pages.append(page)
            let count = page.last - range.lowerBound + 1
            let fitting = count * Self.pageBytes / UInt64(page.text.utf8.count)
            let isShort = page.last < range.upperBound
            pageBlocks = max(1, min(fitting, isShort ? count : Self.pageBlocksMax))
            // The next page would not connect.
            if isShort { break }
        }
        return pages
    }

    private func download(_ ranges: [ClosedRange<UInt64>]) throws -> [BlockPage] {
        // Safe because each iteration has its own client.
        nonisolated(unsafe) let clients = clients
        let results = Mutex([Result<BlockPage, any Error>?](repeating: nil, count: ranges.count))
        DispatchQueue.concurrentPerform(iterations: ranges.count) { index in
            let result = Result { try BlockPage(ranges[index], from: clients[index]) }
            results.withLock { $0[index] = result }
        }
        return try results.withLock { $0 }.compactMap { try $0?.get() }
    }
}
