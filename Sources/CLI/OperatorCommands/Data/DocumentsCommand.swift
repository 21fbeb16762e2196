import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Node
import Terminal

/// `althing documents`: what the operator of a node decides about the documents that it keeps.
package struct DocumentsCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "documents", abstract: "Remove proposal documents from your node.",
        subcommands: [Drop.self])

    package init() {}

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
            let lock = FileLock.editing(file)
            defer { lock.release() }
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
