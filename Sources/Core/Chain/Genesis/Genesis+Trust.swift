extension Genesis {
    /// A forged history can omit a vote that shortened unbonding, so the trusting period has a
    /// limit of its own: two thirds of mainnet's default unbonding period.
    public static let trustingMillisecondsMax = 14 * Milliseconds.day
}
