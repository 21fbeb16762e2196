import Chain
import Codec
import Cryptography
import Testing

/// The digests were computed apart from this package, with Python's hashlib.
@Suite struct DocumentTests {
    static let sample = Document(name: "a", length: 258, root: GoldenValues.digest(0x44))
    static let draft = ProposalDraft(title: "T", body: "", decisions: [], deposit: Amount(9))
    private static let sampleHex = "016102010000" + String(repeating: "44", count: 32)

    /// Three chunks, of which the last has one byte.
    private static let long = (0..<2 * Document.chunkBytes + 1).map { UInt8($0 % 251) }

    @Test func `records and chunks have the recorded bytes`() throws {
        let record = ProposalDocuments(documents: [Self.sample], deposit: Amount(9))
        #expect(record.encoded().hex == "01" + Self.sampleHex + "0900000000000000")
        #expect(try ProposalDocuments(decoding: record.encoded()) == record)
        let chunk = DocumentChunk(bytes: [1, 2], siblings: [Self.sample.root])
        #expect(chunk.encoded().hex == "02010201" + Self.sample.root.hex)
        #expect(try DocumentChunk(decoding: chunk.encoded()) == chunk)
        #expect(StateKey.proposals(.documents(ProposalID(7))).bytes.hex == "0500600000000000000007")
        #expect(StateKey.proposals(.documentBytes).bytes.hex == "050061")
    }

    @Test func `roots, sets and the hash of a content are the recorded ones`() {
        #expect(
            WholeDocument(name: "a", bytes: Array("abc".utf8))?.document.root.hex
                == "72dd397d4757b9300cbf2921cf973a374757f8bc50521609c2f239fba90f208f")
        #expect(
            WholeDocument(name: "a", bytes: Self.long)?.document.root.hex
                == "921aa5007316490871facfca487b7ddd24baa5322000c38d48a98baa177f2e2b")
        #expect(
            Self.sample.chunkSet.hex
                == "69c280d9f73c3fc4d351f4a8ebe04a5d27bab1fbba93b942069e6ee494056764")
        let content = ProposalContent(
            id: ProposalID(7), proposer: Address(words: GoldenValues.digest(0x22).words),
            title: "T", body: "", decisions: [])
        #expect(content.hash(with: []) == content.hash)
        #expect(
            content.hash(with: [Self.sample]).hex
                == "13e86b829022c205998e1e7e3fa21f7078c4977402f089d56a3dbc8ef8bf9d1b")
    }

    @Test(arguments: 1...40)
    func `each leaf is proven at its place alone, by at most six siblings`(count: Int) {
        let leaves = (0..<count).map { Digest(.documentLeaf, [UInt8($0)]) }
        let root = MerkleTree.root(leaves: leaves, node: .documentNode)
        for index in leaves.indices {
            let siblings = MerkleTree.siblings(of: index, leaves: leaves, node: .documentNode)
            func leads(_ place: Int, _ count: Int, _ siblings: [Digest]) -> Bool {
                root
                    == MerkleTree.root(
                        of: leaves[index], at: place, among: count, siblings: siblings,
                        node: .documentNode)
            }
            #expect(siblings.count <= DocumentChunk.siblingsMax)
            #expect((-1...count).filter { leads($0, count, siblings) } == [index])
            #expect(!leads(index, count + 1, siblings))
            #expect(!leads(index, count, siblings + [root]))
        }
    }

    @Test func `a changed bit, length, index or proof makes another chunk`() throws {
        let whole = try #require(WholeDocument(name: "a", bytes: Self.long))
        let other = try #require(WholeDocument(name: "a", bytes: Array(Self.long.dropFirst())))
        let document = whole.document
        #expect(document.chunkCount == 3)
        for (index, chunk) in zip(UInt32(0)..<3, whole.chunks) {
            #expect([0, 1, 2, 3, .max].filter { document.has(chunk, at: $0) } == [index])
            var flipped = chunk.bytes
            flipped[0] ^= 1
            for bytes in [flipped, chunk.bytes + [0], Array(chunk.bytes.dropLast())] {
                #expect(!document.has(.init(bytes: bytes, siblings: chunk.siblings), at: index))
            }
            let foreign = DocumentChunk(bytes: chunk.bytes, siblings: other.chunks[0].siblings)
            #expect(!document.has(foreign, at: index))
        }
        let longer = Document(name: "a", length: document.length + 1, root: document.root)
        #expect(!longer.has(whole.chunks[2], at: 2))
        #expect(longer.chunkSet != document.chunkSet)
    }

    @Test func `the longest chunk fits its bound`() {
        let chunk = DocumentChunk(
            bytes: Array(repeating: 0, count: Document.chunkBytes),
            siblings: Array(repeating: .zero, count: DocumentChunk.siblingsMax))
        #expect(chunk.encoded().count == DocumentChunk.encodedBytesMax)
    }

    @Test func `a proposal with documents inside a proposal is unknown`() {
        let inner = Action.proposeWithDocuments(Self.draft, [Self.sample])
        let outer = ProposalDraft(
            title: "T", body: "", decisions: [.misplaced(inner)], deposit: .zero)
        #expect(throws: DecodeError.unknownTag(type: "Action", tag: 14)) {
            try Action(decoding: Action.submitProposal(outer).encoded())
        }
    }

    @Test func `nine documents have no encoding`() {
        let nine = Action.proposeWithDocuments(Self.draft, Array(repeating: Self.sample, count: 9))
        #expect(throws: DecodeError.self) { try Action(decoding: nine.encoded()) }
    }
}
