import API
import APIServer
import Foundation
import Node

/// What a signer's `/healthz` and `/metrics` show.
struct SignerMonitor: Sendable {
    enum Cause: String, CaseIterable {
        case activeNode = "active_node"
        case keyInUse = "key_in_use"
        case standby, refusals, disk, stuck, settings, agent

        func issue(_ message: String) -> HealthJSON.Issue {
            .init(
                cause: rawValue, isCritical: self != .standby && self != .refusals, message,
                advice: advice)
        }

        private var advice: String {
            switch self {
            case .activeNode:
                "Run `doctor` on the node, or fail over with `signer promote`."
            case .standby: "If this lasts, run `doctor` on that node."
            case .keyInUse:
                "Stop every other signer or node with this key. Then stop this signer and run "
                    + "`althing validator resume --node-home HOME --node URL`."
            case .refusals: "Check the signer's log. Never delete the signing record."
            case .disk: "Free some disk space. The signer exits when the disk is full."
            case .settings: "Correct the file; `signer status` names the error."
            case .agent: "Check the device, and restart its agent. Voting resumes automatically."
            case .stuck: "Check the signer's disk and CPU load."
            }
        }
    }

    private static let diskBytesMin: UInt64 = 256 << 20

    var snapshot = SignerSnapshot()
    var signTimes = DurationCounts()
    var refusals = 0
    var failovers = 0
    private var diskBytes: UInt64 = 0

    mutating func checkDisk(at path: String) {
        var facts = statvfs()
        guard statvfs(path, &facts) == 0 else { return }
        diskBytes = UInt64(facts.f_bavail) * UInt64(facts.f_frsize)
        guard diskBytes < Self.diskBytesMin else { return }
        snapshot.problems.append(Cause.disk.issue("The disk has \(diskBytes >> 20) MiB left."))
    }

    var health: HealthJSON {
        let stuck = Cause.stuck.issue("The signer has not responded for ten seconds.")
        return HealthJSON(
            role: "signer", problems: snapshot.isCurrent ? snapshot.problems : [stuck])
    }

    var metrics: [MetricFamily] {
        [
            MetricFamily(
                name: "signer_problem", help: "1 while the signer's /healthz reports this cause.",
                content: .gauge(health.samples(of: Cause.allCases.map(\.rawValue)))),
            MetricFamily(
                name: "signer_sign_seconds", help: "Time to sign a vote and sync the record.",
                content: .histogram(signTimes.metric)),
            .counter("signer_refusals_total", "Votes that the signer refused.", .init(refusals)),
            .counter("signer_failovers_total", "Automatic promotions.", .init(failovers)),
            .gauge("signer_disk_free_bytes", "Free space on the signer's disk.", .init(diskBytes)),
            perNode("active", "1 for the node that may vote.") { .init($0.isActive ? 1 : 0) },
            perNode("ready", "1 while the node is synced and connected to a quorum.") {
                .init($0.state == .ready ? 1 : 0)
            },
            perNode("contact_age_seconds", "Time since the node's last request.") {
                $0.contactAge.map { .init(milliseconds: Int64(clamping: $0)) }
            },
        ]
    }

    private func perNode(
        _ name: String, _ help: String, _ value: (SignerSnapshot.Node) -> MetricValue?
    ) -> MetricFamily {
        let samples = snapshot.nodes.compactMap { node in
            value(node).map { MetricSample($0, labels: [("node", node.name)]) }
        }
        return MetricFamily(name: "signer_node_" + name, help: help, content: .gauge(samples))
    }
}
