import Foundation
import ListReader
import Terminal
import Testing

@Suite struct ListFileTests {
    /// Windows-1250, Windows-1252 after a mark, UTF-16 with and without one, gzip, a surrogate.
    @Test(
        arguments: [
            [0xA3, 0x75], [0xEF, 0xBB, 0xBF, 0x5A, 0xEB], [0xFF, 0xFE, 0x5A, 0], [0x5A, 0],
            [0x1F, 0x8B, 8], [0xED, 0xA0, 0x80],
        ] as [[UInt8]])
    func `bytes that are not UTF-8 text are refused`(_ bytes: [UInt8]) throws {
        let file = NSTemporaryDirectory() + "list-" + UUID().uuidString
        try Data(bytes).write(to: URL(fileURLWithPath: file))
        defer { try? FileManager.default.removeItem(atPath: file) }
        let error = #expect(throws: CommandError.self) { _ = try ListFile.text(at: file) }
        #expect(error?.code == "file.encoding")
        #expect(error?.hint?.contains("CSV UTF-8") == true)
    }
}
