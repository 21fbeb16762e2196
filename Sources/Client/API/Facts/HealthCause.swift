/// A reason for an operator's attention. The raw values appear in `/healthz`, logs and metrics.
public enum HealthCause: String, CaseIterable, Sendable {
    // The checks of `/readyz`.
    case started, genesis, behind, peers, finality, version, disk, halt

    case watching, jailed, clock
    case keyMissing = "key_missing"
    case keyUnreadable = "key_unreadable"
    case networkKey = "network_key"
    case recordLost = "record_lost"
    case notElected = "not_elected"
    case validatorsUnreachable = "validators_unreachable"
    case missingVotes = "missing_votes"
    case checkpointMissing = "checkpoint_missing"
    case historyUnverified = "history_unverified"
    case signerDown = "signer_down"
    case haltHeight = "halt_height"
    case upgradePending = "upgrade_pending"
    case upgradeUnsupported = "upgrade_unsupported"
    case jailRisk = "jail_risk"
    case keyInUse = "key_in_use"
    case endpointStale = "endpoint_stale"
    case treeUnwritable = "tree_unwritable"
    case signerKey = "signer_key"
    case blocksMissing = "blocks_missing"

    var severity: String {
        switch self {
        case .genesis, .watching, .upgradePending: "info"
        case .notElected, .historyUnverified, .haltHeight, .upgradeUnsupported, .endpointStale:
            "warning"
        case .started, .behind, .peers, .finality, .version, .disk, .halt, .jailed,
            .clock, .keyMissing, .keyUnreadable, .networkKey, .recordLost, .validatorsUnreachable,
            .missingVotes, .checkpointMissing, .signerDown, .jailRisk, .keyInUse, .treeUnwritable,
            .signerKey, .blocksMissing:
            "critical"
        }
    }

    /// What to do, unless a problem has more specific advice.
    public var advice: String {
        switch self {
        case .started, .watching: "Wait a moment."
        case .genesis: "Wait until then."
        case .behind:
            "The node syncs automatically; check that its height increases. If other nodes have "
                + "not reached its checkpoint either, use the checkpoint that `node status` "
                + "prints on a trusted node."
        case .peers:
            "Check that the p2p.listen port is reachable and open in the firewall. If the "
                + "validators have moved, list their addresses in p2p.known. If the log "
                + "reports a different genesis, run: althing doctor --home HOME --node URL"
        case .finality: "Contact the operators of the offline validators."
        case .version, .upgradeUnsupported:
            "Install a release that supports the protocol version, and restart the node."
        case .disk: "Free some disk space."
        case .halt: "For recovery steps, run `althing node status`."
        case .jailed, .notElected: "For details, run `althing validator status`."
        case .clock: "timedatectl set-ntp true"
        case .keyMissing:
            "If a restarted chain has no block yet, repeat `snapshot restore` and follow its "
                + "warning. Otherwise restore that key from a backup and restart, or register a "
                + "new one: althing validator rotate-key --node-home HOME --from NAME"
        case .keyUnreadable:
            "Make the node's user the file's owner, or restore the file from a backup."
        case .networkKey:
            "Restore the registered key, or register this one: althing validator edit "
                + "--network-home HOME --from NAME"
        case .recordLost:
            "To vote sooner and avoid jail, stop the node and run: althing validator resume "
                + "--node-home HOME --node URL"
        case .validatorsUnreachable:
            "Allow connections to and from all validators, and check any relays. Votes are not "
                + "gossiped, so a validator cannot run behind sentries."
        case .missingVotes: "Check the node's peers, clock, disk and CPU load."
        case .checkpointMissing, .historyUnverified:
            "Take the checkpoint from `althing node status` on a trusted node, set it, and "
                + "restart: althing node config set snapshots.checkpoint EPOCH:HASH --home HOME"
        case .signerDown: "Start the signer, and check signer.remote and the firewall."
        case .haltHeight:
            "To continue past it, run `althing node config set node.haltHeight 0 --home HOME` "
                + "and restart the node."
        case .upgradePending: "Review the proposal; `althing gov list` shows the open ones."
        case .jailRisk:
            "Check the signer's latency and the node's peers, clock, disk and CPU load. This "
                + "clears once the validator can no longer be jailed for this epoch."
        case .keyInUse:
            "Stop every other signer or node with this key. Then stop the signer and run: althing "
                + "validator resume --node-home SIGNER-HOME --node URL"
        case .endpointStale:
            "Register a host name that resolves to all your nodes, or this node's address: althing "
                + "validator edit --endpoint HOST:PORT --from NAME"
        case .signerKey:
            "On the signer's machine, check the device and restart its agent. Voting resumes "
                + "automatically."
        case .blocksMissing:
            "Connect a node that has the block, or stop this node and restore the data directory "
                + "from the validator's previous home. Keep that home until the chain resumes."
        case .treeUnwritable:
            "Free some disk space, and make the node's user the directory's owner. This clears "
                + "with the next successful write, or after a restart."
        }
    }
}
