/// Limits how much work a leader puts into a block, so that it proposes before its view times out.
///
/// A deadline bounds the filling, but not the state tree update and the check that follow it. On a
/// large, cold state those take several times as long. So the number of transactions is limited
/// too, by the speed of this node's earlier builds.
struct BuildBudget {
    static let fillMilliseconds: UInt64 = 200
    /// Half of the default `consensus.leaderTimeoutExtra`; the rest is left for the network.
    static let buildMilliseconds: UInt64 = 500
    /// Enough to measure the speed again after one stalled build.
    static let attemptsMin: UInt64 = 32

    private var attemptsMax = UInt64.max

    /// Whether a leader that has tried `attempts` transactions in `milliseconds` must stop.
    func isSpent(attempts: UInt64, milliseconds: UInt64) -> Bool {
        attempts >= attemptsMax || milliseconds > Self.fillMilliseconds
    }

    /// Records the duration of a whole build.
    mutating func record(attempts: UInt64, milliseconds: UInt64) {
        guard attempts > 0 else { return }
        let fitting = attempts * Self.buildMilliseconds / max(milliseconds, 1)
        // Fixed costs make a small block look slow, so only an overrun lowers the limit.
        let isOverrun = milliseconds > Self.buildMilliseconds
        attemptsMax = max(fitting, isOverrun ? Self.attemptsMin : attemptsMax)
    }
}
