import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal

/// The flags of every command that asks a node.
package final class ClientOptions: ParsableArguments {
    @Option(
        help: """
            The node's API, like http://127.0.0.1:7070 (default: $ALTHING_NODE or the profile).
            """)
    package var node: String?

    @Option(
        help: "The keystore and profile directory (default: $ALTHING_HOME or ~/.althing/default).")
    package var home: String?

    @Flag(
        inversion: .prefixedNo,
        help: "Verify responses with the light client; --no-verify trusts the node.")
    var verify = true

    @Option(
        help: """
            Pin this EPOCH:HASH of your chain, which `althing node status` prints for a node that \
            you trust.
            """)
    package var checkpoint: String?

    @Option(help: "A second node's API, used to cross-check verified blocks and detect a fork.")
    var witness: String?

    @OptionGroup package var output: OutputOptions

    package init() {}

    package var format: OutputFormat { output.format }

    package var quiet: Bool { output.quiet }

    package var verbose: Bool { output.verbose }

    /// - Parameter needsFreshBlock: false only for commands that must work on a stalled chain, or
    ///   with an expired pin. They still verify signatures and the chain, and print a warning.
    package func client(needsFreshBlock: Bool = true) throws -> Client {
        DevnetClock.adopt(home: home)
        return try Client(base: address(), check: check(needsFreshBlock: needsFreshBlock))
            .warningOfLag
    }

    /// For responses that the caller verifies itself, or that describe only the node.
    package func unverifiedClient() throws -> Client { try client().trusting }

    private func check(needsFreshBlock: Bool) throws -> AnswerCheck? {
        let checkpoint = try checkpoint.map { text in
            guard let checkpoint = Checkpoint(text) else {
                throw CommandError(
                    "checkpoint.invalid", "`\(printable(text))` is not a checkpoint",
                    hint: "expected EPOCH:HASH, such as 12:3f0c…", exit: .usage)
            }
            return checkpoint
        }
        guard witness == nil || verify else {
            throw ValidationError("--witness cannot be used with --no-verify")
        }
        guard verify else { return nil }
        return AnswerCheck(
            home: Home.path(home), needsFreshBlock: needsFreshBlock, from: checkpoint,
            witness: try witness.map { Witness(node: try Client(base: $0)) })
    }

    /// A client, and what its node says of the chain.
    package func connect(needsFreshBlock: Bool = true) async throws -> (Client, ChainInfo) {
        let client = try client(needsFreshBlock: needsFreshBlock)
        let answer = try await client.get(Routes.chain).value
        return (client, try await ChainInfo(answer, committeesFrom: client))
    }

    /// The flag's, else $ALTHING_NODE, else the profile's, else that of the home's own node.
    package func address() throws -> String {
        if let given = node ?? ProcessInfo.processInfo.environment["ALTHING_NODE"] { return given }
        return try Profile.read(home: home).node ?? Profile.ownNode(home: home)
            ?? Profile.defaultNode
    }
}

package enum WaitFor: String, CaseIterable, ExpressibleByArgument {
    /// Return as soon as the node took the bytes in.
    case none
    /// Return when the transaction is in the node's mempool.
    case pool
    /// Return when a finalized block contains it.
    case final
}

/// The flags of every command that sends a transaction.
package final class WriteOptions: ParsableArguments {
    @OptionGroup package var client: ClientOptions

    @Option(
        name: .customLong("from"),
        help: "The sender's name or address (default: the profile).")
    package var sender: String?

    @Option(
        name: .customLong("as"),
        help: ArgumentHelp(
            "Open a motion of this committee; --from is a member.",
            valueName: "committee"))
    package var committee: String?

    @Option(help: "The motion's public title (default: the memo, or the type of its actions).")
    package var motionTitle: String?

    @Option(help: "How long the motion stays open, at most 30d (default: 14d).")
    var motionLifetime: String?

    @Option(
        name: .customLong("key"),
        help: "Comma-separated signing keys (default: the account's keys in the keystore).")
    var signingKeys: String?

    @Option(help: "Another account that pays the fee; it must also sign.")
    package var feePayer: String?

    @Flag(name: .shortAndLong, help: "Skip the confirmation.")
    package var yes = false

    @Flag(help: "Show what would happen, and send nothing.")
    package var dryRun = false

    @Option(
        help: """
            Write the signed transaction to this file for `tx submit` instead of sending it; - is \
            standard output.
            """)
    var writeTo: String?

    @Option(
        help: ArgumentHelp("Write a multisig or offline signing file instead.", valueName: "file"))
    package var save: String?

    @Option(
        help: """
            How long a saved transaction is valid, like 2h (default: 7d). Before protocol version \
            3 this is counted in blocks, and lasts much longer on a quiet chain.
            """)
    var valid: String?

    @Option(help: "What to wait for: none, pool (the mempool) or final.")
    package var wait: WaitFor = .final

    @Option(help: "How long to wait, like 30s.")
    var timeout = "60s"

    @Option(
        help: "The maximum fee, like 0.001alt; higher fees get priority (default: an estimate).")
    var fee: String?

    @Option(help: "Refuse to pay more than this fee, like 0.01alt.")
    var feeLimit: String?

    @Option(help: "A public note, at most 256 bytes.")
    package var memo = ""

    @OptionGroup package var password: PasswordOptions

    package init() {}

    /// Whether anything is sent at all.
    package var sends: Bool { !dryRun && file == nil }

    /// Where the transaction is written instead.
    package var file: String? { save ?? writeTo }

    package func validate() throws {
        guard valid == nil || file != nil else {
            throw ValidationError("--valid needs --save or --write-to")
        }
        guard save == nil || writeTo == nil else {
            throw ValidationError("pass --save or --write-to, not both")
        }
        guard memo.utf8.count <= Limits.memoBytesMax else {
            throw ValidationError(
                "--memo is limited to \(Limits.memoBytesMax) bytes, but has \(memo.utf8.count)")
        }
    }

    /// Writes lines for the person, unless only the id is wanted.
    package func note(_ lines: [Line]) { client.output.note(lines) }

    package func note(_ text: String...) { note(text.map { Line.text($0).hint }) }

    /// The flag's, or the profile's.
    package func from() throws -> String {
        if let from = try sender ?? Profile.read(home: client.home).from { return from }
        let names = (try? Keystore.open(home: client.home).accountNames()) ?? []
        let new = NextCommand.text(["keys", "new", "NAME"], isOfHome: true)
        let keep = NextCommand.text(["profile", "set", "--from", "NAME"], isOfHome: true)
        throw CommandError(
            "from.missing", "no signing key is selected",
            hint: names.isEmpty
                ? "create one: `\(new)`"
                : "pass --from with one of \(names.prefix(8).joined(separator: ", ")); `\(keep)` "
                    + "sets a default", exit: .usage)
    }

    /// The account whose actions these are, as the user named it: `--as`, or else the sender.
    package func actor() throws -> String { try committee ?? from() }

    /// For commands that no motion can contain.
    package func refuseCommittee() throws {
        guard committee == nil else { throw CommandError.notAllowedInMotion }
    }

    package func timeoutMilliseconds() throws -> UInt64 {
        try DurationHint.parse(timeout, "--timeout", code: "timeout.invalid")
    }
}
