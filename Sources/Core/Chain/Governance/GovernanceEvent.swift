import Cryptography

extension GovernanceEvent {
    /// The proposal that it happened to; nil if it was none.
    public var proposal: ProposalID? {
        switch self {
        case .submitted(let id, _), .deposited(let id, _, _), .statusChanged(let id, _),
            .ballotCast(let id, _, _), .extended(let id, _), .depositClaimed(let id, _, _),
            .depositForfeited(let id, _), .depositDestroyed(let id, _),
            .parameterChanged(let id, _, _, _), .takenBack(let id, _, _, _, _),
            .flagsChanged(let id, _), .executionFailed(let id, _), .petitionSigned(let id, _, _, _),
            .reopened(let id, _), .modulePaused(let id, _, _), .moduleResumed(let id, _),
            .pauseEnded(let id, _), .streamCreated(let id, _, _, _, _),
            .streamClaimed(let id, _, _, _, _), .streamRecalled(let id, _, _, _, _),
            .assetCreated(let id, _, _, _), .minted(let id, _, _, _), .upgradeScheduled(let id, _),
            .upgradeActivated(let id, _), .upgradePostponed(let id, _, _),
            .upgradeDropped(let id, _), .upgradeCancelled(let id, _),
            .stakeReturned(let id, _, _, _):
            id
        case .representativesSet: nil
        }
    }

    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        switch self {
        case .submitted(_, let account), .deposited(_, let account, _),
            .ballotCast(_, let account, _), .depositClaimed(_, let account, _),
            .petitionSigned(_, _, let account, _), .minted(_, _, let account, _),
            .streamCreated(_, _, let account, _, _), .streamClaimed(_, _, let account, _, _),
            .streamRecalled(_, _, let account, _, _):
            [account]
        case .takenBack(_, let representative, let voter, _, _): [representative, voter]
        case .representativesSet(let account, _, let list):
            [account] + list.entries.map(\.account)
        case .depositForfeited: [ModuleID.treasury.address]
        case .statusChanged, .extended, .depositDestroyed, .parameterChanged, .flagsChanged,
            .executionFailed, .reopened, .modulePaused, .moduleResumed, .pauseEnded, .assetCreated,
            .upgradeScheduled, .upgradeActivated, .upgradePostponed, .upgradeDropped,
            .upgradeCancelled, .stakeReturned:
            []
        }
    }
}
