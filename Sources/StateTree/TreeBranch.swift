import Codec
import Cryptography

/// Four binary levels of the tree in one stored node: sixteen places in the order of their nibble,
/// with two leaves or more below.
///
/// In a large tree a block changes one place of most branches that it touches. So a branch stays in
/// its encoding (`TreeNode`), and in memory it keeps the hashes of its four quarters: such a change
/// then takes 6 hashes of inner nodes instead of 15. The disk has the encoding alone.
struct TreeBranch: Hashable, Sendable {
    static var hashesByteCount: Int { 4 * 32 }

    /// The encoding, then the hashes of the quarters.
    private(set) var bytes: [UInt8]
    /// Bit i: place i is taken; and it is taken by a leaf.
    private(set) var taken = 0
    private(set) var leaves = 0
    /// Bit i: child i may differ from that of the last whole node. All do once a child is of
    /// another kind.
    private(set) var changed = 0
    /// Bit i: the bytes have the present hash of quarter i.
    private var hashed = 0

    init() {
        bytes = [UInt8](repeating: 0, count: 4 + Self.hashesByteCount)
    }

    /// Nil if the node is a lone leaf, which the reader has next.
    init?(from reader: inout ByteReader) throws(DecodeError) {
        let start = reader.offset
        bytes = []
        (taken, leaves) = (Int(try reader.readUInt16()), Int(try reader.readUInt16()))
        guard taken != 0 || leaves != 0 else { return nil }
        guard isWellFormed else { throw .invalidValue(type: "TreeNode") }
        bytes = reader.bytesRead(since: start)
        bytes += try reader.readBytes(count: encoding.count - 4)
        bytes += repeatElement(0, count: Self.hashesByteCount)
    }

    /// Of what `TreeReader.nodesWithHashes` gives; nil if that is no branch.
    init?(stored: consuming [UInt8], changed: Int = 0) {
        bytes = stored
        self.changed = changed
        guard bytes.count >= 4 else { return nil }
        (taken, leaves) = (Int(bytes[0]) | Int(bytes[1]) << 8, Int(bytes[2]) | Int(bytes[3]) << 8)
        guard isWellFormed else { return nil }
        switch bytes.count - encoding.count {
        case 0: bytes += repeatElement(0, count: Self.hashesByteCount)
        case Self.hashesByteCount: hashed = 0b1111
        default: return nil
        }
    }

    private var isWellFormed: Bool { leaves & ~taken == 0 && !hasOneLeafAtMost(among: 0xFFFF) }

    /// Where in the bytes the encoding is.
    var encoding: Range<Int> { 0..<offset(of: 16) }

    static func == (a: TreeBranch, b: TreeBranch) -> Bool {
        a.bytes[a.encoding] == b.bytes[b.encoding]
    }

    func hash(into hasher: inout Hasher) { hasher.combine(bytes[encoding]) }

    // MARK: Children

    var children: [TreeChild] { (0..<16).map { self[$0] } }

    subscript(place: Int) -> TreeChild {
        get {
            guard taken >> place & 1 == 1 else { return .empty }
            return TreeChild(in: bytes, at: offset(of: place), isLeaf: leaves >> place & 1 == 1)
        }
        set {
            let start = offset(of: place)
            hashed &= ~(1 << (place / 4))
            changed |= 1 << place
            switch newValue {
            case .empty: shape(place, isTaken: false, isLeaf: false)
            case .leaf(let leaf):
                shape(place, isTaken: true, isLeaf: true)
                put(leaf.key, at: start)
                put(leaf.value, at: start + 32)
            case .branch(let hash, let version):
                shape(place, isTaken: true, isLeaf: false)
                put(hash, at: start)
                bytes[word: start + 32] = version
            }
        }
    }

    /// The branch as its parent sees it if fewer than two leaves are below it; nil if it stays.
    var collapsed: TreeChild? {
        guard hasOneLeafAtMost(among: 0xFFFF) else { return nil }
        return taken == 0 ? .empty : self[taken.trailingZeroBitCount]
    }

    /// - Parameter places: a bit for each.
    private func hasOneLeafAtMost(among places: Int) -> Bool {
        let taken = taken & places
        return taken & (taken - 1) == 0 && taken & ~leaves == 0
    }

    /// A branch takes 40 bytes of its parent, and a leaf 64.
    static func byteCount(ofChildren places: Int, leaves: Int) -> Int {
        40 * places.nonzeroBitCount + 24 * leaves.nonzeroBitCount
    }

    /// Where in the bytes a child is.
    func range(of place: Int) -> Range<Int> { offset(of: place)..<offset(of: place + 1) }

    private func offset(of place: Int) -> Int {
        let before = 1 << place - 1
        return 4 + Self.byteCount(ofChildren: taken & before, leaves: leaves & before)
    }

    /// Gives a place the room of another kind of child.
    private mutating func shape(_ place: Int, isTaken: Bool, isLeaf: Bool) {
        let bit = 1 << place
        guard isTaken != (taken & bit != 0) || isLeaf != (leaves & bit != 0) else { return }
        let old = range(of: place)
        changed = 0xFFFF
        taken = isTaken ? taken | bit : taken & ~bit
        leaves = isLeaf ? leaves | bit : leaves & ~bit
        bytes.replaceSubrange(
            old, with: repeatElement(0, count: offset(of: place + 1) - old.lowerBound))
        (bytes[0], bytes[1]) = (UInt8(taken & 0xFF), UInt8(taken >> 8))
        (bytes[2], bytes[3]) = (UInt8(leaves & 0xFF), UInt8(leaves >> 8))
    }

    private mutating func put(_ digest: Digest, at start: Int) {
        bytes[word: start] = digest.words.w0
        bytes[word: start + 8] = digest.words.w1
        bytes[word: start + 16] = digest.words.w2
        bytes[word: start + 24] = digest.words.w3
    }

    // MARK: Hashes

    var hash: Digest { subtree(from: 0, width: 16).hash }

    /// Brings the hashes of the quarters in `bytes` up to date.
    mutating func hashQuarters() {
        for quarter in 0..<4 where hashed >> quarter & 1 == 0 {
            put(subtree(from: 4 * quarter, width: 4).hash, at: offset(ofQuarter: quarter))
        }
        hashed = 0b1111
    }

    /// The subtree over `width` places (1, 2, 4, 8 or 16) from `first`.
    func subtree(from first: Int, width: Int) -> Subtree {
        let places = (1 << width - 1) << first
        guard taken & places != 0 else { return .empty }
        if width == 1 { return Subtree(self[first]) }
        if width == 4, hashed >> (first / 4) & 1 == 1 {
            let hash = bytes.digest(at: offset(ofQuarter: first / 4))
            guard hasOneLeafAtMost(among: places),
                case .leaf(let leaf) = self[(taken & places).trailingZeroBitCount]
            else { return .node(hash) }
            return .leaf(leaf, hash: hash)
        }
        let half = width / 2
        return Subtree(subtree(from: first, width: half), subtree(from: first + half, width: half))
    }

    private func offset(ofQuarter quarter: Int) -> Int {
        bytes.count - Self.hashesByteCount + 32 * quarter
    }
}

extension TreeChild {
    /// Of its encoding within a node.
    init(in bytes: [UInt8], at start: Int, isLeaf: Bool) {
        let first = bytes.digest(at: start)
        self =
            isLeaf
            ? .leaf(TreeLeaf(key: first, value: bytes.digest(at: start + 32)))
            : .branch(hash: first, version: bytes[word: start + 32])
    }
}

extension [UInt8] {
    fileprivate func digest(at start: Int) -> Digest {
        Digest(
            words: Words32(
                self[word: start], self[word: start + 8], self[word: start + 16],
                self[word: start + 24]))
    }
}
