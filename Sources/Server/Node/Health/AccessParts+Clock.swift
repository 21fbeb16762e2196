import API
import Chain
import Consensus
import Host
import Networking
import Replica
import Texts

// What can be wrong with a node's clock (<doc:BlockProposals#Clock-steps>).
extension AccessParts {
    /// The gravest problem, because the others follow from it.
    var clockProblem: HealthJSON.Issue? { futureHead ?? clockStep ?? clockOffset }

    var isHeadInFuture: Bool {
        let head = view.current.head
        return head.height > .genesis
            && head.timestamp > clock.now().advanced(by: SteadyClock.stepMillisecondsMax)
    }

    private var futureHead: HealthJSON.Issue? {
        guard isHeadInFuture else { return nil }
        let (head, now) = (view.current.head, clock.now())
        return .init(
            .clock,
            "The latest block's time is in the future. Unless this machine's clock is slow, the "
                + "chain cannot resume until \(TimeText.print(head.timestamp)).",
            advice:
                "Check the clock with `timedatectl`. If it is right, wait, or restart the chain "
                + "from the last block before the wrong time; see \"Recover a chain\" in the "
                + "manual: althing snapshot create FILE --height \(lastBlock(before: now)) "
                + "--home HOME")
    }

    /// The last block with its own finalization, which a snapshot needs, up to a time.
    private func lastBlock(before time: Timestamp) -> Height {
        var (low, high) = (blocks.lowest.lowered(by: 1).value, view.current.head.height.value)
        while low + 1 < high {
            let middle = low + (high - low) / 2
            let isPast = blocks.header(at: Height(middle)).map { $0.timestamp <= time } ?? true
            if isPast { low = middle } else { high = middle }
        }
        let nearby = (0...UInt64(BlockProof.descendantsMax)).lazy.map(Height(low).lowered(by:))
        return nearby.first { blocks.finalization(at: $0) != nil } ?? Height(low)
    }

    private var clockStep: HealthJSON.Issue? {
        let step = metrics.current.clockStep
        guard step > 0 else { return nil }
        return .init(
            .clock,
            "The clock has jumped forward by \(DurationText.print((step + 500) / 1_000 * 1_000)). "
                + "The node keeps its earlier time, and votes for no block with the new one.",
            advice: "Check the clock with `timedatectl`. If it is wrong, correct it, and do not "
                + "restart the node before. If it is right, restart the node.")
    }

    private var clockOffset: HealthJSON.Issue? {
        let lead = network.clockLead
        guard lead.magnitude > Limits.clockDriftMillisecondsMax else { return nil }
        let direction = lead < 0 ? "behind" : "ahead of"
        return .init(.clock, "The clock is \(lead.magnitude) ms \(direction) its peers.")
    }
}
