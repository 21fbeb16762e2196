import Testing

@testable import KeyTool

@Suite struct GivenPasswordTests {
    private let composed = Array("caf\u{E9}".utf8)
    private let decomposed = Array("cafe\u{301}".utf8)

    @Test func `the password of a file is what a person types`() {
        let files: [[UInt8]] = [
            composed, decomposed, composed + Array("\n".utf8), composed + Array("  \r\nmore".utf8),
            [0xEF, 0xBB, 0xBF] + composed + Array("\n".utf8),
            composed + [0x0A, 0xE9, 0],
        ]
        for file in files {
            #expect(GivenPassword(file: file).text == composed, "\(file)")
        }
        #expect(GivenPassword(typed: "cafe\u{301}").text == composed)
        #expect(GivenPassword(typed: "a ").text == Array("a ".utf8))
        #expect(GivenPassword(file: Array("  \n".utf8)).text == Array("  ".utf8))
        #expect(GivenPassword(file: Array("\r\n".utf8)).text == [])
        #expect(GivenPassword(variable: "\u{FEFF}cafe\u{301}\r").text == composed)
    }

    /// Release 0.1 took the first line as it came, without the one carriage return at its end.
    @Test(arguments: [
        "secret", "secret  ", "secret\r", "\u{FEFF}secret", "cafe\u{301}", "caf\u{E9} ", " ",
    ])
    func `a key that release 0.1 sealed opens with the same file`(_ line: String) {
        let old = Array((line.hasSuffix("\r") ? String(line.dropLast()) : line).utf8)
        #expect(GivenPassword(file: Array((line + "\nmore").utf8)).ways.contains(old))
        #expect(GivenPassword(variable: line).ways.contains(Array(line.utf8)))
        #expect(GivenPassword(typed: line).ways.contains(Array(line.utf8)))
    }

    /// Each file with the bytes that release 0.1 or 0.6 sealed a key with.
    @Test(
        arguments: [
            ([0x63, 0xE9, 0x0A, 0x61], [0x63, 0xE9]),
            ([0x63, 0, 0x0A, 0], [0x63, 0]),
            ([0xFF, 0xFE, 0xE9, 0, 0x0D, 0, 0x0A, 0], [0xC3, 0xA9]),
            ([0xFF, 0xFE, 0xE9, 0, 0x0D, 0, 0x0A, 0], [0xFF, 0xFE, 0xE9, 0, 0x0D, 0]),
            ([0xFE, 0xFF, 0, 0xE9, 0, 0x0A, 0, 0x61], [0xC3, 0xA9]),
            ([0xFF, 0xFE, 0x0A, 0x01], [0xC4, 0x8A]),
            ([0xFF, 0xFE, 0xE9, 0, 0x0A], [0xC3, 0xA9]),
        ] as [([UInt8], [UInt8])])
    func `a file that is not UTF-8 opens an old key and seals no new one`(
        _ file: [UInt8], _ sealed: [UInt8]
    ) {
        #expect(GivenPassword(file: file).text == nil)
        #expect(GivenPassword(file: file).ways.contains(sealed))
    }

    @Test func `a terminal that is not UTF-8 opens an old key and seals no new one`() {
        let line = String(decoding: [0x47, 0x72, 0xFC, 0xDF, 0x65], as: UTF8.self)
        for password in [GivenPassword(typed: line), GivenPassword(variable: line)] {
            #expect(password.text == nil)
            #expect(password.ways == [Array("Gr\u{FFFD}\u{FFFD}e".utf8)])
        }
    }

    @Test func `a key that release 0.6 sealed with an empty Windows line opens`() {
        #expect(GivenPassword(file: [0x0D, 0x0A]).ways.contains([0x0D]))
    }

    @Test func `a plain password is tried once`() {
        #expect(GivenPassword(file: Array("secret\n".utf8)).ways.count == 1)
        #expect(GivenPassword(typed: "secret").ways.count == 1)
    }
}
