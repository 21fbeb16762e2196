import Codec
import Cryptography

extension Document {
    /// Of all documents of one proposal together.
    public static let bytesMax: UInt64 = 10 * 1024 * 1024
    /// Of each chunk but the last, which has what is left.
    public static let chunkBytes = 256 * 1024

    public var chunkCount: UInt32 {
        UInt32((UInt64(length) + UInt64(Document.chunkBytes) - 1) / UInt64(Document.chunkBytes))
    }

    /// What nodes call its chunks among each other. The root alone would not do: anybody can
    /// propose the root of another's document with a wrong length.
    public var chunkSet: Digest {
        var hasher = TaggedHasher(.documentSet)
        hasher.update(root)
        hasher.update(length)
        return hasher.finalize()
    }

    /// Whether a chunk is the one that the document has at an index.
    public func has(_ chunk: DocumentChunk, at index: UInt32) -> Bool {
        guard index < chunkCount else { return false }
        let rest = Int(length) - Int(index) * Document.chunkBytes
        guard chunk.bytes.count == min(rest, Document.chunkBytes) else { return false }
        return root
            == MerkleTree.root(
                of: chunk.digest, at: Int(index), among: Int(chunkCount), siblings: chunk.siblings,
                node: .documentNode)
    }
}

extension [Document] {
    public var bytes: UInt64 { reduce(0) { $0 + UInt64($1.length) } }

    public static func read(from reader: inout ByteReader) throws(DecodeError) -> [Document] {
        try reader.readList(limit: Document.countMax, minimumElementSize: 37)
    }

    /// Refuses a list that no proposal may have.
    public func check() throws(GovernanceRejection) {
        guard (1...Document.countMax).contains(count) else { throw .documentCount(UInt64(count)) }
        for (index, document) in enumerated() {
            guard isPlainText(document.name, bytesMax: Document.nameBytesMax) else {
                throw .documentName(number: UInt64(index + 1))
            }
            // As bytes: which texts are equal changes with the library's tables.
            guard
                !self[..<index].contains(where: { $0.name.utf8.elementsEqual(document.name.utf8) })
            else { throw .duplicateDocument(document.name) }
            guard document.length > 0 else { throw .documentEmpty(document.name) }
        }
        guard bytes <= Document.bytesMax else { throw .documentsTooLarge(bytes: bytes) }
    }
}

extension ProposalContent {
    /// What a ballot names: it covers the documents, where there are any.
    public func hash(with documents: [Document]) -> Digest {
        guard !documents.isEmpty else { return hash }
        var writer = ByteWriter()
        writer.write(hash)
        writer.writeList(documents)
        return Digest(.documents, writer.bytes)
    }
}
