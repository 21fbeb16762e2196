import Host

/// The directory of a simulated node's tree files. Nothing in it is synced, so it is separate from
/// the `VirtualDisk` and costs no virtual time.
final class VirtualTreeFiles: TreeFiles {
    /// What a crash can do to a file.
    enum Damage: CaseIterable {
        case missing, stale, truncated, bitFlipped
    }

    private final class OpenFile: TreeFile {
        let name: String
        let bytes: [UInt8]

        init(name: String, bytes: [UInt8]) { (self.name, self.bytes) = (name, bytes) }

        var byteCount: Int { bytes.count }

        func read(_ range: Range<Int>) -> [UInt8]? {
            range.upperBound <= bytes.count ? Array(bytes[range]) : nil
        }

        func failDamaged() -> Never {
            preconditionFailure("an open file in memory matches the tree's hashes: \(name)")
        }
    }

    private(set) var contents: [String: [UInt8]]
    /// What each file held before it was last replaced.
    private var replaced: [String: [UInt8]] = [:]
    private var writes = 0
    private var failingWrites = 0..<0
    private(set) var failedWrites: UInt64 = 0

    init(_ contents: [String: [UInt8]] = [:]) { self.contents = contents }

    var byteCount: Int { contents.values.reduce(0) { $0 + $1.count } }

    func names() -> [String] { contents.keys.sorted() }

    func open(_ name: String) -> (any TreeFile)? {
        contents[name].map { OpenFile(name: name, bytes: $0) }
    }

    func write(_ bytes: [UInt8], as name: String) -> Bool {
        defer { writes += 1 }
        guard !failingWrites.contains(writes) else {
            failedWrites += 1
            return false
        }
        replaced[name] = contents.updateValue(bytes, forKey: name)
        return true
    }

    func remove(_ name: String) {
        contents[name] = nil
        replaced[name] = nil
    }

    /// Simulates a full disk: after `delay` more writes, the next `count` fail.
    func failWrites(_ count: Int, after delay: Int = 0) {
        failingWrites = writes + delay..<writes + delay + count
    }

    /// A file that was never replaced cannot become stale, and stays intact.
    func damage(_ name: String, _ damage: Damage, using random: inout SeededRandom) {
        guard var bytes = contents[name], !bytes.isEmpty else { return }
        switch damage {
        case .missing: return remove(name)
        case .stale: bytes = replaced[name] ?? bytes
        case .truncated: bytes.removeLast(random.within(1...bytes.count))
        case .bitFlipped:
            let bit = random.below(8 * bytes.count)
            bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        }
        contents[name] = bytes
    }
}
