import Chain
import Foundation
import HomeDirectory
import Logging

/// How often in a row the node has started at one height without being stopped in order.
///
/// A process that ends again and again before the next block is most likely ended by what it does
/// there. Its own proposals are the part that others can do without (SEC-18).
struct StartCount {
    /// From so many starts on, something is wrong.
    static let loopMin = 4

    let path: String

    /// Counts a start; 1 is the first at this height. A file that cannot be read or written counts
    /// as none: this is a help, and no reason not to start.
    func begin(at height: Height) -> Int {
        let words = (try? String(contentsOfFile: path, encoding: .utf8))?.split(separator: " ")
        var count = 1
        if let words, words.count == 2, UInt64(words[0]) == height.value,
            let before = Int(words[1]), (1..<1_000_000).contains(before)
        {
            count = before + 1
        }
        try? DurableFile.replace(
            path, with: Array("\(height.value) \(count)".utf8), access: HomeEntry.starts.access)
        return count
    }

    /// Counts a start, and says whether the node must not propose since the last ones ended before
    /// the next block. One without a seat proposes nothing anyway.
    func isLooping(at height: Height, hasSeat: Bool, _ logger: Logger) -> Bool {
        let count = begin(at: height)
        guard hasSeat, count >= Self.loopMin else { return false }
        logger.error(
            "The node exited repeatedly at this height; it will not propose until the next one.",
            metadata: ["height": "\(height)", "starts": "\(count)"])
        return true
    }

    /// The node was told to stop.
    func end() {
        try? FileManager.default.removeItem(atPath: path)
    }
}
