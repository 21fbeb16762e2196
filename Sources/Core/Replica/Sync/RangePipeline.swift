import Chain
import Consensus
import Cryptography

/// The ranges of a sync beside the one that is awaited or checked (<doc:LatePeers#Range-sync>):
/// those before it that the ledger is executing, and those behind it that were asked for early.
///
/// So the way to the peer, the check of signatures and execution take their time together. Early
/// questions go to the peer that has just served well: any other might be silent.
struct RangePipeline: Sendable {
    struct Early: Sendable {
        let request: RangeRequest
        var response: RangeResponse?
    }

    /// One at the disk, one in the executor, and one that waits for it.
    static let executingMax = 3
    static let earlyMax = 3
    /// Larger ranges take longer to send than to ask for, and may end before their last height.
    static let smallBytesMax = Limits.rangeBytesMax / 4

    /// The last block of each range that the ledger has, ascending.
    private(set) var executing: [BlockSummary] = []
    /// Ascending, all of one peer.
    private var early: [Early] = []
    /// The peer that served well last, and whether that range was small.
    private var peer: PublicKey?
    private var isSmall = false

    /// The block that the next range builds on.
    func end(above committed: BlockSummary) -> BlockSummary {
        executing.last.flatMap { $0.height > committed.height ? $0 : nil } ?? committed
    }

    mutating func execute(through block: BlockSummary) { executing.append(block) }

    mutating func executed(through height: Height) { executing.removeAll { $0.height <= height } }

    /// Notes the size of a range that came.
    mutating func served(bytes: Int, by peer: PublicKey) {
        self.peer = peer
        isSmall = bytes <= Self.smallBytesMax
    }

    /// The question for the blocks from `first` on: one that has left already, or a new one that
    /// ends before those. Nil where there is nothing to ask for.
    ///
    /// - Parameter last: the height beyond which nothing is asked for.
    mutating func next(
        from first: Height, through last: Height, of peer: PublicKey
    ) -> (question: Early, isNew: Bool)? {
        if peer != self.peer { forgetEarly() }
        early.removeAll { $0.request.first < first }
        if early.first?.request.first == first { return (early.removeFirst(), false) }
        let end = early.first?.request.first.lowered(by: 1) ?? last
        return Self.request(from: first, through: end).map { (Early(request: $0), true) }
    }

    /// Further questions that may leave now, behind the one that is awaited.
    mutating func more(behind request: RangeRequest, through last: Height) -> [RangeRequest] {
        var requests: [RangeRequest] = []
        while peer != nil, isSmall, early.count < Self.earlyMax,
            let next = Self.request(
                from: (early.last?.request ?? request).last.advanced(by: 1), through: last)
        {
            early.append(Early(request: next))
            requests.append(next)
        }
        return requests
    }

    private static func request(from first: Height, through last: Height) -> RangeRequest? {
        RangeRequest(first: first, last: min(last, first.advanced(by: Limits.rangeBlocksMax - 1)))
    }

    /// Keeps the answer to an early question until its turn; false for any other.
    mutating func keep(_ response: RangeResponse, of peer: PublicKey) -> Bool {
        guard peer == self.peer,
            let place = early.firstIndex(where: { $0.request.first == response.first })
        else { return false }
        early[place].response = response
        return true
    }

    /// Nothing more is expected of the peer.
    mutating func forgetEarly() { (early, peer) = ([], nil) }
}
