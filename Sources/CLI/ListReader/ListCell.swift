import Terminal

/// What the text of a cell looks like.
extension StringProtocol {
    /// In lower case. `vestingMonths`, `vesting_months` and `Vesting months` have the same words.
    var words: [String] {
        var (words, previous) = ([String](), Character(" "))
        for character in self {
            defer { previous = character }
            guard character.isLetter || character.isNumber else { continue }
            let continues = previous.isLetter || previous.isNumber
            if !continues || character.isUppercase && previous.isLowercase { words.append("") }
            words[words.count - 1] += character.lowercased()
        }
        return words
    }

    /// An address or a public key, possibly mistyped or of another chain.
    var resemblesAddress: Bool { utf8.count >= 40 && utf8.allSatisfy(\.isAlphanumeric) }

    /// The words that have the shape of our addresses: a prefix, `1` and 58 more characters.
    var addresses: [String] {
        guard utf8.count >= 60 else { return [] }
        return lowercased().utf8.split { !$0.isAlphanumeric }.filter {
            // A hash in hexadecimal has no letter after `f`.
            $0.dropFirst().dropLast(58).last == UInt8(ascii: "1")
                && $0.suffix(58).contains { $0 > UInt8(ascii: "f") }
        }.map { String(decoding: $0, as: UTF8.self) }
    }

    var isAddress: Bool { resemblesAddress && !addresses.isEmpty }

    /// Whether it could be meant as an amount, unlike a date or an IP address.
    var resemblesAmount: Bool {
        let bare = String(map { $0.isCurrencySymbol || "%()-".contains($0) ? " " : $0 })
        return ListAmount(bare.trimmingInvisible)?.approximate(fileMark: .point) != nil
    }

    /// For comparing people, also after a spreadsheet has saved the file again.
    var folded: String {
        // `DelimitedText.line` adds apostrophes, and writes control characters as spaces.
        let scalars = lowercased().unicodeScalars.filter {
            $0 != "'" && !$0.properties.isWhitespace && !$0.properties.isBidiControl
                && $0.properties.generalCategory != .control
        }
        return String(scalars)
    }

    var isEmail: Bool {
        guard utf8.contains(UInt8(ascii: "@")) else { return false }
        let parts = split(separator: "@", omittingEmptySubsequences: false)
        let labels = parts[1...].joined().split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 2 && !parts[0].isEmpty && labels.count > 1
            && !labels.contains(where: \.isEmpty)
            && !contains { $0.isWhitespace || ",;:/<>()\"".contains($0) }
    }

    /// Whether it contains the sign or code of a well-known currency.
    var namesCurrency: Bool {
        contains(where: \.isCurrencySymbol) || words.contains(where: currencies.contains)
    }
}

private let currencies: Set = [
    "usd", "eur", "gbp", "chf", "jpy", "cad", "aud", "euro", "euros", "dollar", "dollars", "usdc",
    "usdt", "btc", "eth",
]

extension UInt8 {
    fileprivate var isAlphanumeric: Bool {
        self >= 0x30 && self <= 0x39 || self | 0x20 >= 0x61 && self | 0x20 <= 0x7A
    }
}
