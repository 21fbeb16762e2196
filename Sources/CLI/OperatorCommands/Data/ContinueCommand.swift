import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import Host
import KeyTool
import Ledger
import Node
import StateTree
import Storage
import Terminal

/// `althing genesis`: the commands of the tools package, and one that needs a database.
package struct GenesisCommands: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "genesis", abstract: GenesisCommand.configuration.abstract,
        subcommands: GenesisCommand.configuration.subcommands + [ContinueCommand.self])

    package init() {}
}

/// `althing genesis continue` (<doc:RecoverAChain#Restart-the-chain-from-a-snapshot>).
struct ContinueCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "continue",
        abstract: "Restart a halted chain from its last finalized state, without lost validators.",
        discussion: """
            Use this hard fork if the chain has permanently lost a third or more of its voting \
            power. The same block and validator list always produce the same genesis; compare its \
            hash with the other operators.

            Example:
              althing genesis continue last.snapshot --without v3,v4 --write-to new.json
            """)

    @Argument(help: "The last finalized state, from `snapshot create`.")
    var snapshot: String

    @Option(help: "The halted chain's genesis file.")
    var genesis = "genesis.json"

    @Option(help: "The validators to remove: comma-separated monikers or operator addresses.")
    var without: [String]

    @Option(help: "The new genesis file.")
    var writeTo: String

    @OptionGroup var output: OutputOptions

    func run() throws {
        guard !FileManager.default.fileExists(atPath: writeTo) else {
            throw CommandError("file.exists", "\(writeTo) already exists", exit: .refused)
        }
        let old = try GenesisFile.readChecked(genesis)
        let file = try SnapshotFile(snapshot)
        // Beside the new file, since the folder for temporary files may be small.
        let path = "\(writeTo).state-\(getpid())"
        defer { try? FileManager.default.removeItem(atPath: path) }
        guard let database = try? Database(path: path) else {
            throw CommandError("file.write", "cannot write \(writeTo)")
        }
        let blocks = BlockStore(NodeTables(database: database))
        if old.continuation?.follows(file.manifest.header) != true {
            try file.install(of: old, checkpoint: nil, into: blocks)
        }
        guard let state = blocks.tables.state() else {
            throw CommandError(
                "snapshot.unproven", "\(genesis) already continues \(snapshot)",
                hint: "pass the genesis of the chain that produced the snapshot: --genesis FILE",
                exit: .refused
            )
        }
        guard Queries.unknownVersion(to: SoftwareVersions(), over: state) == nil else {
            throw CommandError(
                "node.outdated", "this binary does not support the chain's protocol version",
                exit: .refused)
        }
        let header = file.manifest.header
        let absent = try operators(over: state, prefix: old.prefix)
        // The time that the chain has stood still counts as that, with its first new block.
        let new = Ledger.genesis(
            after: header, without: absent, at: header.timestamp.advanced(by: 1), over: state)
        guard let seats = new.continuation?.seats, !seats.isEmpty else {
            throw CommandError("genesis.no_validator", "no elected validator is left", exit: .usage)
        }
        try GenesisFile.write(new, to: writeTo)
        report(new, seats, after: header)
    }

    private func operators(over state: Snapshot, prefix: String) throws -> [Address] {
        let records = Queries.validators(over: state, limit: .max)
        let names = without.flatMap { $0.split(separator: ",") }
            .map { $0.trimmingCharacters(in: .whitespaces) }
        let epoch = Queries.epoch(over: state).advanced(by: 1)
        let next = (Queries.validatorSet(of: epoch, over: state)?.validators ?? [])
            .compactMap { Queries.validator(key: $0.key, over: state) }
        let found = try names.map { name in
            let address = Address(given: name, prefix: prefix)
            let named = records.filter { $0.moniker == name || $0.operatorAddress == address }
            guard named.count == 1, let record = named.first else {
                throw CommandError(
                    "validator.not_found",
                    "\(named.isEmpty ? "no" : "more than one") validator is named "
                        + "`\(printable(name))`",
                    hint: named.isEmpty
                        ? didYouMean(name, in: records.map(\.moniker)) : "use the operator address",
                    exit: .notFound)
            }
            return record
        }
        guard !found.isEmpty, found.count <= Continuation.absentMax else {
            throw ValidationError("--without takes 1 to \(Continuation.absentMax) validators")
        }
        // Naming one that is in jail and has no seat changes nothing, so it changes no hash.
        let changed = found.filter { $0.jail == nil || next.contains($0) }
        return Array(Set(changed.map(\.operatorAddress)))
    }

    private func report(_ new: Genesis, _ seats: [Continuation.Seat], after header: Header) {
        let total = seats.reduce(0) { $0 + $1.validator.power }
        let json = JSON.object([
            "hash": .string(new.hash.hex), "height": .string("\(header.height)"),
            "blockHash": .string(header.hash.hex), "stateRoot": .string(header.stateRoot.hex),
            "validators": .array(seats.map { .string($0.moniker) }),
        ])
        output.show(json, id: new.hash.hex) {
            let names = seats.map {
                "\(printable($0.moniker)) \(PercentText.print($0.validator.power, of: total))"
            }
            return [
                "after       block \(header.height)", "block       \(header.hash)",
                "validators  " + names.joined(separator: ", "), "hash        \(new.hash)",
            ]
        }
        let restore = ["snapshot", "restore", snapshot, "--genesis", writeTo, "--home", "HOME"]
        output.note([
            "Compare the hash with the other operators. Then each operator stops their node and "
                + "runs:",
            "  " + Shell.command(restore),
        ])
    }
}
