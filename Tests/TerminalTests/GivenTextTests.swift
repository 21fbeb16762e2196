import Foundation
import Testing

@testable import Terminal

/// Files as people, Windows and old programs save them.
@Suite struct GivenTextTests {
    @Test func `a byte order mark is no part of the text`() {
        for text in ["Łucja, Олена, 花子", ""] {
            #expect(GivenText.decode(Array(text.utf8)) == text)
            #expect(GivenText.decode([0xEF, 0xBB, 0xBF] + Array(text.utf8)) == text)
        }
    }

    @Test func `a gigabyte is refused by its length`() throws {
        let file = NSTemporaryDirectory() + "film-" + UUID().uuidString
        #expect(FileManager.default.createFile(atPath: file, contents: nil))
        defer { try? FileManager.default.removeItem(atPath: file) }
        // A file with a hole takes no room, and reading it would take a while.
        #expect(truncate(file, 1 << 30) == 0)
        for limit in [GivenText.smallBytesMax, GivenText.largeBytesMax] {
            let error = #expect(throws: CommandError.self) {
                _ = try GivenText.read(file: file, atMost: limit)
            }
            #expect(error?.code == "file.too_long")
            #expect(error?.message.contains("1073741824") == true)
        }
    }

    @Test func `what tells no length is read no further than it may be`() {
        let error = #expect(throws: CommandError.self) {
            _ = try GivenText.read(file: "/dev/zero", atMost: 1_000)
        }
        #expect(error?.code == "file.too_long")
    }

    @Test func `a folder and a file that is not there are named`() throws {
        let folder = NSTemporaryDirectory()
        for path in [folder, folder + "/none-" + UUID().uuidString] {
            let error = #expect(throws: CommandError.self) { _ = try GivenText.read(file: path) }
            #expect(error?.code == "file.missing")
            #expect(error?.exit == .notFound)
        }
    }
}
