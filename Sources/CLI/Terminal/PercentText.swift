import Chain
import Texts

/// Parts of a whole as people write and read them.
public enum PercentText {
    /// Basis points from `5%`, `2.5 %` or `1/20`.
    public static func basisPoints(_ text: String, _ name: String) throws -> UInt16 {
        // The API prints it with a space.
        guard let ratio = try? RatioText.parse(text.trimmingInvisible.replacing(" %", with: "%"))
        else {
            throw CommandError(
                "ratio.invalid", "\(name) `\(printable(text))` is not a percentage",
                hint: AmountHint.of(text, "%") ?? "use a percentage such as 5% or 2.5%",
                exit: .usage)
        }
        let (points, rest) = (UInt64(ratio.numerator) * 10_000)
            .quotientAndRemainder(dividingBy: UInt64(ratio.denominator))
        guard rest == 0, points <= 10_000 else {
            throw CommandError(
                "ratio.invalid",
                "\(name) `\(text)` must be a multiple of 0.01%, up to 100%",
                exit: .usage)
        }
        return UInt16(points)
    }

    /// `5%`, `2.5%`, `0.01%`.
    public static func print(basisPoints points: some BinaryInteger) -> String {
        let (whole, rest) = points.quotientAndRemainder(dividingBy: 100)
        guard rest > 0 else { return "\(whole)%" }
        let digits = rest % 10 == 0 ? "\(rest / 10)" : (rest < 10 ? "0\(rest)" : "\(rest)")
        return "\(whole).\(digits)%"
    }

    /// A share of a sum; `-` of nothing.
    public static func print(_ part: UInt64?, of whole: UInt64?) -> String {
        guard let part, let whole, whole > 0,
            let points = multiplyDividingDown(part, 10_000, by: whole)
        else { return "-" }
        return print(basisPoints: points)
    }
}
