import Testing

@testable import Terminal

@Suite struct LegacyTerminalTests {
    @Test func `only a locale with another encoding counts`() {
        #expect(LegacyTerminal.isNamed(in: ["LANG": "ru_RU.KOI8-R"]))
        #expect(LegacyTerminal.isNamed(in: ["LC_ALL": "", "LANG": "de_DE"]))
        #expect(LegacyTerminal.isNamed(in: ["LC_CTYPE": "de_DE@euro", "LANG": "C.UTF-8"]))
        #expect(!LegacyTerminal.isNamed(in: ["LC_ALL": "de_DE.utf8", "LANG": "de_DE"]))
        #expect(!LegacyTerminal.isNamed(in: ["LANG": "C"]))
        #expect(!LegacyTerminal.isNamed(in: [:]))
    }

    @Test func `text becomes ASCII of the same width, and keeps its colours`() {
        #expect(LegacyTerminal.ascii("██░|░ “Köln” 会…\r\n") == "##.|. \"K?ln\" ??~\r\n")
        #expect(LegacyTerminal.ascii("\u{1B}[1m\u{301}a") == "\u{1B}[1ma")
    }
}
