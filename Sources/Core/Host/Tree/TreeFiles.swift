import Codec

/// The directory of a `TreeStore`. Its files are derived data, so nothing is synced, and a failed
/// read or write is not fatal.
public protocol TreeFiles {
    func names() -> [String]
    func open(_ name: String) -> (any TreeFile)?
    /// Replaces a file without affecting those who have it open.
    ///
    /// - Returns: whether it succeeded.
    func write(_ bytes: [UInt8], as name: String) -> Bool
    func remove(_ name: String)
}

/// An open file, which stays readable after it is removed.
public protocol TreeFile: Sendable {
    var byteCount: Int { get }
    /// Nil unless all bytes can be read.
    func read(_ range: Range<Int>) -> [UInt8]?
    /// Ends the process, because the file was damaged after it was opened.
    func failDamaged() -> Never
}

extension TreeFile {
    func readAll() -> [UInt8]? { read(0..<byteCount) }
}

/// Detects accidental damage. A node reads all tree files at startup, where SHA-256 would take
/// seconds. Each step is invertible, so a change within one word always changes the result.
func treeChecksum(_ bytes: [UInt8], count: Int) -> UInt64 {
    var sum = UInt64(count)
    func add(_ word: UInt64) {
        // 2^64 divided by the golden ratio (Knuth, "Sorting and Searching", 6.4).
        sum = (sum ^ word) &* 0x9E37_79B9_7F4A_7C15
        sum ^= sum >> 29
    }
    for index in 0..<count / 8 { add(bytes[word: 8 * index]) }
    for index in count / 8 * 8..<count { add(UInt64(bytes[index])) }
    return sum
}
