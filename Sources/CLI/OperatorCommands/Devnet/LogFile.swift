import Foundation

/// What a process wrote, read from its end.
struct LogFile {
    /// As much as anybody reads of it at once.
    private static let bytesMax: UInt64 = 1 << 20

    private let path: String
    /// Up to where it was read.
    private var end: UInt64 = 0
    /// The beginning of a line whose end is not written yet.
    private var rest = Data()

    init(_ path: String) {
        self.path = path
    }

    /// The last lines that are there now.
    func lastLines(_ count: Int) -> [String] {
        var copy = self
        return copy.newLines().suffix(count)
    }

    /// The whole lines that came since the last call; at first, the last of the file.
    mutating func newLines() -> [String] {
        guard let file = FileHandle(forReadingAtPath: path) else { return [] }
        defer { try? file.close() }
        let size = (try? file.seekToEnd()) ?? 0
        // A file that was begun anew is read from its beginning.
        if size < end { end = 0 }
        let start = max(end, size - min(size, LogFile.bytesMax))
        try? file.seek(toOffset: start)
        rest += (try? file.read(upToCount: Int(size - start))) ?? Data()
        end = size
        guard let last = rest.lastIndex(of: UInt8(ascii: "\n")) else { return [] }
        let lines = rest[..<last].split(separator: UInt8(ascii: "\n"))
            .map { String(decoding: $0, as: UTF8.self) }
        rest = Data(rest[(last + 1)...])
        return lines
    }
}
