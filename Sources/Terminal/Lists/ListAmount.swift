import Chain

/// An amount as a spreadsheet writes it: `1250.5`, `1.250,50`, `2.5e-01` or `40 ALT`.
struct ListAmount {
    private static let groupMarks: Set<Character> = [" ", "'", "’", "\u{A0}", "\u{202F}"]

    private let text: String
    private let number: Substring
    private var exponent = 0
    /// In lower case; empty if the cell names none.
    let unit: String

    init?(_ text: String) {
        guard text.utf8.count <= 80 else { return nil }
        self.text = text
        var digits = text.prefix { $0.isDigit || $0.isMark || Self.groupMarks.contains($0) }
        var rest = text[digits.endIndex...]
        while digits.last?.isWhitespace == true { digits.removeLast() }
        guard digits.last?.isDigit == true else { return nil }
        number = digits
        let power = rest.dropFirst().prefix { $0.isDigit || $0 == "-" || $0 == "+" }
        if rest.first == "e" || rest.first == "E", let value = Int8(power) {
            (exponent, rest) = (Int(value), rest[power.endIndex...])
        }
        unit = String(rest).trimmingInvisible.lowercased()
        guard unit.first?.isLetter ?? true else { return nil }
    }

    /// Whether its only mark could separate either thousands or decimals, as in `1,250`.
    private var isAmbiguous: Bool {
        let parts = number.split(omittingEmptySubsequences: false, whereSeparator: \.isMark)
        return parts.count == 2 && parts[1].count == 3 && (1...3).contains(parts[0].count)
            && parts[0].first != "0" && exponent == 0
    }

    /// The decimal mark that this amount proves its file to use.
    var decimalMark: Character? {
        guard let last = number.last(where: \.isMark), !isAmbiguous else { return nil }
        return number.count { $0 == last } == 1 ? last : last == "." ? "," : "."
    }

    /// - Parameters:
    ///   - fileMark: the decimal mark that the other amounts prove.
    ///   - assumesPoint: whether `1.250` is a decimal number without such proof.
    func baseUnits(decimals: UInt8, fileMark: Character?, assumesPoint: Bool, rounds: Bool)
        throws(ListProblem) -> Amount
    {
        guard !isAmbiguous || fileMark != nil || assumesPoint && number.contains(".") else {
            throw ListProblem(
                "`\(text)` is ambiguous: remove thousands separators, or add a fourth decimal")
        }
        guard exponent <= 0 || decimalMark == nil else {
            throw ListProblem("`\(text)` may have lost digits: export it as a plain number")
        }
        let parts = number.split(
            separator: decimalMark ?? fileMark ?? ".", omittingEmptySubsequences: false)
        let groups = parts[0].split(omittingEmptySubsequences: false) { !$0.isDigit }
        let fraction = parts.dropFirst().joined()
        guard parts.count <= 2, fraction.allSatisfy(\.isDigit),
            groups.dropFirst().allSatisfy({ $0.count == 3 }),
            groups.count == 1 || (1...3).contains(groups[0].count)
        else { throw ListProblem("`\(text)` is not an amount") }
        let shift = Int(decimals) + exponent - fraction.count
        let digits = groups.joined() + fraction + String(repeating: "0", count: max(shift, 0))
        let excess = max(-shift, 0)
        guard rounds || digits.suffix(excess).allSatisfy({ $0 == "0" }) else {
            throw ListProblem(
                "`\(text)` has more than \(decimals) decimals; pass --round to round down")
        }
        guard let units = UInt64("0" + digits.dropLast(excess)), units <= Limits.supplyMax else {
            throw ListProblem("`\(text)` is too large")
        }
        return Amount(units)
    }
}

extension Character {
    var isDigit: Bool { isASCII && isNumber }

    fileprivate var isMark: Bool { self == "." || self == "," }
}
