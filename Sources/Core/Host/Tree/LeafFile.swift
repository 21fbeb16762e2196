import Codec
import Cryptography
import StateTree

/// An immutable file of sorted leaves, named after its checksum.
struct LeafFile: Sendable {
    private static let blockBytes = 16 * TreeLeaf.byteCount

    let file: any TreeFile
    let checksum: UInt64
    let count: Int
    /// The leading word of each block's first key, so that a lookup takes one read.
    private let fences: [UInt64]

    /// Nil if the file is missing or damaged.
    init?(checksum: UInt64, in files: any TreeFiles) {
        guard let file = files.open(Self.name(checksum)), let bytes = file.readAll(),
            bytes.count % TreeLeaf.byteCount == 0,
            treeChecksum(bytes, count: bytes.count) == checksum
        else { return nil }
        self.init(file, bytes, checksum)
    }

    /// Writes all leaves except removals. Nil if that fails.
    init?(writing leaves: [TreeLeaf], to files: any TreeFiles) {
        var writer = ByteWriter(capacity: leaves.count * TreeLeaf.byteCount)
        for leaf in leaves where !leaf.isRemoval { leaf.encode(into: &writer) }
        let bytes = writer.take()
        let checksum = treeChecksum(bytes, count: bytes.count)
        let name = Self.name(checksum)
        guard files.write(bytes, as: name), let file = files.open(name) else { return nil }
        self.init(file, bytes, checksum)
    }

    private init(_ file: any TreeFile, _ bytes: [UInt8], _ checksum: UInt64) {
        (self.file, self.checksum, count) = (file, checksum, bytes.count / TreeLeaf.byteCount)
        fences = stride(from: 0, to: bytes.count, by: Self.blockBytes).map {
            bytes[word: $0].byteSwapped
        }
    }

    var name: String { Self.name(checksum) }

    private static func name(_ checksum: UInt64) -> String { bigEndian(checksum).hex + ".leaves" }

    func leaves(under prefix: KeyPrefix) -> [TreeLeaf] {
        var end = firstIndex(of: fences.count) { fences[$0] >= prefix.start }
        let start = max(0, end - 1) * Self.blockBytes
        while end < fences.count, fences[end] <= prefix.last { end += 1 }
        guard let bytes = file.read(start..<min(end * Self.blockBytes, count * TreeLeaf.byteCount))
        else { file.failDamaged() }
        return Self.leaves(in: bytes, under: prefix)
    }

    func allLeaves() -> [TreeLeaf] {
        guard let bytes = file.readAll(), treeChecksum(bytes, count: bytes.count) == checksum else {
            file.failDamaged()
        }
        return Self.leaves(in: bytes, under: .whole)
    }

    private static func leaves(in bytes: [UInt8], under prefix: KeyPrefix) -> [TreeLeaf] {
        var reader = ByteReader(bytes.span.bytes)
        var leaves: [TreeLeaf] = []
        leaves.reserveCapacity(bytes.count / TreeLeaf.byteCount)
        while reader.remaining > 0, let leaf = try? TreeLeaf(from: &reader) {
            if prefix.contains(leaf.key) { leaves.append(leaf) }
        }
        return leaves
    }
}
