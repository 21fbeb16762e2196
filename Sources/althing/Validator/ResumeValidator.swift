import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import Host
import Storage
import Terminal

extension ValidatorCommand {
    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume",
            abstract:
                "Resume voting after restoring a backup or losing the double-sign record.",
            discussion: """
                With an outdated record, the validator could double-sign and be slashed. This \
                command gets the current view from another validator's node. Your validator then \
                votes immediately, even if the chain is stalled without it, but for a few views it \
                skips votes that could conflict with earlier ones.

                Make sure that no other host runs with this key, now or later. If the chain is \
                stalled, all other validators must be running, because only one of them may have \
                seen your last vote. The command waits for them and lists any that are missing.

                Example:
                  althing validator resume --node-home ~/v5 --node http://10.0.0.2:7070
                """)

        /// Others may be a little further than the node that is asked, and the key one view more.
        private static let marginViews: UInt64 = 8

        @Option(help: "The validator's home directory; stop the node first.")
        var nodeHome: String

        @Flag(name: .shortAndLong, help: "Skip the confirmation.")
        var yes = false

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let home = NodeHome(nodeHome)
            try home.checkPresent()
            let genesis = try GenesisFile.readChecked(home.genesis)
            let key = try home.readKey(.consensus).publicKey
            let ownID = try home.readKey(.network).publicKey.hex
            try home.whileStopped {}
            let stoppedBy = Timestamp.now
            let client = try options.client()
            let status = try await standing(client, genesis, ownID, of: key, stoppedBy: stoppedBy)
            let mark = ResumeMark(
                epoch: status.epoch, first: status.view,
                last: status.view.advanced(by: Self.marginViews))
            guard
                yes
                    || Console.confirm(
                        "Are you sure that no other host uses, or will use, the key \(key)?")
            else {
                throw CommandError("confirm.declined", "nothing was changed", exit: .refused)
            }
            try home.whileStopped { try Self.write(mark, to: home.signedVotes) }
            options.output.show(
                JSON.object([
                    "publicKey": .string(key.hex),
                    "epoch": .number(mark.epoch.value),
                    "view": .number(mark.first.value),
                ]), id: key.hex
            ) {
                [
                    "the key \(key) will vote from view \(mark.first) of epoch \(mark.epoch)",
                    "next: " + Shell.command(["node", "start", "--home", home.path]),
                ]
            }
        }

        /// Where the key votes now, if it does.
        private func seat(of key: PublicKey, _ client: Client) async throws -> UInt16? {
            do {
                return try await client.get(Routes.validator, key.hex).seat?.index
            } catch let error as CommandError where error.exit == .notFound {
                return nil
            }
        }

        /// Where the chain is, once that is safe to go on from.
        private func standing(
            _ client: Client, _ genesis: Genesis, _ ownID: String, of key: PublicKey,
            stoppedBy: Timestamp
        ) async throws -> (epoch: Epoch, view: View) {
            var last: (epoch: Epoch, view: View)?
            var verdict = ResumeCheck.Verdict.waiting
            // An idle chain makes a block each minute at least.
            for second in 0..<90 {
                let before = verdict
                // Each epoch deals the seats anew, so an old index may be another validator's.
                let check = ResumeCheck(stoppedBy: stoppedBy, seat: try await seat(of: key, client))
                let status = try await client.get(Routes.status).value
                let now = try Self.place(in: status, genesis, ownID)
                verdict = check.judge(status)
                if !options.quiet, verdict != before || second == 3 { Self.note(verdict) }
                if verdict == .moving {
                    let block = try await client.get(Routes.block, "\(status.height)").value
                    if block.epoch == status.epoch, check.isInUse(in: block),
                        try await seat(of: key, client) == check.seat
                    {
                        throw Self.keyInUse
                    }
                }
                // The numbers of two epochs can stand in one answer as an epoch begins.
                if [.moving, .standing].contains(verdict), let last, last.epoch == now.epoch,
                    last.view <= now.view
                {
                    return now
                }
                last = now
                try await Task.sleep(for: .seconds(1))
            }
            switch verdict {
            case .missing(let monikers):
                throw CommandError(
                    "validator.others_missing", Self.standstill(without: monikers),
                    hint: "start those validators first: they may have the only copy of this "
                        + "key's last vote", exit: .refused)
            case .inUse: throw Self.keyInUse
            case .moving, .standing, .waiting:
                throw CommandError(
                    "validator.node_behind",
                    "the node has no new block and cannot tell which validators are online",
                    hint: Self.otherNode, exit: .refused)
            }
        }

        private static func standstill(without monikers: [String]) -> String {
            "the chain has stalled, and these validators are offline: "
                + monikers.joined(separator: ", ")
        }

        /// What the command waits for.
        private static func note(_ verdict: ResumeCheck.Verdict) {
            switch verdict {
            case .missing(let monikers):
                Console.note(standstill(without: monikers) + "; waiting for them ...")
            case .waiting:
                Console.note("waiting for a block or a report of the online validators ...")
            case .moving, .standing, .inUse: break
            }
        }

        private static let otherNode = "pass another validator's API: --node URL"

        private static let keyInUse = CommandError(
            "validator.key_in_use", "another host is voting with this key",
            hint: "find and stop it: two hosts with the same key double-sign and are slashed",
            exit: .refused)

        /// The view at work, as another node says that has all blocks.
        private static func place(
            in status: StatusJSON, _ genesis: Genesis, _ ownID: String
        ) throws -> (epoch: Epoch, view: View) {
            guard status.genesisHash == genesis.hash else {
                throw CommandError(
                    "validator.other_chain", "that node is on a different chain",
                    exit: .refused)
            }
            guard status.nodeID != ownID else {
                throw CommandError(
                    "validator.own_node", "that URL is this node itself",
                    hint: Self.otherNode, exit: .usage)
            }
            guard !status.syncing, status.halt == nil, status.view > .zero else {
                throw CommandError(
                    "validator.node_behind", "that node is not in sync",
                    hint: Self.otherNode, exit: .refused)
            }
            return (status.epoch, status.view)
        }

        private static func write(_ mark: ResumeMark, to path: String) throws {
            do throws(StorageError) {
                var record = try SignedVoteFile(
                    path: path, on: SystemFiles(), createIfMissing: false)
                record.resume(mark)
            } catch .missing {
                try create(path, mark)
            } catch .corruptLog(let path, let offset, let detail) {
                throw CommandError(
                    "signer.record_damaged",
                    StorageError.corruptLog(path: path, offset: offset, detail: detail).description,
                    hint: "move the file aside and try again", exit: .storage)
            } catch {
                throw CommandError("signer.record", error.description, exit: .storage)
            }
        }

        private static func create(_ path: String, _ mark: ResumeMark) throws {
            do throws(StorageError) {
                _ = try SignedVoteFile(path: path, on: SystemFiles(), resumed: mark)
            } catch {
                throw CommandError("signer.record", error.description, exit: .storage)
            }
        }
    }
}
