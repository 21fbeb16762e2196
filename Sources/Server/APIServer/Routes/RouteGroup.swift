import API
import Chain
import Ledger
import NIOCore
import StateQueries

/// What all routes share. Each cache belongs to the one group that fills it.
struct RouteSources: Sendable {
    let node: NodeAccess
    let feed: FinalityFeed
    let queries: StateRoutes
    let bodyTime: TimeAmount

    init(_ node: NodeAccess, _ feed: FinalityFeed, bodyTime: TimeAmount) {
        var source = StateSource(chain: node.chain, status: node.status, state: node.state)
        source.blockHead = node.blockHead
        source.nextSequence = node.nextSequence
        source.laneSigner = node.laneSigner
        source.archive = node.archive
        source.software = node.software
        source.onViolation = node.onViolation
        source.contractTurns = .shared
        (self.node, self.feed, self.bodyTime) = (node, feed, bodyTime)
        queries = StateRoutes(source)
    }
}

/// The routes of one subject that need more than the state.
protocol RouteGroup: NodeReader {
    func addRoutes(to table: inout RouteTable)
}

protocol NodeReader: Sendable {
    var sources: RouteSources { get }
}

extension NodeReader {
    var node: NodeAccess { sources.node }
    var feed: FinalityFeed { sources.feed }
    var queries: StateRoutes { sources.queries }

    /// A block from memory or from the store.
    func finalizedBlock(_ height: Height) async -> FinalizedBlock? {
        if let recent = feed.recent(height) { return recent }
        return await node.block(height)
    }

    /// The highest final height.
    func head() async -> Height {
        let status = await node.status().height
        return max(feed.head ?? status, status)
    }

    /// For what a block told.
    func dates(of block: FinalizedBlock) async -> DeadlineDates {
        DeadlineDates(toldIn: block.block.header.epoch, over: await node.state())
    }
}
