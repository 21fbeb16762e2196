import Chain
import StateTree

/// Decides whether one seat is down for an epoch (<doc:Staking#Downtime>). Health checks apply it
/// to forecast counts, so that they cover every reason for which the ledger jails.
public struct DowntimeRule: Sendable {
    public let seat: Int
    /// Otherwise being down costs only the reward, as in the epoch of an unjailing.
    public let canJail: Bool
    private let countsVotes: Bool
    private let countsTurns: Bool

    init(seat: Int, in set: ValidatorSet, _ revision: Revision, couldLead: Bool) {
        self.seat = seat
        canJail = couldLead || revision == .one
        countsVotes = Participations.expectsVotes(of: seat, in: set, revision)
        countsTurns = revision >= .two && couldLead
    }

    public init(_ seat: SeatView, in instance: Instance, over reader: some StateReader) {
        self.init(
            seat: Int(seat.index), in: instance.validators, Rules(over: reader).revision,
            couldLead: Downtime.couldLead(seat.record, in: instance.epoch, State(over: reader)))
    }

    /// - Precondition: the counts belong to the seat's validator set.
    public func isDown(_ counts: ParticipationCounts) -> Bool {
        countsVotes && Downtime.isDown(seat, counts)
            || countsTurns && Downtime.missesTurns(seat, counts)
    }
}
