import Chain
import Terminal
import Testing

@testable import ClientCommands

@Suite struct DebateTextTests {
    private let text = RankingText(labels: ["a", "b", "Oak tree"])

    @Test(
        arguments: [
            ("b,a=Oak tree,none", [2, 1, 2, 3]), ("#1,none,rest", [1, 3, 3, 2]),
            (" oak TREE , rest, None", [2, 2, 1, 3]), ("a,rest,b,Oak tree,none", [1, 2, 3, 4]),
        ] as [(String, [UInt8])])
    func `rankings are read as written`(written: String, ranks: [UInt8]) throws {
        #expect(try text.parse(written).ranks == ranks)
    }

    @Test(arguments: ["", "a", "a,none", "a,rest", "a,a,none,rest", "a=none,rest", "x,none,rest"])
    func `a ranking is never completed or repaired silently`(written: String) {
        #expect(throws: CommandError.self) { try text.parse(written) }
    }

    @Test func `a diff shows changes with their context`() {
        let (old, new) = ("abcdefg".map(String.init), "abcdXfgh".map(String.init))
        #expect(
            LineDiff.lines(from: old, to: new) == [
                "  …", "  c", "  d", "- e", "+ X", "  f", "  g", "+ h",
            ])
        #expect(LineDiff.lines(from: old, to: old).isEmpty)
    }
}
