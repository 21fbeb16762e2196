// What strangers wrote, on a person's terminal.

/// Text from a chain, a file or a node without what could steer a terminal or turn words around;
/// each such character becomes U+FFFD.
///
/// What letters need stays: Persian is not readable without its joiners, and a family is one emoji
/// out of several.
public func printable(_ text: String) -> String { printable(text, keeping: []) }

/// - Parameter kept: control characters that stay, such as the ends of lines.
func printable(_ text: String, keeping kept: Set<Unicode.Scalar>) -> String {
    // Most text has nothing that needs a look.
    guard !text.utf8.allSatisfy({ (0x20..<0x7F).contains($0) }) else { return text }
    var result = String.UnicodeScalarView()
    let scalars = Array(text.unicodeScalars)
    for (index, scalar) in scalars.enumerated() {
        let previous = index > 0 ? scalars[index - 1] : nil
        let next = index + 1 < scalars.count ? scalars[index + 1] : nil
        let isShown = kept.contains(scalar) || isPrintable(scalar, after: previous, before: next)
        result.append(isShown ? scalar : "\u{FFFD}")
    }
    // One character can have any number of parts, and no layout could break it.
    return String(String(result).map { $0.columnCountMax > characterColumnsMax ? "\u{FFFD}" : $0 })
}

/// Enough for the longest emoji sequence.
private let characterColumnsMax = 12

private func isPrintable(
    _ scalar: Unicode.Scalar, after previous: Unicode.Scalar?, before next: Unicode.Scalar?
) -> Bool {
    switch scalar.properties.generalCategory {
    case .control, .lineSeparator, .paragraphSeparator: return false
    case .format: break
    default: return true
    }
    switch scalar.value {
    // Joiners do nothing between Latin, Greek or Cyrillic letters but make two names look alike.
    case 0x200C, 0x200D: return [previous, next].contains { ($0?.value ?? 0) >= 0x0590 }
    // Marks of direction, as weak as a letter; what turns the text behind it around is refused.
    case 0x061C, 0x200E, 0x200F: return true
    // Signs that stand before Arabic and Syriac numbers, and are seen.
    case 0x0600...0x0605, 0x06DD, 0x070F, 0x0890...0x0891, 0x08E2: return true
    // The letters in the flags of England, Scotland and Wales.
    case 0xE0020...0xE007F:
        return previous?.value == 0x1F3F4 || (0xE0020...0xE007E).contains(previous?.value ?? 0)
    default: return false
    }
}
