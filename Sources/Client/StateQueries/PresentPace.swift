import API
import Chain
import Ledger

extension StateRoutes {
    /// For deadlines that are to come.
    package func dates() async -> DeadlineDates { DeadlineDates(after: await node.status()) }

    /// Where the chain stands, with the pace that it has now: what is told of heights to come
    /// follows it.
    package func point(of status: NodeStatus) async -> ChainPoint {
        // The first block may come long after the time of genesis.
        let heights = (0...BlockPace.stretches).map { index in
            max(Height(1), status.height.lowered(by: index * BlockPace.blocksOfStretch))
        }
        var ends: [Header] = []
        for height in heights where ends.last?.height != height {
            guard let head = await node.blockHead(height) else { break }
            ends.append(head.header)
        }
        return ChainPoint(
            height: status.height, time: status.timestamp, pace: BlockPace(between: ends))
    }
}

extension BlockPace {
    fileprivate static let stretches: UInt64 = 3
    fileprivate static let blocksOfStretch: UInt64 = 16

    /// The middle one of the stretches between these blocks: a standstill in one of them says
    /// nothing about the blocks to come.
    ///
    /// - Parameter headers: from the newest to the oldest; nil for fewer than two.
    init?(between headers: [Header]) {
        let paces = zip(headers, headers.dropFirst()).map { newer, older in
            BlockPace(
                blocks: newer.height.value - older.height.value,
                milliseconds: newer.timestamp.value - older.timestamp.value)
        }
        let sorted = paces.sorted {
            UInt128($0.milliseconds) * UInt128($1.blocks)
                < UInt128($1.milliseconds) * UInt128($0.blocks)
        }
        guard !sorted.isEmpty else { return nil }
        self = sorted[(sorted.count - 1) / 2]
    }
}
