import API

/// Further health causes. `HealthCause` cannot grow, because library users switch over it.
enum SafeguardCause: String, CaseIterable {
    case jailRisk = "jail_risk"
    case keyInUse = "key_in_use"
    case endpointStale = "endpoint_stale"
    case treeUnwritable = "tree_unwritable"

    func issue(_ message: String) -> HealthJSON.Issue {
        .init(cause: rawValue, isCritical: self != .endpointStale, message, advice: advice)
    }

    private var advice: String {
        switch self {
        case .jailRisk:
            "Check the signer's latency and the node's peers, clock, disk and CPU load. This "
                + "clears once the validator can no longer be jailed for this epoch."
        case .keyInUse:
            "Stop every other signer or node with this key. Then stop the signer and run: althing "
                + "signer resume --home HOME --node URL"
        case .endpointStale:
            "Register a host name that resolves to all your nodes, or this node's address: althing "
                + "validator edit --endpoint HOST:PORT --from NAME"
        case .treeUnwritable:
            "Free some disk space, and make the node's user the directory's owner. This clears "
                + "with the next successful write, or after a restart."
        }
    }
}
