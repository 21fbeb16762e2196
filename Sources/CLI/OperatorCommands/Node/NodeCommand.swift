import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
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
                options.output.show(status, id: "\(status.height)") { [.text(line(status.value))] }
                try await Task.sleep(for: .seconds(1))
            }
            let status = try await client.unverified(Routes.status).marked
            let isTable = !options.output.quiet && options.output.format == .table
            let health = isTable ? try? await client.reportedHealth() : nil
            options.output.show(status, id: "\(status.height)") {
                lines(status.value, health, api: client.displayedBase)
                    + (health.map(problems) ?? notices(status.value))
            }
        }

        private func line(_ status: StatusJSON) -> String {
            "height \(status.height)  view \(status.view)  peers \(status.peers.value)  "
                + printable(status.time) + start(status) + (status.halt == nil ? "" : "  halted")
                + (status.standstill.map { "  " + printable($0.message) } ?? "")
        }

        private func lines(_ status: StatusJSON, _ health: HealthJSON?, api: String) -> [Line] {
            let seat = status.validator
            let role = health?.votingText ?? (seat.index == nil ? "no" : "has a seat")
            let isOverridden =
                options.node == nil && ProcessInfo.processInfo.environment["ALTHING_NODE"] != nil
            var lines: [Line] = [
                .title("node of \(printable(status.chainID)): \(state(status))"),
                .field("height", "\(status.height), of \(WhenText.print(at: status.timeMs))")
                    .verbose(if: status.startsAt != nil),
                .field("voting", role), .field("peers", "\(status.peers.value)"),
                .field("API", printable(api) + (isOverridden ? " (from $ALTHING_NODE)" : "")),
            ]
            lines +=
                [
                    .field("genesis", "\(status.genesisHash)"),
                    .field("node", printable(status.nodeID)), .field("validator", validator(seat)),
                    .field("view", "\(status.view), epoch \(status.epoch)"),
                    .field("version", printable(status.version)),
                ].verbose
            lines += status.checkpoint.map { [.field("checkpoint", "\($0)")] } ?? []
            if let snapshot = status.snapshot {
                lines.append(
                    .field(
                        "snapshot",
                        "block \(snapshot.height): \(snapshot.fetched.value) of "
                            + "\(snapshot.chunks.value) chunks downloaded"))
            }
            if let oldest = status.oldestHeight, oldest > Height(1) {
                lines.append(.field("blocks", "stored from \(oldest) onward"))
            }
            return lines
        }

        private func state(_ status: StatusJSON) -> String {
            if status.halt != nil { return "halted" }
            if let time = status.startsAt {
                return "waiting for the launch at \(WhenText.time(time))"
            }
            if status.syncing { return "syncing" + lag(status) }
            return status.standstill == nil ? "in sync" : "the chain has stalled"
        }

        /// The title already reports the wait for the launch.
        private func problems(_ health: HealthJSON) -> [Line] {
            health.problems.filter { $0.cause != HealthCause.genesis.rawValue }.flatMap {
                let (label, message) = (printable($0.severity), printable($0.message))
                return [
                    $0.severity == "info"
                        ? Line.field(label, message) : .warning(message, label: label),
                    .field("what to do", printable($0.advice)).hint,
                ]
            }
        }

        /// What the status itself reports, for a node whose health probe is not available.
        private func notices(_ status: StatusJSON) -> [Line] {
            var lines: [Line] = []
            if let absence = status.validator.absence {
                lines.append(.field("elected", "no: \(printable(absence.message))"))
                lines += absence.advice.map { [.field("what to do", printable($0)).hint] } ?? []
            }
            if let standstill = status.standstill {
                lines.append(.field("stalled", printable(standstill.message)))
            }
            // Why the node stopped by itself, where that stands.
            if let halt = status.halt {
                lines.append(.field("halt", printable(halt.message)))
                lines.append(.field("what to do", printable(halt.advice)).hint)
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
            return ", \(status.height) of \(all) blocks"
        }

        private func validator(_ seat: StatusJSON.Seat) -> String {
            guard let index = seat.index else { return "no" }
            return "\(index) \(seat.publicKey?.description ?? "-")"
                + (seat.watching ? " (checking for a duplicate signer before voting)" : "")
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
