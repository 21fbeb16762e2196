/// Panels that stand together.
struct DashboardSection {
    let title: String
    let panels: [DashboardPanel]
}

struct DashboardPanel {
    /// As Grafana names them.
    enum Unit: String {
        case count = "short"
        case perSecond = "ops"
        case seconds = "s"
        case share = "percentunit"
        case bytes
        case bytesPerSecond = "Bps"
    }

    let title: String
    let unit: Unit
    let queries: [(legend: String, expression: String)]

    init(_ title: String, _ unit: Unit, _ queries: (legend: String, expression: String)...) {
        self.title = title
        self.unit = unit
        self.queries = queries
    }

    /// Half of the values, and all but a twentieth, are below the lines.
    static func durations(_ title: String, _ metric: String, filter: String = "{$node}")
        -> DashboardPanel
    {
        func quantile(_ share: String) -> String {
            "histogram_quantile(\(share), rate(\(metric)_bucket\(filter)[5m]))"
        }
        return DashboardPanel(
            title, .seconds, ("50 %", quantile("0.5")), ("95 %", quantile("0.95")))
    }
}

extension DashboardSection {
    static let all = [health, chain, validators, node, machine, signer]

    private static let health = DashboardSection(
        title: "Health",
        panels: [
            DashboardPanel("Problems", .count, ("{{cause}}", "althing_health_problem{$node} == 1")),
            DashboardPanel(
                "Voting", .count, ("should vote", "althing_health_should_vote{$node}"),
                ("voting", "althing_health_voting{$node}")),
            DashboardPanel(
                "Pending upgrades", .count,
                ("proposal {{proposal}}, {{stage}}", "althing_upgrade_pending{$node}")),
            .durations("Remote signer latency", "althing_signer_request_seconds"),
        ])

    /// Signers are scraped apart from the nodes, so the node filter does not apply.
    private static let signer = DashboardSection(
        title: "Remote signer",
        panels: [
            DashboardPanel(
                "Signer problems", .count, ("{{cause}}", "althing_signer_problem == 1"),
                ("refusals", "increase(althing_signer_refusals_total[10m])")),
            DashboardPanel(
                "Signer's nodes", .count, ("{{node}} active", "althing_signer_node_active"),
                ("{{node}} ready", "althing_signer_node_ready")),
            .durations("Signing time", "althing_signer_sign_seconds", filter: ""),
            DashboardPanel(
                "Signer's free disk space", .bytes, ("", "althing_signer_disk_free_bytes")),
        ])

    private static let chain = DashboardSection(
        title: "Chain",
        panels: [
            DashboardPanel("Height", .count, ("", "althing_consensus_height{$node}")),
            .durations("Block interval", "althing_consensus_block_interval_seconds"),
            .durations("Time to finality", "althing_consensus_finality_seconds"),
            DashboardPanel(
                "Finalized transactions", .perSecond,
                ("", "rate(althing_consensus_total_txs{$node}[5m])")),
        ])

    private static let validators = DashboardSection(
        title: "Validators",
        panels: [
            DashboardPanel(
                "Offline voting power", .share,
                (
                    "",
                    "althing_consensus_missing_validators_power{$node}"
                        + " / althing_consensus_validators_power{$node}"
                )),
            DashboardPanel(
                "Validator participation in this epoch", .share,
                (
                    "",
                    "althing_consensus_validator_done{$node}"
                        + " / althing_consensus_validator_expected{$node}"
                ),
                (
                    "leader turns",
                    "althing_consensus_validator_turns_led{$node}"
                        + " / althing_consensus_validator_turns{$node}"
                )),
            DashboardPanel(
                "Missed votes in 10 minutes", .count,
                ("", "increase(althing_consensus_validator_missed_blocks{$node}[10m])")),
            DashboardPanel(
                "Views without a block", .perSecond,
                ("timed out", "rate(althing_consensus_view_timeouts_total{$node}[5m])"),
                ("skipped", "rate(althing_consensus_leaders_skipped_total{$node}[5m])"),
                ("failed", "rate(althing_consensus_leaders_failed_total{$node}[5m])")),
        ])

    private static let node = DashboardSection(
        title: "Node",
        panels: [
            DashboardPanel("Peers", .count, ("", "althing_p2p_peers{$node}")),
            DashboardPanel(
                "Peer traffic", .bytesPerSecond,
                ("in", "rate(althing_p2p_peer_receive_bytes_total{$node}[5m])"),
                ("out", "rate(althing_p2p_peer_send_bytes_total{$node}[5m])")),
            DashboardPanel("Mempool transactions", .count, ("", "althing_mempool_size{$node}")),
            DashboardPanel(
                "Queued jobs", .count, ("{{queue}}", "althing_node_queue_length{$node}")),
            DashboardPanel(
                "API requests", .perSecond,
                ("{{status}}", "rate(althing_api_requests_total{$node}[5m])")),
            DashboardPanel(
                "API clients", .count, ("connections", "althing_api_connections{$node}"),
                ("streams", "althing_api_streams{$node}")),
        ])

    private static let machine = DashboardSection(
        title: "Machine",
        panels: [
            DashboardPanel(
                "Free disk space", .bytes, ("", "althing_node_disk_free_bytes{$node}")),
            .durations("Vote sync time", "althing_consensus_vote_sync_seconds"),
            DashboardPanel("Memory", .bytes, ("", "process_resident_memory_bytes{$node}")),
            DashboardPanel(
                "CPU usage", .count, ("", "rate(process_cpu_seconds_total{$node}[5m])")),
            DashboardPanel(
                "Clock offset from peers", .seconds,
                ("", "althing_p2p_clock_offset_seconds{$node}")),
        ])
}
