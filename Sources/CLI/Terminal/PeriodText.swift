import Chain

/// A duration that people count in months and years, such as a vesting period.
public enum PeriodText {
    private static let year = 365 * Milliseconds.day

    /// Also accepts ordinary durations, except `12m`: nobody should vest in minutes by accident.
    public static func parse(_ text: String, _ name: String) throws -> UInt64 {
        let digits = text.prefix(while: \.isDigit)
        let length: UInt64
        switch String(text.dropFirst(digits.count)).trimmingInvisible.lowercased() {
        case "d", "day", "days": length = Milliseconds.day
        case "w", "week", "weeks": length = 7 * Milliseconds.day
        case "mo", "month", "months": length = year / 12
        case "y", "year", "years": length = year
        case "m": throw invalid(text, name)
        default:
            guard let span = try? DurationHint.parse(text, name) else { throw invalid(text, name) }
            return span
        }
        guard let count = UInt16(digits) else { throw invalid(text, name) }
        return UInt64(count) * length
    }

    private static func invalid(_ text: String, _ name: String) -> CommandError {
        CommandError(
            "duration.invalid",
            "\(name) `\(printable(text))` is not a period such as 90s, 730d, 18mo or 4y",
            exit: .usage)
    }
}
