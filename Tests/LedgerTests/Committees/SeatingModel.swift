import Cryptography

/// A naive model of the membership votes on one committee, written from the specification. It
/// shares no code with the ledger and keeps no summary: it rereads all earlier seatings.
struct SeatingModel {
    struct Vote {
        /// Nil for an election.
        let appointees: [Address]?
        let seats: Int
        let threshold: Int
        let term: UInt64
        var fillsVacancy = false
        var seatingsBefore = 0
        var seatingsAtOpening = 0
        /// The height, and the proposal's number.
        var opening: (UInt64, UInt64)?
        var restructures = false
    }

    private static let handover: UInt64 = 90 * 86_400_000

    var members: [Address]
    var threshold: Int
    var ended: Set<UInt64> = []
    private var termEnd = UInt64.max
    private(set) var votes: [UInt64: Vote] = [:]
    /// Oldest first, with the number of members that each seated.
    private var seatings: [(vote: Vote, filled: Int)] = []

    init(members: [Address], threshold: Int) {
        (self.members, self.threshold) = (members, threshold)
    }

    private var lastFull: (vote: Vote, filled: Int)? { seatings.last { !$0.vote.fillsVacancy } }
    var isAppointed: Bool { lastFull?.vote.appointees != nil }
    var seats: Int? { lastFull.map { $0.vote.restructures ? $0.filled : $0.vote.seats } }

    mutating func submit(_ id: UInt64, _ submitted: Vote) {
        var vote = submitted
        vote.seatingsBefore = seatings.count
        if let appointees = vote.appointees, !isAppointed, vote.threshold == threshold {
            let new = Set(appointees).subtracting(members).count
            let fits =
                seats.map { vote.seats <= $0 }
                ?? (vote.seats == members.count || threshold * 2 > vote.seats)
            vote.fillsVacancy =
                fits && vote.seats >= members.count && new >= 1 && new < vote.seats - new
        }
        votes[id] = vote
    }

    mutating func open(_ id: UInt64, height: UInt64, now: UInt64) {
        guard var vote = votes[id], vote.opening == nil else { return }
        (vote.opening, vote.restructures) = ((height, id), restructures(vote, at: now))
        vote.seatingsAtOpening = seatings.count
        votes[id] = vote
    }

    /// Returns why the vote expires, in which case nothing changes.
    mutating func execute(_ id: UInt64, winners: [Address], now: UInt64) -> String? {
        guard let vote = votes[id], let opening = vote.opening else { return "never opened" }
        if vote.fillsVacancy,
            seatings[vote.seatingsBefore...].contains(where: { !$0.vote.fillsVacancy })
        {
            return "stale vacancy"
        }
        let newer = seatings.map(\.vote).filter { $0.opening ?? (0, 0) > opening }
        if newer.contains(where: { vote.appointees != nil || !$0.fillsVacancy }) {
            return vote.appointees == nil ? "older election" : "older appointment"
        }
        if !vote.restructures, restructures(vote, at: now),
            seatings[vote.seatingsAtOpening...].contains(where: { !$0.vote.fillsVacancy })
        {
            return "became a restructuring"
        }
        (members, threshold) = (vote.appointees ?? winners, vote.threshold)
        termEnd = vote.term == 0 ? .max : now + vote.term
        seatings.append((vote, members.count))
        return nil
    }

    func mustWait(_ id: UInt64) -> Bool {
        guard let vote = votes[id], let opening = vote.opening, vote.appointees == nil,
            !vote.restructures
        else { return false }
        return votes.contains { number, other in
            !ended.contains(number) && other.appointees != nil && !other.fillsVacancy
                && other.opening ?? opening < opening
        }
    }

    func hasNewerVacancy(than id: UInt64) -> Bool {
        seatings.contains {
            $0.vote.fillsVacancy && $0.vote.opening ?? (0, 0) > votes[id]?.opening ?? (0, 0)
        }
    }

    private func restructures(_ vote: Vote, at now: UInt64) -> Bool {
        let isShort = vote.appointees == nil && (1..<Self.handover).contains(vote.term)
        return isShort && now + vote.term < termEnd || changesSeats(vote, at: now)
    }

    private func changesSeats(_ vote: Vote, at now: UInt64) -> Bool {
        guard vote.appointees == nil else { return false }
        if vote.threshold != threshold { return true }
        guard let seats else { return vote.seats < members.count }
        return vote.seats != seats || isAppointed && termEnd > now + Self.handover
    }
}
