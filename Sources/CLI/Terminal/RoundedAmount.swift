/// Amounts for reading rather than for signing.
public enum RoundedAmount {
    /// `949977.49978 ALT` becomes `949977.49 ALT`.
    ///
    /// The format stays that of exact amounts, which commands accept. It rounds down, so that a
    /// balance can be spent, and leaves amounts below 1 exact.
    public static func print(_ exact: String) -> String {
        let whole = exact.prefix(while: \.isDigit)
        guard !whole.isEmpty, whole != "0" else { return exact }
        let fraction = exact.dropFirst(whole.count).prefix { $0 != " " }
        var decimals = fraction.prefix(3)
        while decimals.last == "0" || decimals.last == "." { decimals.removeLast() }
        return String(whole + decimals + exact.dropFirst(whole.count + fraction.count))
    }
}
