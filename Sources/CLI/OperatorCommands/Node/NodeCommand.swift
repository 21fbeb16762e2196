import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

/// `althing node`: runs a node, and asks one how it is.
package struct NodeCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "node", abstract: "Run, configure and inspect a node.",
        subcommands: [
            Join.self, Config.self, Start.self, Status.self, Peers.self, Alerts.self,
            Dashboard.self,
        ])

    package init() {}

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status", abstract: "Show a node's sync status; -q prints its height.",
            discussion: "Example:\n  althing node status --watch")

        @Flag(help: "Print a line each second until interrupted.")
        var watch = false

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            while watch {
                let status = try await client.unverified(Routes.status).marked
                options.output.show(status, id: "\(status.height)") { [line(status.value)] }
                try await Task.sleep(for: .seconds(1))
            }
            let status = try await client.unverified(Routes.status).marked
            let isTable = !options.output.quiet && options.output.format == .table
            let health = isTable ? try? await client.reportedHealth() : nil
            options.output.show(status, id: "\(status.height)") {
                ["api        \(printable(client.displayedBase))"] + lines(status.value)
                    + (health.map(lines) ?? notices(status.value))
            }
        }

        private func line(_ status: StatusJSON) -> String {
            "height \(status.height)  view \(status.view)  peers \(status.peers.value)  "
                + printable(status.time) + start(status) + (status.halt == nil ? "" : "  halted")
                + (status.standstill.map { "  " + printable($0.message) } ?? "")
        }

        private func lines(_ status: StatusJSON) -> [String] {
            var lines = [
                "chain      \(printable(status.chainID))  genesis \(status.genesisHash)",
                "version    \(printable(status.version))",
                "height     \(status.height)  \(printable(status.time))" + start(status),
                "view       \(status.view)  epoch \(status.epoch)",
                "syncing    \(status.syncing)" + lag(status),
                "peers      \(status.peers.value)",
                "validator  \(validator(status.validator))",
                "node       \(printable(status.nodeID))",
            ]
            lines += status.checkpoint.map { ["checkpoint \($0)"] } ?? []
            if let snapshot = status.snapshot {
                lines.append(
                    "snapshot   block \(snapshot.height): \(snapshot.fetched.value) of "
                        + "\(snapshot.chunks.value) chunks downloaded")
            }
            if let oldest = status.oldestHeight, oldest > Height(1) {
                lines.append("blocks     stored from \(oldest) onward")
            }
            return lines
        }

        private func lines(_ health: HealthJSON) -> [String] {
            ["voting     \(health.votingText)"]
                + health.problems.flatMap {
                    [
                        printable($0.severity).padding(to: 11, gap: 1) + printable($0.message),
                        "what to do \(printable($0.advice))",
                    ]
                }
        }

        /// What the status itself reports, for a node whose health probe is not available.
        private func notices(_ status: StatusJSON) -> [String] {
            var lines: [String] = []
            if let absence = status.validator.absence {
                lines.append("elected    no: \(printable(absence.message))")
                lines += absence.advice.map { ["what to do \(printable($0))"] } ?? []
            }
            if let standstill = status.standstill {
                lines.append("stalled    \(printable(standstill.message))")
            }
            // Why the node stopped by itself, where that stands.
            if let halt = status.halt {
                lines.append("halt       \(printable(halt.message))")
                lines.append("what to do \(printable(halt.advice))")
            }
            return lines
        }

        /// Until when the node waits for the chain's first moment.
        private func start(_ status: StatusJSON) -> String {
            guard let time = status.startsAt else { return "" }
            return "  (waiting for the genesis time, \(WhenText.time(time)))"
        }

        /// How far a node is that has not all blocks yet.
        private func lag(_ status: StatusJSON) -> String {
            guard let all = status.networkHeight, all > status.height else { return "" }
            return "  \(status.height) of \(all) blocks"
        }

        private func validator(_ seat: StatusJSON.Seat) -> String {
            guard let index = seat.index else { return "no" }
            return "\(index)  \(seat.publicKey?.description ?? "-")"
                + (seat.watching ? "  (checking for a duplicate signer before voting)" : "")
        }
    }

    struct Peers: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "peers", abstract: "List the peers that a node is connected to.",
            discussion: "Example:\n  althing node peers")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let list = try await options.client().unverifiedList(Routes.peers, limit: 1_000).marked
            options.output.show(
                list: list, id: { printable($0.nodeID) },
                header: ["node", "address", "direction", "height"]
            ) { peer in
                [
                    printable(peer.nodeID), printable(peer.address), printable(peer.direction),
                    "\(peer.height)",
                ]
            }
        }
    }
}
