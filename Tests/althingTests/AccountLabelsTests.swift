import API
import Chain
import Cryptography
import TestScale
import Testing

@testable import CommandSupport

@Suite(.live) struct AccountLabelsTests {
    private let chain: ChainInfo
    private let addresses: [String]

    init() throws {
        chain = try TestChain.info()
        addresses = (1...120).map { StreamID($0).account.text(prefix: "alth") }
    }

    /// The last address is the contact `carol`.
    private func book(_ names: String..., kind: String = "profile") -> NameBook {
        var book = NameBook([addresses[119]: "carol"])
        let labels = zip(UInt64(1)..., names).map { number, name in
            var label = LabelJSON(
                chain.description.text(StreamID(number).account), kind: kind, name: name)
            label.stream = StreamID(1)
            return label
        }
        book.add(labels, chain)
        return book
    }

    @Test func `a self-declared name is marked, and never replaces the address`() {
        let (names, address) = (
            book("Nora", "李雷", "韩梅梅", "Althing Health Initiative"), addresses[0]
        )
        #expect(names.long(address) == "\"Nora\" (self-declared, \(address))")
        #expect(names.short(address).hasSuffix("…\(address.suffix(6)))"))
        #expect(names.argument(address) == address)
        #expect(addresses.allSatisfy { !names.short($0).contains("RESEMBLES") })
    }

    @Test(arguments: [
        "Caro1", "саrol", "c a\u{200B}rol.", "Nóra", "TREASURY*", "ᴄarol ✅", "Bob (alth1qqq)",
    ])
    func `an imitation is flagged and keeps its whole address`(name: String) {
        #expect(
            book(name, "Nora").short(addresses[0]).hasSuffix(
                "RESEMBLES ANOTHER NAME, \(addresses[0]))"))
    }

    @Test func `a name cannot close its quotes or steer the terminal`() {
        #expect(book("a\" ”\u{1B}[2J").long(addresses[0]).hasPrefix("\"a' '\u{FFFD}[2J\" (self"))
    }

    @Test func `a node cannot pass another account off as a budget`() {
        let names = book("Budget: Payroll", "Budget: Payroll", kind: "budget")
        #expect(names.short(addresses[0]) == "stream 1 \"Budget: Payroll\"")
        #expect(names.short(addresses[1]) == addresses[1])
    }

    @Test func `names load in batches`() async throws {
        let node = try StubNode { _ in .answer(200, #"{"items": []}"#) }
        _ = try await book().loading(
            in: addresses + addresses, try Client(base: node.address), chain)
        #expect(node.requests == Array(repeating: "GET /v1/labels", count: 3))
    }
}
