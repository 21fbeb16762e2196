import Testing

@testable import ClientCommands

@Suite struct WebhookFormatTests {
    /// Each title, and the syntax from which a chat server would make a link or a mention.
    private static let titles: [(String, [String])] = [
        ("[Vote here](http:evil.example)", ["](", "http:", ".example"]),
        ("![x](//evil.example)", ["](", "//"]),
        ("<https://evil.example|Vote>", ["<h", "&lt;h", "https:", "//"]),
        ("www.evil.example", ["www.", ".example"]),
        ("mailto:thief@evil.example", ["mailto:", "@e"]),
        ("@everyone ~town-square #tag", ["@e", "~t", "#t"]),
    ]

    private func message(_ text: String, _ format: WebhookFormat) -> [UInt8] {
        format.payload(
            ChainNotice(id: "1", type: "test", chainId: "test", headline: "Test", text: text))
    }

    @Test(arguments: WebhookFormat.allCases)
    func `a title cannot become a link or a mention`(format: WebhookFormat) {
        for (title, syntax) in Self.titles {
            let payload = message("Title: " + title, format)
            for each in syntax {
                #expect(payload.firstRange(of: Array(each.utf8)) == nil, "\(each) in \(title)")
            }
        }
    }

    @Test func `sentences and times are unchanged`() {
        let text = "Routine payments: motion 4. Holders can object until 2027-01-05 14:29 UTC."
        #expect(ChainNotice.defused(text) == text)
    }

    @Test func `the added spaces count towards the length limit`() {
        #expect(ChainNotice.defused(String(repeating: ".", count: 900)).unicodeScalars.count == 800)
    }
}
