import API
import AlthingClient
import ArgumentParser
import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import Terminal

/// `althing tx`: transactions that were sent, or made elsewhere.
package struct TransactionCommand: Decodable {
    package init() {}

    package struct Show: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a transaction and its result, or review a saved file.",
            discussion: "Example:\n  althing tx show 5f0c…")

        @Argument(help: "A transaction hash, or a file from --save.")
        var hash: String

        @OptionGroup var reading: ReadingOptions

        package init() {}

        package func run() async throws {
            let options = reading.client
            if TransactionCommand.isFile(hash) {
                let shared = try SharedTransaction(file: hash)
                let view = try await SignerView(of: shared, reading)
                try await view.show(shared)
                for one in shared.invalid { Console.note("warning: \(one) is not valid") }
                return view.report(shared, in: hash, options.output)
            }
            let hash = try TransactionCommand.digest(hash)
            let client = try options.client()
            let chain = try await ChainInfo(client)
            let transaction = try await client.transaction(hash, chain)
            let interfaces = await client.interfaces(for: transaction.actions)
            let view = TransactionView(
                chain: chain, names: await options.names(in: transaction.value, client, chain),
                book: try await AssetBook(chain).adding(
                    in: transaction.actions, interfaces, client
                ).adding(in: transaction.events, client),
                interfaces: interfaces)
            options.output.show(transaction, id: hash.hex) { view.lines(transaction.value) }
        }
    }

    package struct Wait: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "wait",
            abstract: "Wait until a transaction is final; the exit code is its result.",
            discussion: "Example:\n  althing tx wait 5f0c… --timeout 30s")

        @Argument(help: "The transaction's hash.")
        var hash: String

        @Option(help: "How long to wait, like 30s.")
        var timeout = "60s"

        @OptionGroup var options: ClientOptions

        package init() {}

        package func run() async throws {
            let hash = try TransactionCommand.digest(hash)
            let client = try options.client()
            let milliseconds = try DurationHint.parse(
                timeout, "--timeout", code: "timeout.invalid")
            let waiter = TransactionWaiter(client: client, timeoutMilliseconds: milliseconds)
            let journal = TransactionJournal(home: options.home)
            journal.reopen(hash)
            let sent = try await client.lookingUp(hash) {
                try await journal.signed(hash, on: client)
            }
            let executed = try await executedCopy(of: sent, client) ?? hash
            do {
                let (result, chain) = try await waiter.confirmedResult(
                    of: executed, sent: executed == hash ? sent : nil)
                TransactionView(chain: chain).showResult(result, options)
                journal.remove(hash)
                if let sent { journal.removeCopies(of: sent.transaction, on: chain) }
                try TransactionView.checkSuccess(result.value)
            } catch let error as CommandError {
                journal.markRefused(hash, by: error)
                throw error
            }
        }

        /// The hash under which the transaction executed with other signatures, if it did.
        private func executedCopy(of sent: SignedTransaction?, _ client: Client) async throws
            -> Digest?
        {
            guard let sent,
                let found = try? await client.status(of: sent).unmarked(.checkedLocally).value,
                [.succeeded, .failed].contains(found.status), let copy = found.hash, copy != sent.id
            else { return nil }
            guard client.isChecked else { return copy }
            let proven = try await client.verifiedReceipt(of: copy)
            return proven?.signed.transaction == sent.transaction ? copy : nil
        }
    }

    package struct Submit: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "submit",
            abstract: "Submit signed transactions from a file; does not wait.",
            discussion: """
                Examples:
                  althing tx submit signed.hex
                  althing tx wait $(althing tx submit signed.hex -q)
                """)

        @Argument(
            help: """
                A file with one binary transaction, or one hexadecimal transaction per line; - is \
                standard input.
                """)
        var file: String

        @Flag(help: "Submit a --save file even if its dry run fails, which uses up its signatures.")
        var force = false

        @OptionGroup var options: ClientOptions

        package init() {}

        package func run() async throws {
            let all = try await read().map { bytes in
                do {
                    return try SignedTransaction(decoding: bytes)
                } catch {
                    throw CommandError(
                        "tx.malformed", "\(file) is not a signed transaction: \(error)",
                        hint: "create one: althing send TO AMOUNT --from NAME --write-to FILE",
                        exit: .usage)
                }
            }
            // Stopping a thief needs neither a journal nor a fresh block.
            let isDefensive = all.allSatisfy(\.transaction.isDefensive)
            let client = try options.client(needsFreshBlock: !isDefensive)
            let journal = TransactionJournal(home: options.home)
            let chain = isDefensive ? nil : try await ChainInfo(client)
            if let chain, let other = all.first(where: { $0.transaction.chainID != chain.chainID })
            {
                throw CommandError(
                    "tx.wrong_chain",
                    "the transaction is for \(other.transaction.chainID), not \(chain.chainID)",
                    hint: "nothing was sent. Use a node of that chain, or sign it again",
                    exit: .refused)
            }
            for signed in all {
                let json = JSON.object(["hash": .string(signed.id.hex)])
                let show = {
                    options.output.show(json, id: signed.id.hex) {
                        [Line.field("hash", "\(signed.id)")]
                    }
                }
                // A script waits for the hash that -q prints, so it gets none of a refused one.
                if !options.quiet { show() }
                let earlier = try await earlierResult(of: signed, client)
                if let earlier, earlier.status == "failed" {
                    Console.note("this transaction has already failed; a retry needs a new file")
                    try TransactionView.checkSuccess(earlier)
                } else if earlier != nil {
                    options.output.note(
                        "this transaction has already succeeded; it is not repeated")
                }
                if earlier == nil, let chain { try journal.record(signed, on: chain) }
                do {
                    try await client.send(signed)
                } catch let error as CommandError {
                    journal.markRefused(signed.id, by: error)
                    try await client.checkIsUsable(signed.transaction, dryRun: error.code)
                    throw earlier == nil && chain != nil ? error.doubting(signed.id) : error
                }
                journal.accept(signed.id)
                if options.quiet { show() }
                for address in signed.transaction.createdAccounts {
                    let text = try await ChainInfo(client).text(address)
                    options.output.note(
                        "once the transaction is final, the new account is \(text)")
                }
            }
            if options.format == .table { options.output.note(TransactionView.submitted) }
        }

        /// Nil unless the node reports that the transaction is in a block already.
        private func earlierResult(of signed: SignedTransaction, _ client: Client) async throws
            -> TransactionJSON?
        {
            let claimed = try? await client.unverified(Routes.transaction, signed.id)
                .unmarked(.checkedLocally)
            guard let claimed, claimed.height != nil || claimed.status == "failed" else {
                return nil
            }
            return try await client.lookingUp(signed.id) {
                let chain = try await ChainInfo(client)
                return
                    try await client
                    .confirm(claimed, of: signed.id, sent: signed.transaction, chain).value
            }
        }

        private func read() async throws -> [[UInt8]] {
            let bytes = try GivenText.bytes(fileOrInput: file, atMost: GivenText.smallBytesMax)
            guard let shared = try SharedTransaction(file: file, bytes) else {
                return Submit.transactions(in: bytes)
            }
            try shared.checkIsWhole(file)
            let (client, chain) = try await options.connect(
                needsFreshBlock: !shared.transaction.isDefensive)
            let parties = try await shared.parties(client, chain)
            let trial = try await client.simulate(shared.transaction).unmarked(.ledgerChecksIt)
            guard let signed = shared.signed(parties) else {
                try await client.checkIsUsable(shared.transaction, dryRun: trial.code)
                let names = NameBook(chain, home: options.home)
                let missing = parties.missing(beside: shared.keys, for: shared.transaction, names)
                throw CommandError(
                    "tx.signatures_missing",
                    "more signatures are needed " + missing.joined(separator: "; "),
                    hint: "each signer adds a signature with `tx sign`", exit: .refused)
            }
            // The very same bytes may be sent again: a script asks so what became of them.
            if trial.code != "ok",
                (try? await client.unverified(Routes.transaction, signed.id).unmarked(.advice))
                    == nil
            {
                try await client.checkIsUsable(shared.transaction, dryRun: trial.code)
                if let error = failure(of: trial.value) { throw error }
            }
            if !force, let error = await client.orderError(for: shared.transaction) { throw error }
            return [signed.encoded()]
        }

        private func failure(of trial: SimulationJSON) -> CommandError? {
            guard trial.code != "ok", !force else { return nil }
            return CommandError(
                printable(trial.code), printable(trial.error ?? "the transaction would fail"),
                hint: (trial.hint.map { printable($0) + " " } ?? "")
                    + "Nothing was sent, so you can submit the same file later.")
        }

        /// The bytes of each transaction.
        static func transactions(in bytes: [UInt8]) -> [[UInt8]] {
            let lines = GivenText.decode(bytes)?.trimmingInvisible
                .split(whereSeparator: \.isWhitespace)
                .map { [UInt8](hex: $0.lowercased()) }
            guard let lines, !lines.isEmpty, !lines.contains(nil) else { return [bytes] }
            return lines.compactMap(\.self)
        }
    }

    static func digest(_ text: String) throws -> Digest {
        guard let digest = Digest(hex: text.trimmingInvisible.lowercased()) else {
            throw CommandError(
                "hash.invalid", "`\(text)` is not a hash",
                hint: "a hash has 64 hexadecimal digits", exit: .usage)
        }
        return digest
    }
}
