import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import Ledger
import Storage
import Terminal
import Texts

/// `althing genesis`: the commands of the tools package, and those that restart a chain.
package struct GenesisCommands: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "genesis", abstract: GenesisCommand.configuration.abstract,
        groupedSubcommands: [
            CommandGroup(
                name: "Founding",
                subcommands: [GenesisCommand.create, GenesisCommand.Entry.self]
                    + GenesisCommand.reviewing),
            CommandGroup(name: "Manual editing", subcommands: GenesisCommand.editing),
            CommandGroup(
                name: "Chain restart",
                subcommands: [ReplaceKeyCommand.self, ContinueCommand.self, FollowCommand.self]),
        ])

    package init() {}
}

/// `althing genesis continue` (<doc:RecoverAChain#Restart-the-chain-from-a-snapshot>).
struct ContinueCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "continue",
        abstract: "Restart a halted chain from a finalized state, with optional amendments.",
        discussion: """
            Use this hard fork after losing a third of the voting power, or after an exploit or a \
            halting bug. The same block and options always produce the same genesis; compare its \
            hash with the other operators.

            Example:
              althing genesis continue last.snapshot --without v3,v4 --write-to new.json
            """)

    @Argument(help: "The state to restart from, from `snapshot create`.")
    var snapshot: String

    @Option(help: "The halted chain's genesis file.")
    var genesis = "genesis.json"

    @Option(help: "Jail these validators: comma-separated monikers or operator addresses.")
    var without: [String] = []

    @Option(help: "Remove these validators permanently, and unbond their self-bonds.")
    var retire: [String] = []

    @Flag(
        inversion: .prefixedNo,
        help: "Whether stake that has just been redelegated from those validators keeps its power.")
    var keepMovedStake: Bool?

    @Option(help: "Replace a consensus key, with a file from `genesis replace-key`. Repeatable.")
    var replaceKey: [String] = []

    @Option(help: "Pause modules for up to 7 days, like contracts=7d,transfers=12h.")
    var pause: [String] = []

    @Option(help: "Cancel these proposals, and make their deposits refundable.")
    var cancel: [String] = []

    @Option(help: "The new genesis file.")
    var writeTo: String

    @OptionGroup var output: OutputOptions

    func validate() throws {
        guard keepMovedStake == nil || !(without + retire).isEmpty else {
            throw ValidationError("--keep-moved-stake needs --without or --retire")
        }
    }

    func run() throws {
        let fixed = try items(pause).map(Self.pause) + items(cancel).map(Self.cancellation)
        try RestartState.read(snapshot, genesis: genesis, beside: writeTo) { old in
            let retired = Set(try items(retire).map { try old.validator($0).operatorAddress })
            let absent = Set(try items(without).map { try old.validator($0).operatorAddress })
            let amendments =
                try fixed + retired.map(Amendment.retire)
                + replaceKey.map { try replacement(in: $0, old) }
            var terms = Continuation.Terms(
                amendments: Array(Set(amendments)), ancestors: old.genesis.lineage)
            terms.deactivatesMovedStake = keepMovedStake != true
            guard absent.count <= Continuation.absentMax,
                terms.amendments.count <= Continuation.Terms.amendmentsMax,
                terms.ancestors.count <= Continuation.Terms.ancestorsMax
            else { throw ValidationError("too many validators or amendments for one restart") }
            // The outage counts as a stall of the first new block.
            let new = Ledger.genesis(
                after: old.header, without: Array(absent.subtracting(retired)), terms: terms,
                at: old.header.timestamp.advanced(by: 1), over: old.state)
            guard let restart = new.continuation, !restart.seats.isEmpty else {
                throw CommandError(
                    "genesis.no_validator", "no elected validator is left",
                    hint: "keep at least one; `genesis replace-key` replaces a lost consensus key",
                    exit: .usage)
            }
            let execution = try check(new, old)
            let review = RestartReview(new, restart, execution, old: old)
            // Either choice can hand the chain to one validator, and no rule can tell which does.
            if keepMovedStake == nil, let moved = review.movedStake {
                throw CommandError(
                    "genesis.moved_stake", moved,
                    hint: "pass --keep-moved-stake if its owners fled a failing validator, or "
                        + "--no-keep-moved-stake if they backed the halt; nothing was written",
                    exit: .usage)
            }
            try GenesisFile.write(new, to: writeTo)
            report(new, restart, review)
        }
    }

    private func items(_ values: [String]) -> [String] {
        values.flatMap { $0.split(separator: ",") }.map { $0.trimmingCharacters(in: .whitespaces) }
    }

    private static func pause(_ text: String) throws -> Amendment {
        let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
        guard parts.count == 2, let duration = try? DurationText.parse(parts[1]),
            (1...ModulePause.durationMax).contains(duration)
        else { throw ValidationError("--pause takes MODULE=DURATION, up to 7d, like contracts=7d") }
        return .pause(
            ModulePause(module: try PausableModule(argument: parts[0]), duration: duration))
    }

    private static func cancellation(_ text: String) throws -> Amendment {
        guard let id = UInt64(text), id > 0 else {
            throw ValidationError("--cancel takes proposal numbers, like 12,13")
        }
        return .cancel(ProposalID(id))
    }

    private func replacement(in file: String, _ old: RestartState) throws -> Amendment {
        let shared: SharedTransaction
        do {
            shared = try SharedTransaction(file: file)
            try shared.checkIsWhole(file)
        } catch let error as CommandError where error.code == "tx.malformed" {
            throw CommandError(
                error.code, "\(file) is not an intact file from `genesis replace-key`",
                hint: "ask the operator for the file again", exit: error.exit)
        }
        let memo = String(decoding: shared.transaction.memo, as: UTF8.self)
        guard shared.genesisHash == old.genesis.hash, memo.hasSuffix(old.header.hash.hex) else {
            throw CommandError(
                "tx.wrong_chain", "\(file) is not a key replacement for block \(old.header.height)",
                hint: "the operator must run `genesis replace-key` with this snapshot",
                exit: .refused)
        }
        guard let signed = old.signed(shared) else {
            throw CommandError(
                "tx.wrong_signers", "\(file) lacks the operator's signatures",
                hint: "each missing signer runs "
                    + Shell.command(["tx", "sign", file, "--key", "NAME", "--offline"]),
                exit: .refused)
        }
        return .replaceKey(signed)
    }

    /// Executes the restart, as every node will.
    private func check(_ new: Genesis, _ old: RestartState) throws -> BlockExecution {
        let amendments = new.continuation?.terms?.amendments ?? []
        func refuse(_ path: String, _ reason: String) -> CommandError {
            let index = amendments.indices.first { path == "continues.amendments[\($0)]" }
            let subject = index.map {
                Renderer().render([new.summary(of: amendments[$0])]).joined().replacing(
                    "  ", with: " ")
            }
            return CommandError(
                "genesis.invalid", "\(subject ?? path): \(reason)", hint: "nothing was written",
                exit: .refused)
        }
        if let problem = new.check().first { throw refuse(problem.path, problem.message) }
        do {
            return try Ledger.found(new, after: old.header, over: old.state)
        } catch {
            let reason = error.rejection.map {
                ReasonJSON($0.reason, ChainDescription(old.genesis), DeadlineDates(stood: 0))
                    .message
            }
            throw refuse(error.path, reason ?? "this state cannot execute its next block")
        }
    }

    private func report(_ new: Genesis, _ restart: Continuation, _ review: RestartReview) {
        let warnings = review.warnings
        let json = JSON.object([
            "hash": .string(new.hash.hex), "height": .string("\(restart.height)"),
            "blockHash": .string(restart.blockHash.hex),
            "stateRoot": .string(restart.stateRoot.hex),
            "validators": .array(restart.seats.map { .string($0.moniker) }),
            "warnings": .array(warnings.map(JSON.string)),
        ])
        output.show(json, id: new.hash.hex) {
            [
                Line.field("after", "block \(restart.height)"),
                .field("block", "\(restart.blockHash)"),
            ]
                + new.restartSummary + review.lines + [Line.field("hash", "\(new.hash)")]
        }
        let restore = ["snapshot", "restore", snapshot, "--genesis", writeTo, "--home", "HOME"]
        for warning in warnings { output.note("warning: " + warning) }
        output.note(
            "Everything after block \(restart.height) is undone, so keys that were revoked "
                + "later work again.",
            "Compare the hash with the other operators. Then each operator stops their node "
                + "and runs:",
            "  " + Shell.command(restore))
    }
}
