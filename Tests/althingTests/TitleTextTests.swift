import Terminal
import Testing

@testable import ClientCommands

/// A title stays on the chain for ever, and voters read it first.
@Suite struct TitleTextTests {
    @Test func `a title that has room names every fact`() {
        #expect(TitleText.make("Pay", ["bob 10 ALT"]) == "Pay bob 10 ALT")
        #expect(TitleText.make("Set", ["a=1", "b=2"]) == "Set a=1, b=2")
    }

    /// Whatever the lengths are, no amount is cut: "500" must not become "50".
    @Test(arguments: 1...80)
    func `a title without room leaves out whole facts and counts them`(_ length: Int) {
        let name = String(repeating: "q", count: length)
        let facts = (1...9).map { "\(name) \($0)00 ALT" }
        let title = TitleText.make("Pay", facts)
        #expect(title.unicodeScalars.count <= TitleText.charactersMax)
        let shown = facts.prefix { title.contains($0) }.count
        let rest = shown < facts.count ? " … and \(facts.count - shown) more" : ""
        #expect(title == "Pay " + facts.prefix(shown).joined(separator: ", ") + rest)
    }

    @Test func `a fact that is too long by itself is left out too`() {
        let title = TitleText.make("Pay", [String(repeating: "q", count: 200), "x"])
        #expect(title == "Pay … 2 in total")
    }

    @Test(arguments: [(1, true), (140, true), (141, false), (193, false), (0, false)])
    func `a person's own title fits or is refused with its length`(_ count: Int, _ fits: Bool) {
        let title = String(repeating: "é", count: count)
        do {
            try TitleText.check(title)
            #expect(fits)
        } catch {
            #expect(!fits)
            let message = (error as? CommandError)?.message
            #expect(message == "the title must have 1 to 140 characters, but has \(count)")
        }
    }

    /// The ledger counts Unicode scalars; a flag has two.
    @Test func `a title is as long as the ledger finds it`() {
        #expect(throws: Never.self) { try TitleText.check(String(repeating: "🇮🇸", count: 70)) }
        let error = #expect(throws: CommandError.self) {
            try TitleText.check(String(repeating: "🇮🇸", count: 71))
        }
        #expect(error?.message.hasSuffix("but has 142") == true)
    }
}
