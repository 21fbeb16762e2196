import Chain
import Host

/// What a node refuses for reasons of its own, whatever the transaction is.
extension Refusal {
    static let stopping = Refusal(Reason("node.stopping"), mayBeCuredByWaiting: true)
    /// Too many transactions are at the door.
    static let busy = Refusal(Reason("pool.busy"), mayBeCuredByWaiting: true)

    static func halted(in epoch: Epoch) -> Refusal {
        Refusal(Reason("node.halted", ["epoch": .epoch(epoch)]), mayBeCuredByWaiting: false)
    }

    static func haltHeight(_ height: Height) -> Refusal {
        Refusal(
            Reason("node.halt_height", ["number": .number(height.value)]),
            mayBeCuredByWaiting: false)
    }

    static func outdated(_ version: ProtocolVersion) -> Refusal {
        let reason = Reason(
            "node.outdated",
            ["number": .number(UInt64(version.number)), "version": .version(version.hash)])
        return Refusal(reason, mayBeCuredByWaiting: false)
    }
}

extension NodeFailure {
    /// What a node that takes part in nothing tells those who send it a transaction.
    var refusal: Refusal {
        switch self {
        case .safetyHalt(let halt): .halted(in: halt.second.epoch)
        case .outdated(let version): .outdated(version)
        case .divergence, .keyInUse, .otherHistory, .storage: .stopping
        }
    }
}
