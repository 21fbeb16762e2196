/// What an account did or was given, as its owner looks for it later. Indexes on disks hold the
/// numbers, so they stay.
public struct Activity: OptionSet, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// Tokens that came or went (payments, mints, streams, calls), and the keys that move them.
    public static let transfers = Activity(rawValue: 1 << 0)
    /// Stake that moved, and what became of the account's validator.
    public static let stake = Activity(rawValue: 1 << 1)
    /// All that has to do with proposals: ballots, deposits, petitions, representatives.
    public static let votes = Activity(rawValue: 1 << 2)
    public static let rewards = Activity(rawValue: 1 << 3)
    /// Keys, guardians and session keys, apart as well: a flood of payments must not hide them.
    public static let keys = Activity(rawValue: 1 << 4)
}

extension Event {
    public var activity: Activity {
        switch self {
        case .transferred, .contract, .token: .transfers
        case .account: [.transfers, .keys]
        case .validators: .stake
        case .staking(.rewardsClaimed), .staking(.rewarded), .staking(.inflated),
            .staking(.rewardsPaid):
            .rewards
        case .staking: .stake
        case .governance(.streamCreated), .governance(.streamClaimed), .governance(.streamRecalled),
            .governance(.assetCreated), .governance(.minted):
            .transfers
        case .governance, .community(.profileChanged), .community(.commented), .community(.revised),
            .community(.optionWon), .committee:
            .votes
        case .community: .transfers
        }
    }
}
