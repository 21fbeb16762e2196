/// The running sums of a list's rows, against which its total rows are verified.
struct ListTotals {
    /// How a row's label reads.
    enum Label {
        /// Only a total can be called that, as with `Grand total`.
        case certain
        /// `Total marketing` is a total, but `Total Energies` is a member.
        case possible
    }

    private static let words: Set = [
        "total", "totals", "subtotal", "subtotals", "sum", "summe", "zwischensumme", "gesamt",
        "gesamtsumme", "gesamtbetrag", "gesamtergebnis", "ergebnis", "insgesamt", "somme", "totaux",
        "totale",
    ]
    private static let qualifiers: Set = ["grand", "sub", "sous", "général", "overall", "amount"]

    static func label(_ cell: String) -> Label? {
        let words = cell.words
        guard words.contains(where: Self.words.contains) else { return nil }
        let isPlain = words.allSatisfy { Self.words.contains($0) || qualifiers.contains($0) }
        return isPlain ? .certain : .possible
    }

    /// The sum before each row, and after the last.
    private var sums: [Int128] = [0]
    private var positions: [Int128: Int] = [0: 0]
    private var lines: [Int] = []

    mutating func add(_ amount: Int128, line: Int) {
        guard amount > 0 else { return }
        lines.append(line)
        sums.append(sums[sums.count - 1] + amount)
        positions[sums[lines.count]] = lines.count
    }

    /// How many rows a total on this line adds up: those just above it, those just below it, or
    /// all. Zero if no rows have that sum.
    func rows(summedBy total: Int128, line: Int) -> Int {
        guard total != sums[lines.count] else { return lines.count }
        var (low, high) = (0, lines.count)
        while low < high {
            let middle = (low + high) / 2
            if lines[middle] < line { low = middle + 1 } else { high = middle }
        }
        return [sums[low] - total, sums[low] + total].map { abs((positions[$0] ?? low) - low) }
            .max() ?? 0
    }
}
