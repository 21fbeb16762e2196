import Chain

/// What a stream tells.
public enum StreamTopic: String, CaseIterable, Sendable {
    case block
    case tx
    case gov
    /// Sets, and what becomes of validators: made, edited, jailed, slashed.
    case validator
    /// What accounts do with stake, and what they get of it.
    case stake
    /// The view at work and the votes in it, as they arrive.
    case view
}

extension Event {
    /// Which topic of the stream an event belongs to besides its transaction's.
    public var topic: StreamTopic? {
        switch self {
        case .transferred, .contract, .token, .account: nil
        case .validators: .validator
        case .staking(let event): event.isOfAccount ? .stake : .validator
        case .governance, .community, .committee: .gov
        }
    }
}

extension StakingEvent {
    /// Whether it is about an account's stake.
    fileprivate var isOfAccount: Bool {
        switch self {
        case .delegated, .undelegated, .cancelled, .redelegated, .modeChanged, .rewardsClaimed,
            .unbonded, .merged, .returnClaimed:
            true
        case .validatorCreated, .validatorEdited, .commissionAnnounced, .commissionChanged,
            .keyRotated, .jailed, .unjailed, .leaving, .removed, .slashed, .escrowReleased,
            .releaseFailed, .rewarded, .rewardsPaid, .inflated:
            false
        }
    }
}

/// What the stream says where it left blocks out.
public struct GapJSON: Codable, Sendable {
    /// The cursor to read again from, at `/v1/events`.
    public let since: Cursor
    /// The height at which the stream goes on.
    public let resumesAt: Height
    /// How many blocks were left out.
    public let blocks: Number?
    /// Whether this node still has all of them: else only what is shown now can be read again.
    public let isKept: Bool?

    /// - Parameter oldest: the lowest height that the node keeps.
    public init(since: Cursor, resumesAt: Height, oldest: Height) {
        self.since = since
        self.resumesAt = resumesAt
        let first = since.position == .max ? since.height.advanced(by: 1) : since.height
        blocks = Number(resumesAt.lowered(by: first.value).value)
        isKept = first >= oldest
    }
}
