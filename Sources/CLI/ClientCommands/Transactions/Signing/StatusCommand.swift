import API
import ArgumentParser
import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import Terminal

extension TransactionCommand {
    package struct Status: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "status",
            abstract: "Check whether a transaction was executed, before you repeat it.",
            discussion: """
                The status is pending, succeeded, failed, expired, replaced or unknown; -q prints \
                only that word. For a file, copies with other signatures count too.

                Example:
                  althing tx status payment.json
                """)

        @Argument(help: "A hash, or a file from --save or --write-to.") var transaction: String
        @OptionGroup var options: ClientOptions

        package init() {}

        package func run() async throws {
            let (client, chain) = try await options.connect()
            let isFile = TransactionCommand.isFile(transaction)
            let signed =
                try await isFile
                ? TransactionCommand.saved(in: transaction, client, chain)
                : TransactionJournal(home: options.home)
                    .signed(TransactionCommand.digest(transaction), on: client)
            let answer: Answered<TransactionStatusJSON>
            if let signed {
                answer = try await client.checked(
                    try await client.status(of: signed), of: nil, signed.transaction, chain)
            } else {
                let hash = try TransactionCommand.digest(transaction)
                let claimed = try await client.unverified(Routes.transactionStatus, hash)
                answer = try await client.checked(claimed, of: hash, nil, chain)
            }
            let value = answer.value
            let isOpen = value.unused || value.status == .pending
            let open = isOpen && !isFile ? signed?.transaction : nil
            let note = isFile ? " (not submitted)" : " (not in this node's mempool)"
            options.output.show(answer, id: value.status.rawValue) {
                [
                    Line.field("status", "\(value.status.rawValue)" + (value.unused ? note : "")),
                    value.hash.map {
                        Line.field(value.status == .replaced ? "by" : "hash", $0.hex)
                    },
                    .text(printable(value.detail)),
                ].compactMap(\.self) + (open.map(advice) ?? [])
            }
        }

        /// For a signature that a node has seen, and may have kept.
        private func advice(for open: Transaction) -> [Line] {
            [
                "It can still execute until block \(open.validUntil), so do not create a new one.",
                "to resubmit it: " + NextCommand.text(["tx", "wait", transaction]),
                "to cancel it: " + NextCommand.text(["tx", "cancel", transaction]),
            ].map { .sentence($0).hint }
        }
    }

    /// Whether an argument names a file rather than a hash.
    static func isFile(_ argument: String) -> Bool {
        (try? digest(argument)) == nil
            && (FileManager.default.fileExists(atPath: argument) || argument.contains("."))
    }

    /// Reads the one transaction of a file from `--save` or `--write-to`.
    static func saved(in file: String, _ client: Client, _ chain: ChainInfo) async throws
        -> SignedTransaction
    {
        let bytes = try GivenText.bytes(fileOrInput: file, atMost: GivenText.smallBytesMax)
        if let shared = try SharedTransaction(file: file, bytes) {
            return shared.signed(try await shared.parties(client, chain))
                ?? SignedTransaction(transaction: shared.transaction, signatures: [])
        }
        let all = Submit.transactions(in: bytes)
        guard all.count == 1, let signed = try? SignedTransaction(decoding: all[0]),
            signed.transaction.chainID == chain.chainID
        else {
            throw CommandError(
                "tx.malformed", "\(file) is not a single transaction of \(chain.chainID)",
                hint: "name a file that --save or --write-to wrote for one sender", exit: .usage)
        }
        return signed
    }
}

extension Client {
    /// The error for a saved transaction that waits for an earlier file; nil if it does not.
    func orderError(for transaction: Transaction) async -> CommandError? {
        let unsigned = SignedTransaction(transaction: transaction, signatures: [])
        guard transaction.lane != 0, transaction.sequence > 0,
            (try? await status(of: unsigned).unmarked(.ledgerChecksIt).queued) == true
        else { return nil }
        return CommandError(
            "tx.queued",
            "the file with lane \(transaction.lane) and sequence \(transaction.sequence - 1) must "
                + "be submitted or cancelled first",
            hint: "nothing was sent; `tx show FILE` shows each file's lane", exit: .refused)
    }

    /// Throws if the code of a saved transaction's dry run means that it can never be submitted.
    func checkIsUsable(_ transaction: Transaction, dryRun code: String?) async throws {
        let outdated = ["account.rights_changed", "account.rights_version_missing"]
        guard let code, (outdated + ["tx.expired", "tx.sequence_too_low"]).contains(code) else {
            return
        }
        let unsigned = SignedTransaction(transaction: transaction, signatures: [])
        var found = TransactionStatusJSON(.unknown)
        if let claimed = try? await status(of: unsigned) {
            found = try await checked(claimed, of: nil, transaction, ChainInfo(self)).value
        }
        let source = isChecked && found.status != .expired ? "the node reports that " : ""
        if outdated.contains(code), found.hash == nil {
            throw CommandError(
                code, "the file was not signed for the account's current keys and guardians",
                hint: "review them with `account show`, then write a new file")
        }
        let message =
            switch found.status {
            case .succeeded: "this transaction or a copy of it was sent, and succeeded"
            case .failed: "this transaction or a copy of it was sent, and failed"
            case .replaced: "the transaction was cancelled or replaced"
            case .expired, .pending, .unknown:
                source
                    + (code == "tx.expired"
                        ? "the file has expired" : "the file's sequence is used")
            }
        let show = found.hash.map { " See: " + NextCommand.text(["tx", "show", $0.hex]) }
        throw CommandError(code, message, hint: printable(found.detail) + (show ?? ""))
    }
}
