import Chain
import Ledger

/// A new chain's opening delay, in which members join and stake before votes can bind them.
public struct OpeningDelayJSON: Codable, Sendable {
    /// Null unless votes still wait for the delay. An estimate during the first epoch.
    @Nullable public var end: ExpectedTimeJSON?
    /// The milliseconds that pauses have added to `end`, including the rest of those in force.
    public let pausedFor: Number
    /// Every vote on these tracks waits. On other tracks, votes that concern the treasury wait.
    public let tracks: [Name<Track>]
    /// Absent unless the requested proposal's vote opened, or can open, during the delay.
    public let earlyVote: EarlyVoteJSON?

    public init(_ view: OpeningDelayView?, earlyVote: EarlyVoteJSON?, _ dates: DeadlineDates) {
        end = view.map { ExpectedTimeJSON($0.end, dates) }
        pausedFor = Number(view?.pausedTime ?? 0)
        tracks = view?.tracks.map { Name($0) } ?? []
        self.earlyVote = earlyVote
    }
}

/// Who is left out of a vote that opens before a new chain's members could join and stake.
public struct EarlyVoteJSON: Codable, Sendable {
    /// The invitations that are open now. Counting stops at 1,000.
    public let openInvitations: Number
    /// The current supply outside the treasury.
    public let supply: Amount
    /// The part of `supply` that has no power in this vote.
    public let ineligible: Amount
    /// The same facts for people.
    public let message: String

    public init(_ view: EarlyVoteView, on proposal: ProposalView, _ revision: Revision) {
        let count = view.openInvitations
        openInvitations = Number(UInt64(count))
        (supply, ineligible) = (view.supply, view.ineligible)
        let percent = multiplyDividingDown(ineligible.value, 100, by: supply.value) ?? 0
        let invitations =
            switch count {
            case 0: "No invitations are"
            case 1: "1 invitation is"
            case EarlyVoteView.invitationsMax: "At least \(count) invitations are"
            default: "\(count) invitations are"
            }
        let isOver = proposal.proposal.status.isFinal
        let extendsDelay = (proposal.content?.decisions ?? []).contains {
            guard case .pause(let pause) = $0 else { return false }
            return pause.module.isNeededToJoin
        }
        message =
            "Because the chain \(isOver ? "was" : "is") new, \(percent)% of the supply outside the "
            + "treasury \(isOver ? "had" : "has") no say in this vote. \(invitations) still open."
            + (extendsDelay && revision.suspendsOpeningDelay && !isOver
                ? " The pause would also postpone every vote that waits for the opening delay."
                : "")
    }
}
