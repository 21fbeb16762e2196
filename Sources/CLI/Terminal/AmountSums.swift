import Chain

extension [Amount] {
    public var clampedSum: Amount { reduce(.zero) { $0.advanced(by: $1.value) } }

    /// Extreme amounts reveal a misplaced decimal mark.
    public func extremes(_ text: (Amount) -> String) -> [String] {
        guard count > 1, let least = self.min(), let most = self.max() else { return [] }
        return ["smallest \(text(least)), largest \(text(most))"]
    }
}
