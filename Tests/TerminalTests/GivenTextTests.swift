import Foundation
import Testing

@testable import Terminal

/// Files as people, Windows and old programs save them.
@Suite struct GivenTextTests {
    private func cause(_ bytes: [UInt8]) -> String? {
        do throws(GivenText.NoText) {
            _ = try GivenText.decode(bytes)
            return nil
        } catch {
            return error.cause
        }
    }

    @Test func `a byte order mark is no part of the text, and UTF-16 with one is read`() throws {
        #expect(try GivenText.decode([0xEF, 0xBB, 0xBF] + Array("Zoë".utf8)) == "Zoë")
        #expect(try GivenText.decode([0xFF, 0xFE, 0x5A, 0, 0xEB, 0]) == "Zë")
        #expect(try GivenText.decode([0xFE, 0xFF, 0, 0x5A, 0, 0xEB]) == "Zë")
        #expect(try GivenText.decode([0xFF, 0xFE]).isEmpty)
        #expect(try GivenText.decode([]).isEmpty)
    }

    @Test func `other encodings are refused with the place that shows them`() {
        #expect(
            cause(Array("a\nZo".utf8) + [0xEB])
                == "line 2 contains the byte EB, probably from a legacy code page")
        #expect(cause([0x5A, 0, 0x6F, 0])?.contains("UTF-16") == true)
        #expect(cause([0xFF, 0xFE, 0x5A]) != nil)
        #expect(cause([0xFF, 0xFE, 0, 0xD8]) != nil, "half of a pair")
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
