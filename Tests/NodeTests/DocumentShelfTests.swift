import API
import APIServer
import Chain
import Cryptography
import Foundation
import Logging
import StateTree
import Synchronization
import Testing

@testable import Ledger
@testable import Node

@Suite struct DocumentShelfTests {
    private let bench: ShelfBench
    private let whole: WholeDocument
    private var document: Document { whole.document }
    private var set: Digest { document.chunkSet }

    init() throws {
        bench = try ShelfBench()
        let bytes = [UInt8](repeating: 7, count: Document.chunkBytes + 9)
        whole = try #require(WholeDocument(name: "a", bytes: bytes))
        bench.name([whole.document])
    }

    private func fill(_ shelf: DocumentShelf) {
        #expect(shelf.take(whole.chunks[0], at: 0, given: document) == nil)
        #expect(shelf.take(whole.chunks[1], at: 1, given: document) == nil)
    }

    @Test func `only the right chunks of what the state names are kept`() throws {
        let shelf = bench.shelf()
        let other = try #require(WholeDocument(name: "b", bytes: [1]))
        #expect(shelf.take(other.chunks[0], at: 0, of: other.document.chunkSet) == .unknown)
        #expect(shelf.take(other.chunks[0], at: 0, given: other.document) != nil)
        #expect(shelf.document(of: other.document.root, length: 1) == .failure(.unknown))
        #expect(shelf.take(other.chunks[0], at: 1, of: set) == .wrongChunk)
        #expect(shelf.take(whole.chunks[1], at: 0, of: set) == .wrongChunk)
        #expect(bench.folders.isEmpty)
        #expect(shelf.take(whole.chunks[1], at: 1, of: set) == nil)
        #expect(shelf.holding(of: document).presence == .partly)
        #expect(shelf.missing(atMost: 9).map(\.held) == [[1]])
    }

    @Test func `a wrong length under the same root keeps nothing out`() {
        let wrong = Document(name: "a", length: document.length + 1, root: document.root)
        bench.name([wrong, document])
        let shelf = bench.shelf()
        fill(shelf)
        #expect(shelf.holding(of: document).presence == .complete)
        #expect(shelf.holding(of: wrong).presence == .partly)
    }

    @Test func `what is kept is there after a start, and a damaged chunk is missing`() throws {
        fill(bench.shelf())
        let shelf = bench.shelf()
        #expect(shelf.holding(of: document).completeSince != nil)
        #expect(shelf.read(1, of: set) == whole.chunks[1])
        let folder = try #require(bench.folders.first)
        try Data([1]).write(to: URL(fileURLWithPath: "\(bench.home.documents)/\(folder)/0"))
        #expect(shelf.read(0, of: set) == nil)
        #expect(shelf.missing(atMost: 9).map(\.held) == [[1]])
        fill(shelf)
        #expect(shelf.read(0, of: set) == whole.chunks[0])
    }

    @Test func `what the state no longer names is deleted`() {
        let shelf = bench.shelf()
        fill(shelf)
        bench.name([])
        shelf.review()
        #expect(bench.folders.isEmpty)
        #expect(shelf.read(0, of: set) == nil)
    }

    @Test func `an earlier run's documents outlast a resync by a week`() {
        fill(bench.shelf())
        bench.name([])
        bench.isSynced.withLock { $0 = false }
        let shelf = bench.shelf()
        // The replay passes through states that name the document and drop it.
        for (documents, isSynced) in [([document], false), ([], false), ([], true)] {
            bench.isSynced.withLock { $0 = isSynced }
            bench.name(documents)
            shelf.review()
            #expect(bench.folders.count == 1)
            bench.pass(InheritedDocuments.graceMilliseconds)
        }
        shelf.review()
        #expect(bench.folders.isEmpty)
    }

    @Test func `the current state decides about an earlier run's documents`() {
        fill(bench.shelf())
        let shelf = bench.shelf()
        bench.name([])
        shelf.review()
        #expect(bench.folders.isEmpty)
    }

    @Test func `a refused root is deleted, and neither fetched, taken nor served`() throws {
        let shelf = bench.shelf()
        fill(shelf)
        let file = bench.home.refusedDocuments
        try "# shared\r\nnonsense\n \(document.root.hex) # spam\r\n"
            .write(toFile: file, atomically: true, encoding: .utf8)
        #expect(shelf.holding(of: document).presence == .refused)
        #expect(bench.folders.isEmpty)
        #expect(shelf.missing(atMost: 9).isEmpty)
        #expect(shelf.document(of: document.root, length: document.length) == .failure(.refused))
        #expect(shelf.take(whole.chunks[0], at: 0, given: document) != nil)
        #expect(shelf.read(0, of: set) == nil)
        try FileManager.default.removeItem(atPath: file)
        #expect(shelf.holding(of: document).presence == .partly)
    }

    @Test func `without room a document is a guest for ten minutes`() {
        let shelf = bench.shelf(room: 0)
        #expect(shelf.holding(of: document).presence == .notKept)
        #expect(shelf.missing(atMost: 9).isEmpty)
        #expect(shelf.take(whole.chunks[0], at: 0, of: set) == .unknown)
        #expect(shelf.invite(document))
        #expect(shelf.missing(atMost: 9).map(\.document) == [document])
        fill(shelf)
        bench.pass(DocumentShelf.guestMilliseconds)
        #expect(shelf.holding(of: document).presence == .notKept)
        #expect(bench.folders.isEmpty)
    }

    @Test func `guests are bounded, and give way after a minute`() {
        let all = (0..<7).map { Self.large($0) }
        bench.name(all)
        let shelf = bench.shelf(room: 0)
        #expect(all.map(shelf.invite) == Array(repeating: true, count: 6) + [false])
        bench.pass(DocumentShelf.guestLeastMilliseconds)
        #expect(shelf.invite(all[6]))
        #expect(shelf.missing(atMost: 9).count == 6)
    }

    @Test func `a disk that is nearly full takes no chunk`() {
        let shelf = bench.shelf()
        bench.hasDisk.withLock { $0 = false }
        #expect(shelf.take(whole.chunks[0], at: 0, of: set) == .noRoom)
        #expect(shelf.missing(atMost: 9).isEmpty)
    }

    private static func large(_ number: UInt8) -> Document {
        Document(name: "a", length: 10 << 20, root: Digest(.documentLeaf, [number]))
    }

    @Test(arguments: [0, 1, 2, 3, 4])
    func `those go first whose vote ended first, and open votes last`(places: Int) {
        let ends: [Timestamp?] = [Timestamp(9), Timestamp(5), nil, nil]
        let named = ends.enumerated().map { index, end in
            NamedDocument(
                document: Self.large(UInt8(index)), proposal: ProposalID(UInt64(index)),
                voteEnd: end, isInVoting: index == 3)
        }
        let kept = DocumentSettings(room: UInt64(places) * (10 << 20)).kept(of: named, refusing: [])
        #expect(kept == [3, 2, 0, 1].prefix(places).map(Self.large))
    }

    @Test(arguments: [("0", "0"), ("500MiB", "500MiB"), ("2048 MiB", "2GiB"), ("0GiB", "0")])
    func `the room is a size`(text: String, shown: String) {
        var configuration = NodeConfiguration()
        #expect(configuration.value(of: "documents.room") == "4GiB")
        #expect(configuration.set("documents.room", to: text) == nil)
        #expect(configuration.value(of: "documents.room") == shown)
        for wrong in ["", "4", "-1GiB", "4GB", "99999999999GiB"] {
            #expect(configuration.set("documents.room", to: wrong) != nil)
        }
    }
}
