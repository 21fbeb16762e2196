import Chain
import Terminal
import Texts

extension Genesis {
    /// The yearly issuance in words, as a rate and in tokens.
    func inflationText(of supply: Amount) -> String {
        let (low, high) = (parameters.inflationMin, parameters.inflationMax)
        guard high.numerator > 0 else { return "none; stakers earn only fees" }
        func percent(_ rate: Ratio) -> String {
            PercentText.print(UInt64(rate.numerator), of: UInt64(rate.denominator))
        }
        let tokens = multiplyDividingDown(
            supply.value, UInt64(high.numerator), by: UInt64(high.denominator))
        return (low.isLess(than: high) ? "\(percent(low)) to " : "") + "\(percent(high)) a year: "
            + "at first up to \(print(Amount(tokens ?? .max))) a year, for stakers and the treasury"
    }
}
