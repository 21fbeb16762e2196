import API
import APIServer
import CDispatch
import Chain
import Cryptography
import Foundation
import Ledger
import Logging
import StateTree
import Synchronization

/// The documents that a node keeps: those that its final state or governance archive names, as far
/// as it has room and its operator does not refuse them. It takes no other chunk from anybody, so
/// that there is nothing to fill its disk with, and execution never reads it.
///
/// A document without room is a guest for some minutes when the API is asked for it or given it.
final class DocumentShelf: Sendable {
    /// A document that the node keeps, with what it has of it.
    struct Entry: Sendable {
        let document: Document
        var held: Set<UInt32>
        /// When the last chunk came.
        var last: Timestamp?

        var isComplete: Bool { held.count == document.chunkCount }
    }

    /// What the shelf is told from outside, so that tests can tell it something else.
    struct Sources: Sendable {
        let state: @Sendable () -> any StateReader
        let now: @Sendable () -> Timestamp
        /// Agreement needs the disk more than any document does.
        var hasDisk: @Sendable () -> Bool = { true }
        /// Whether the state is the chain's current one.
        var isSynced: @Sendable () -> Bool = { true }
        /// Read after the state, so that a document on its way into the archive is never missed.
        var archived: @Sendable () -> [(document: Document, isKept: Bool)] = { [] }
    }

    static let guestBytesMax: UInt64 = 64 << 20
    private static let guestsMax = 64
    static let guestMilliseconds: UInt64 = 600_000
    /// A guest that nobody has asked for in this time gives way to a new one.
    static let guestLeastMilliseconds: UInt64 = 60_000
    /// How long a change of a proposal's phase, which orders the documents, may go unseen.
    private static let reviewMilliseconds: UInt64 = 10_000

    private struct Content {
        /// By set.
        var named: [Digest: Document] = [:]
        /// The sets that have room, the most needed first.
        var kept: [Digest] = []
        var guests: [Digest: (document: Document, asked: Timestamp)] = [:]
        var entries: [Digest: Entry] = [:]
        var refused = RefusedDocuments(text: "")
        /// What changes whenever the named or the refused documents do.
        var marks: [UInt64] = []
        var reviewed = Timestamp(0)
        var inherited = InheritedDocuments(folders: [])
    }

    private let files: DocumentFiles
    private let refusalsPath: String
    private let settings: DocumentSettings
    private let sources: Sources
    private let logger: Logger
    private let content = Mutex(Content())

    init(home: HomeFolder, settings: DocumentSettings, sources: Sources, logger: Logger) {
        files = DocumentFiles(home)
        refusalsPath = home.refusedDocuments
        self.settings = settings
        self.sources = sources
        self.logger = logger
        content.withLock { $0.inherited = InheritedDocuments(folders: Set(files.folders)) }
    }

    // MARK: Following the chain and the operator

    /// Brings the shelf in line with the final state and the refusals; cheap while neither changes.
    func review() {
        content.withLock { content in
            let (state, now) = (sources.state(), sources.now())
            var facts = stat()
            let isThere = stat(refusalsPath, &facts) == 0
            let file = isThere ? [facts.st_size, facts.st_mtim.tv_sec, facts.st_mtim.tv_nsec] : []
            let marks =
                [
                    GovernanceQueries.lastProposal(over: state).value,
                    DocumentQueries.bytes(over: state),
                    DocumentQueries.draftsFingerprint(over: state),
                ] + file.map { UInt64(truncatingIfNeeded: $0) }
            let age = max(now, content.reviewed).value - min(now, content.reviewed).value
            guard marks != content.marks || age >= Self.reviewMilliseconds else { return }
            if !content.marks.dropFirst(3).elementsEqual(marks.dropFirst(3)) {
                content.refused = isThere ? refusals() ?? content.refused : .init(text: "")
            }
            (content.marks, content.reviewed) = (marks, now)
            arrange(DocumentQueries.all(over: state), at: now, &content)
        }
    }

    /// Makes the next review read the archive again.
    func invalidate() { content.withLock { $0.reviewed = Timestamp(0) } }

    private func refusals() -> RefusedDocuments? {
        guard let data = FileManager.default.contents(atPath: refusalsPath) else {
            logger.error(
                "Cannot read the list of refused documents.", metadata: ["file": "\(refusalsPath)"])
            return nil
        }
        let refused = RefusedDocuments(text: String(decoding: data, as: UTF8.self))
        if let line = refused.mistakes.first {
            logger.warning(
                "Ignoring an invalid root in the list of refused documents.",
                metadata: ["file": "\(refusalsPath)", "line": "\(line)"])
        }
        return refused
    }

    private func arrange(_ named: [NamedDocument], at now: Timestamp, _ content: inout Content) {
        let archived = sources.archived()
        let all = archived.map(\.document) + named.map(\.document)
        let sets = Dictionary(all.map { ($0.chunkSet, $0) }) { $1 }
        content.named = sets
        let refused = content.refused.roots
        var kept = settings.kept(of: named, refusing: refused)
        var seen = Set(kept.map(\.chunkSet))
        // Rotated, so that documents that no peer has cannot fill the fetch window permanently.
        let turn = Int(now.value / 2_000) % max(archived.count, 1)
        for (document, isKept) in archived[turn...] + archived[..<turn]
        where isKept && settings.room > 0 && !refused.contains(document.root) {
            if seen.insert(document.chunkSet).inserted { kept.append(document) }
        }
        content.kept = kept.map(\.chunkSet)
        content.guests = content.guests.filter { set, guest in
            sets[set] != nil && !refused.contains(guest.document.root)
                && now < guest.asked.advanced(by: Self.guestMilliseconds)
        }
        var entries: [Digest: Entry] = [:]
        for document in kept + content.guests.values.map(\.document) {
            entries[document.chunkSet] = content.entries[document.chunkSet] ?? entry(of: document)
        }
        content.entries = entries
        let folders = Set(entries.values.map { files.folder(of: $0.document) })
        content.inherited.release(refused: refused)
        if sources.isSynced() { content.inherited.release(named: all.map(files.folder), at: now) }
        for folder in files.folders where !folders.contains(folder) { remove(folder, content) }
    }

    private func remove(_ folder: String, _ content: Content) {
        if !content.inherited.folders.contains(folder) { files.remove(folder: folder) }
    }

    private func entry(of document: Document) -> Entry {
        let (held, last) = files.inventory(of: document)
        return Entry(document: document, held: held, last: last)
    }

    // MARK: By set, for peers

    /// Nil for a set that the node does not keep.
    func entry(_ set: Digest) -> Entry? { content.withLock { $0.entries[set] } }

    /// What is to be fetched, the most needed first: somebody waits for a guest.
    func missing(atMost limit: Int) -> [Entry] {
        let found = content.withLock { content in
            let sets = content.guests.keys + content.kept.filter { content.guests[$0] == nil }
            return Array(sets.compactMap { content.entries[$0] }.filter { !$0.isComplete })
        }
        return found.isEmpty || !sources.hasDisk() ? [] : Array(found.prefix(limit))
    }

    /// A chunk, checked again. A damaged one is deleted, and so missing again.
    func read(_ index: UInt32, of set: Digest) -> DocumentChunk? {
        guard let entry = entry(set), entry.held.contains(index) else { return nil }
        if let chunk = files.read(index, of: entry.document) { return chunk }
        content.withLock { content in
            guard content.entries[set]?.held.remove(index) != nil else { return }
            files.remove(index, of: entry.document)
        }
        return nil
    }

    /// Keeps a chunk if it is the right one.
    func take(_ chunk: DocumentChunk, at index: UInt32, of set: Digest) -> DocumentFault? {
        guard let document = entry(set)?.document else { return .unknown }
        guard document.has(chunk, at: index) else { return .wrongChunk }
        guard sources.hasDisk() else { return .noRoom }
        return content.withLock { content in
            guard let held = content.entries[set]?.held else { return .unknown }
            guard !held.contains(index) else { return nil }
            do {
                try files.write(chunk, at: index, of: document)
            } catch {
                files.remove(index, of: document)
                return .noRoom
            }
            content.entries[set]?.held.insert(index)
            content.entries[set]?.last = sources.now()
            return nil
        }
    }

    // MARK: By root, for the API

    /// The operator's block list, which also holds the text hashes of hidden comments.
    func blocked() -> Set<Digest> {
        review()
        return content.withLock { $0.refused.roots }
    }

    /// The document that the final state names with a root and a length, unless it is refused.
    func document(of root: Digest, length: UInt32) -> Result<Document, DocumentFault> {
        review()
        let document = Document(name: "", length: length, root: root)
        return content.withLock { content in
            guard let named = content.named[document.chunkSet] else { return .failure(.unknown) }
            return content.refused.roots.contains(root) ? .failure(.refused) : .success(named)
        }
    }

    /// Makes sure that a named document is kept, if only as a guest.
    ///
    /// - Returns: false if there is no room for one more.
    func invite(_ document: Document) -> Bool {
        let (set, now) = (document.chunkSet, sources.now())
        return content.withLock { content in
            // Since the caller looked, it may have been refused or its proposal have ended.
            guard !content.refused.roots.contains(document.root), content.named[set] != nil else {
                return false
            }
            guard content.entries[set] == nil else {
                content.guests[set]?.asked = now
                return true
            }
            while !Self.fits(document, beside: content.guests.values.map(\.document)) {
                guard let (old, guest) = content.guests.min(by: { $0.1.asked < $1.1.asked }),
                    guest.asked.advanced(by: Self.guestLeastMilliseconds) <= now
                else { return false }
                content.guests[old] = nil
                guard !content.kept.contains(old) else { continue }
                content.entries[old] = nil
                remove(files.folder(of: guest.document), content)
            }
            content.guests[set] = (document, now)
            content.entries[set] = entry(of: document)
            return true
        }
    }

    private static func fits(_ document: Document, beside guests: [Document]) -> Bool {
        guests.count < guestsMax && (guests + [document]).bytes <= guestBytesMax
    }

    /// Keeps a chunk of a document that the final state names.
    func take(_ chunk: DocumentChunk, at index: UInt32, given document: Document) -> DocumentFault?
    {
        guard document.has(chunk, at: index) else { return .wrongChunk }
        return invite(document) ? take(chunk, at: index, of: document.chunkSet) : .noRoom
    }

    /// What the node itself has of a document.
    func holding(of document: Document) -> DocumentHolding {
        review()
        return content.withLock { content in
            guard !content.refused.roots.contains(document.root) else {
                return DocumentHolding(.refused)
            }
            guard let entry = content.entries[document.chunkSet] else {
                return DocumentHolding(.notKept)
            }
            var holding = DocumentHolding(entry.isComplete ? .complete : .partly)
            holding.chunksHeld = UInt32(entry.held.count)
            holding.completeSince = entry.isComplete ? entry.last : nil
            return holding
        }
    }
}
