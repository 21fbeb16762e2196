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

    init(_ range: ClosedRange<UInt64>, from node: NodeClient) async throws {
        let first = range.lowerBound
        let response = try await node.get(
            "blocks/range?from=\(first)&to=\(range.upperBound)&limit=100")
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

    private let node: NodeClient
    private var pageBlocks = pageBlocksMax

    init(_ node: NodeClient) {
        self.node = node
    }

    /// Empty once `height` reaches `head`.
    mutating func pages(after height: UInt64, through head: UInt64) async throws -> [BlockPage] {
        var (ranges, end) = ([ClosedRange<UInt64>](), height)
        while end < head, ranges.count < 2 {
            let count = min(pageBlocks, head - end)
            ranges.append(end + 1...end + count)
            end += count
        }
        var pages: [BlockPage] = []
        for (range, page) in zip(ranges, try await download(ranges)) {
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

    private func download(_ ranges: [ClosedRange<UInt64>]) async throws -> [BlockPage] {
        try await withThrowingTaskGroup(of: BlockPage.self) { [node] group in
            for range in ranges { group.addTask { try await BlockPage(range, from: node) } }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.last < $1.last }
        }
    }
}
