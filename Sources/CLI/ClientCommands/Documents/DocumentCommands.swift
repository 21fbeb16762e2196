import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import KeyTool
import Terminal

extension GovernanceCommand {
    struct Attach: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "attach",
            abstract: "Upload a proposal's documents to a node.",
            discussion: """
                `gov propose --attach` uploads them automatically. Anybody who has the files can \
                upload them again, without a key.

                Example:
                  althing gov attach 1 budget.csv
                """)

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Argument(help: "One or more of the original files.")
        var files: [String]

        // Peers that have long found nothing ask once a minute.
        @Option(help: "How long to wait until three peers have them, like 30s.")
        var timeout = "2m"

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let time = try DurationHint.parse(timeout, "--timeout", code: "timeout.invalid")
            let held = try await Attachments(reading: files).send(
                of: id, to: try options.client(), patience: .milliseconds(Int64(clamping: time)),
                options.output)
            for one in held {
                options.output.show(one, id: one.root.hex) { [] }
            }
        }
    }

    struct Fetch: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "fetch",
            abstract: "Download a proposal's document and verify its hash.",
            discussion: """
                Anybody can attach a document. Treat it like an untrusted email attachment.

                Example:
                  althing gov fetch 1 budget.csv --to copy.csv
                """)

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Argument(help: "The document's number from 1, or its name.")
        var document: String

        @Option(help: "The file to create (default: proposal-ID-NAME).")
        var to: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            let wanted = try find(in: try await client.get(Routes.proposal, id).documents ?? [])
            let bytes = try await client.bytes(Routes.document, wanted.root, wanted.length)
            guard WholeDocument(name: wanted.name, bytes: bytes)?.document == wanted.value else {
                throw CommandError(
                    "document.differs", "the downloaded file does not match the hash on chain",
                    hint: "nothing was saved; try another --node", exit: .refused)
            }
            let path = to ?? Self.fileName(of: wanted.name, proposal: id)
            guard !FileManager.default.fileExists(atPath: path) else {
                throw CommandError(
                    "file.exists", "\(path) already exists",
                    hint: "choose another path with --to", exit: .refused)
            }
            do {
                try Data(bytes).write(to: URL(fileURLWithPath: path), options: .withoutOverwriting)
            } catch {
                throw CommandError("file.write", "cannot write \(path)")
            }
            let json = JSON.object(["file": .string(path), "root": .string(wanted.root.hex)])
            options.output.show(json, id: path) {
                [.text("\(path)  \(bytes.count) bytes, verified against the chain")]
            }
        }

        /// A stranger chose the name, so it leads to no other folder, and to no file that a
        /// program reads by itself, such as `.profile` or `Makefile`.
        static func fileName(of name: String, proposal: UInt64) -> String {
            let plain = name.unicodeScalars.map { scalar in
                scalar.properties.isAlphabetic || "0123456789.-".unicodeScalars.contains(scalar)
                    ? String(scalar) : "_"
            }
            return "proposal-\(proposal)-" + plain.joined()
        }

        private func find(in all: [DocumentJSON]) throws -> DocumentJSON {
            if let number = Int(document), number >= 1, number <= all.count {
                return all[number - 1]
            }
            if let named = all.first(where: { $0.name == document }) { return named }
            let names = all.map { printable($0.name) }.joined(separator: ", ")
            throw CommandError(
                "document.not_found", "proposal \(id) has no document `\(printable(document))`",
                hint: all.isEmpty
                    ? "the proposal has no documents, or they have expired" : "available: \(names)",
                exit: .notFound)
        }
    }
}
