import CDispatch
import Chain
import Codec
import Cryptography
import Foundation

/// The chunks of documents on a disk: a folder `ROOT-LENGTH` for each document, and in it a file
/// for each chunk with its proof.
///
/// Nothing is synced and no failure ends the process: each chunk is checked when it is read, and
/// peers have what is lost.
public struct DocumentFiles: Sendable {
    let path: String

    public init(_ home: HomeFolder) {
        path = home.documents
    }

    func folder(of document: Document) -> String { "\(document.root.hex)-\(document.length)" }

    var folders: [String] { (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [] }

    /// The chunks that are there, and when the last of them came.
    func inventory(of document: Document) -> (held: Set<UInt32>, last: Timestamp?) {
        let folder = "\(path)/\(folder(of: document))"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        let held = names.compactMap { UInt32($0) }.filter { $0 < document.chunkCount }
        var facts = stat()
        guard stat(folder, &facts) == 0 else { return ([], nil) }
        return (Set(held), Timestamp(UInt64(UInt32(clamping: facts.st_mtim.tv_sec)) * 1_000))
    }

    /// Nil where it is missing or damaged.
    func read(_ index: UInt32, of document: Document) -> DocumentChunk? {
        guard let data = FileManager.default.contents(atPath: file(index, of: document)),
            let chunk = try? DocumentChunk(decoding: Array(data)), document.has(chunk, at: index)
        else { return nil }
        return chunk
    }

    func write(_ chunk: DocumentChunk, at index: UInt32, of document: Document) throws {
        try FileManager.default.createDirectory(
            atPath: "\(path)/\(folder(of: document))", withIntermediateDirectories: true)
        try Data(chunk.encoded()).write(to: URL(fileURLWithPath: file(index, of: document)))
    }

    func remove(_ index: UInt32, of document: Document) {
        try? FileManager.default.removeItem(atPath: file(index, of: document))
    }

    func remove(folder: String) {
        try? FileManager.default.removeItem(atPath: "\(path)/\(folder)")
    }

    /// Deletes all that is there of a root.
    ///
    /// - Returns: whether there was anything.
    public func remove(root: Digest) throws -> Bool {
        let found = folders.filter { $0.hasPrefix(root.hex) }
        let attempts = 20
        for folder in found {
            // A running node deletes the same files, and one that vanishes aborts our removal.
            for attempt in 1...attempts where folders.contains(folder) {
                do {
                    try FileManager.default.removeItem(atPath: "\(path)/\(folder)")
                } catch {
                    guard attempt < attempts else { throw error }
                    usleep(10_000)
                }
            }
        }
        return !found.isEmpty
    }

    /// Adds the chunks that another home lacks, as hard links where possible.
    ///
    /// - Returns: whether there were any.
    @discardableResult
    public func copy(to home: HomeFolder) throws -> Bool {
        let manager = FileManager.default
        var hasCopied = false
        for folder in folders {
            for name in (try? manager.contentsOfDirectory(atPath: "\(path)/\(folder)")) ?? [] {
                let (source, target) = (
                    "\(path)/\(folder)/\(name)", "\(home.documents)/\(folder)/\(name)"
                )
                guard !manager.fileExists(atPath: target) else { continue }
                try manager.createDirectory(
                    atPath: "\(home.documents)/\(folder)", withIntermediateDirectories: true)
                do {
                    if link(source, target) != 0 {
                        try manager.copyItem(atPath: source, toPath: target)
                    }
                    hasCopied = true
                } catch {
                    // A running node may have just deleted the chunk.
                    if manager.fileExists(atPath: source) { throw error }
                }
            }
        }
        return hasCopied
    }

    private func file(_ index: UInt32, of document: Document) -> String {
        "\(path)/\(folder(of: document))/\(index)"
    }
}

/// The file `documents.refused`: one root a line, and what follows a `#` is a remark.
public struct RefusedDocuments: Equatable, Sendable {
    public private(set) var roots: Set<Digest> = []
    /// The lines that are neither, counted from 1.
    private(set) var mistakes: [Int] = []

    public init(text: String) {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (index, line) in lines.enumerated() {
            let word = line.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces)
            if let root = Digest(hex: word.lowercased()) {
                roots.insert(root)
            } else if !word.isEmpty {
                mistakes.append(index + 1)
            }
        }
    }
}
