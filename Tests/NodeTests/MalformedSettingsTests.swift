import SettingsFormat
import Testing

@testable import Node

@Suite struct MalformedSettingsTests {
    @Test(arguments: [
        "[\"a\", }", "[}", "[\u{B}]", "[\u{2028}]", "2027-01-01Tx", "[\"\"\"a\"\"\"\", }",
    ])
    func `a malformed value is an error with its line`(value: String) {
        let error = #expect(throws: ConfigurationError.self) {
            _ = try SettingsFile.entries(of: "[api]\nhosts = \(value)\n")
        }
        #expect(error?.problems.first?.hasPrefix("line 2") == true)
    }

    @Test func `no two insertions abort the parser`() {
        let pieces = [
            "[", "]", "{", "}", ",", "=", ".", "#", "\"", "'", "\\", "\n", "\r", "+", "0x", "1e",
            "\u{A0}",
        ]
        let text = Array("[a]\nb = [\"c\", 1]\nd = {e = true}\n")
        var refused = 0
        for position in 0...text.count {
            for insertion in pieces.flatMap({ first in pieces.map { first + $0 } }) {
                let changed = String(text[..<position]) + insertion + String(text[position...])
                if (try? SettingsFile.entries(of: changed)) == nil { refused += 1 }
            }
        }
        #expect(refused > 5_000)
    }

    @Test func `a header may contain spaces`() throws {
        let toml = "[ api ]\nlisten = \"127.0.0.1:1\" # }\n"
        let changed = try NodeConfiguration.changing(toml: toml, "api.listen", to: "127.0.0.1:2")
        #expect(changed == toml.replacing(":1", with: ":2"))
    }
}
