import Chain
import CommandSupport
import Cryptography

/// What `now` and `+30d` mean in a stream: they count from the proposal's execution. If the stream
/// also names a date, or the chain's protocol is too old, they count from today.
struct StreamClock {
    let isRelative: Bool
    let now: Timestamp

    /// - Parameter times: as the proposer wrote them.
    init(for times: [String], today: Timestamp, _ chain: ChainInfo) {
        isRelative =
            chain.revision.countsFromExecution
            && times.allSatisfy { $0 == "now" || $0.hasPrefix("+") }
        now = isRelative ? Timestamp(0) : today
    }

    func stream(_ schedule: StreamSchedule, of asset: AssetID, to recipient: Address) -> Decision {
        .stream(
            isRelative
                ? StreamPlan(recipient: recipient, asset: asset, afterExecution: schedule)
                : StreamPlan(recipient: recipient, asset: asset, schedule: schedule))
    }
}
