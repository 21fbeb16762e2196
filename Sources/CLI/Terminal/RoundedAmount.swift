/// Amounts for reading rather than for signing.
public enum RoundedAmount {
    /// `949977.49978 ALT` becomes `949 977.49 ALT`.
    ///
    /// Spaces group the digits and two decimals remain, because `1,000` and `1.000` both mean
    /// different numbers in different countries. It rounds down, so that a balance can be spent,
    /// and leaves amounts below 1 exact.
    public static func print(_ exact: String) -> String {
        let whole = exact.prefix(while: \.isDigit)
        guard !whole.isEmpty, whole != "0" else { return exact }
        let fraction = exact.dropFirst(whole.count).prefix { $0 != " " }
        var decimals = fraction.prefix(3)
        while decimals.last == "0" || decimals.last == "." { decimals.removeLast() }
        let grouped = whole.enumerated().map { index, digit in
            let startsGroup = whole.count > 4 && index > 0 && (whole.count - index) % 3 == 0
            return (startsGroup ? " " : "") + String(digit)
        }
        return grouped.joined() + decimals + exact.dropFirst(whole.count + fraction.count)
    }
}
