import Foundation

/// A terminal whose encoding is not UTF-8. It would show a UTF-8 character as several wrong ones,
/// and obey some of its bytes as control codes.
enum LegacyTerminal {
    static let isInLocale = isNamed(in: ProcessInfo.processInfo.environment)

    /// The CLI's own decorations.
    private static let substitutes: [Character: String] = [
        "█": "#", "░": ".", "…": "~", "“": "\"", "”": "\"", "’": "'", "→": ">", "·": "-", "−": "-",
        "×": "x", "␣": "_", "✓": "+", "✗": "x",
    ]

    /// Containers and services often have no locale, or C, while their terminal uses UTF-8.
    static func isNamed(in environment: [String: String]) -> Bool {
        let names = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { environment[$0]?.lowercased() }
        guard let name = names.first(where: { !$0.isEmpty }) else { return false }
        return name != "c" && name != "posix" && !name.contains("utf")
    }

    /// ASCII text of the same width, so that tables stay aligned.
    static func ascii(_ text: String) -> String {
        var result = ""
        for character in text {
            // A combining mark may have joined the last letter of a colour code.
            let kept = String(character).utf8.prefix { $0 < 0x80 }
            let rest = max(0, String(character).columnCount - kept.count)
            let plain = String(decoding: kept, as: UTF8.self) + String(repeating: "?", count: rest)
            result += substitutes[character] ?? plain
        }
        return result
    }
}
