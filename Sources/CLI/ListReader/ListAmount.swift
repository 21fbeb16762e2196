import Chain
import Terminal

/// An amount as a spreadsheet writes it: `1250.5`, `1.250,50`, `2.5e-01` or `40 ALT`.
struct ListAmount {
    private static let groupMarks: Set<Character> = [" ", "'", "’", "\u{A0}", "\u{202F}"]

    private let text: String
    private let number: Substring
    private var exponent: Int?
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
        if rest.first == "e" || rest.first == "E", power.count(where: \.isDigit) <= 2,
            let value = Int8(power)
        {
            (exponent, rest) = (Int(value), rest[power.endIndex...])
        }
        unit = String(rest).trimmingInvisible.lowercased()
        guard unit.first?.isLetter ?? true else { return nil }
    }

    /// Whether its only mark could separate either thousands or decimals, as in `1,250`.
    var isAmbiguous: Bool {
        let parts = number.split(omittingEmptySubsequences: false, whereSeparator: \.isMark)
        return parts.count == 2 && parts[1].count == 3 && (1...3).contains(parts[0].count)
            && parts[0].first != "0" && exponent == nil
    }

    /// The decimal mark that this amount proves its file to use.
    var decimalMark: DecimalMark? {
        guard let last = number.last(where: \.isMark), !isAmbiguous else { return nil }
        let mark = last == "." ? DecimalMark.point : .comma
        return number.count { $0 == last } == 1 ? mark : mark.other
    }

    /// - Parameter fileMark: the decimal mark that the user names, or the other amounts prove.
    func baseUnits(decimals: UInt8, fileMark: DecimalMark?, rounds: Bool) throws(ListProblem)
        -> Amount
    {
        let digits = try digits(decimals: decimals, fileMark: fileMark, rounds: rounds)
        guard let units = UInt64(digits), units <= Limits.supplyMax else {
            throw ListProblem("`\(text)` is too large")
        }
        return Amount(units)
    }

    func needsRounding(decimals: UInt8, fileMark: DecimalMark?) -> Bool {
        (try? digits(decimals: decimals, fileMark: fileMark, rounds: false)) == nil
            && (try? digits(decimals: decimals, fileMark: fileMark, rounds: true)) != nil
    }

    /// In units of 10^-12, for comparing sums before the asset is known. The bound keeps the sum of
    /// a whole list from overflowing.
    func approximate(fileMark: DecimalMark?) -> Int128? {
        (try? digits(decimals: 12, fileMark: fileMark, rounds: true)).flatMap { Int128($0) }
            .flatMap { $0 < 1 << 104 ? $0 : nil }
    }

    private func digits(decimals: UInt8, fileMark: DecimalMark?, rounds: Bool) throws(ListProblem)
        -> String
    {
        guard !isAmbiguous || fileMark != nil else {
            throw ListProblem(
                "`\(text)` is ambiguous; pass `--decimal-mark point` if the list writes one and a "
                    + "half as 1.5, or `--decimal-mark comma` for 1,5")
        }
        let parts = number.split(
            separator: (decimalMark ?? fileMark ?? .point).character,
            omittingEmptySubsequences: false)
        let groups = parts[0].split(omittingEmptySubsequences: false) { !$0.isDigit }
        let fraction = parts.dropFirst().joined()
        guard parts.count <= 2, fraction.allSatisfy(\.isDigit),
            groups.dropFirst().allSatisfy({ $0.count == 3 }),
            groups.count == 1 || (1...3).contains(groups[0].count)
        else { throw ListProblem("`\(text)` is not an amount") }
        let power = exponent ?? 0
        let shift = Int(decimals) + power - fraction.count
        let digits = groups.joined() + fraction + String(repeating: "0", count: max(shift, 0))
        // Spreadsheets round scientific notation to two decimals, and every number from 10^11.
        guard power <= fraction.count || fraction.count < 2 && power < 11 else {
            throw ListProblem("`\(text)` may have lost digits: export it as a plain number")
        }
        let excess = max(-shift, 0)
        guard rounds || digits.suffix(excess).allSatisfy({ $0 == "0" }) else {
            throw ListProblem(
                "`\(text)` has more than \(decimals) decimals; pass --round to round down")
        }
        return "0" + digits.dropLast(excess)
    }
}

extension Character {
    fileprivate var isMark: Bool { self == "." || self == "," }
}
