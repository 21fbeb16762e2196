import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Node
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
                ["\(path)  \(bytes.count) bytes, verified against the chain"]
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

/// `althing documents`: what the operator of a node decides about the documents that it keeps.
struct DocumentsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "documents", abstract: "Remove proposal documents from your node.",
        subcommands: [Drop.self])

    struct Drop: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "drop",
            abstract: "Delete a document and block the node from storing or serving it again.",
            discussion: """
                The root is added to the list of refused documents in the node's home, and takes \
                effect without a restart. Remove its line to allow the document again. Consensus \
                is not affected. To hide a comment's text, pass its `textHash` from `gov \
                comments` with `-o json`.

                Example:
                  althing documents drop ROOT --home node
                """)

        @Argument(help: "The document's root, as `gov show` prints it.")
        var root: String

        @Option(help: "The node's home directory.")
        var home: String?

        func run() throws {
            guard let root = Digest(hex: root.lowercased()) else {
                throw CommandError(
                    "document.root", "`\(printable(root))` is not a document root",
                    hint: "expected 64 hexadecimal digits, as printed by `gov show`", exit: .usage)
            }
            let folder = HomeFolder(path: Home.nodePath(home))
            // In a folder that is no node's, the file would keep nothing out.
            _ = try NodeSettings.text(folder.configuration)
            let file = folder.refusedDocuments
            let lock = EditLock(file)
            defer { lock?.release() }
            let old =
                FileManager.default.fileExists(atPath: file)
                ? try GivenText.read(file: file, atMost: GivenText.largeBytesMax) : ""
            if !RefusedDocuments(text: old).roots.contains(root) {
                let end = old.last?.isNewline == false ? "\n" : ""
                try (old + end + root.hex + "\n").save(as: file)
            }
            guard let wasThere = try? DocumentFiles(folder).remove(root: root) else {
                throw CommandError(
                    "file.write",
                    "the document is now refused, but \(folder.documents) is not writable",
                    hint: "the node will delete it automatically", exit: .storage)
            }
            Console.note((wasThere ? "deleted, and refused" : "refused") + " from now on: \(file)")
        }
    }
}
