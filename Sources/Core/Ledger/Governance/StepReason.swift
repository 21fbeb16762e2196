import Chain

// Why a proposal's status changed, where it was no refusal.
extension Reason {
    static let quorumMissed = Reason("gov.quorum_missed")
    static let depositMissed = Reason("gov.deposit_missed")
    static let noPlace = Reason("gov.no_place")
    static let depositRose = Reason("gov.deposit_rose")
    static let byProposer = Reason("gov.by_proposer")
    static let secondCall = Reason("gov.second_call")
    static let byPetition = Reason("gov.by_petition")
    static let byRestart = Reason("gov.by_restart")
    static let tooFewCandidates = Reason("election.too_few_candidates")
    static let ratificationDemanded = Reason("election.ratification_demanded")
    static let noMandate = Reason("election.no_mandate")
    static let noneApproved = Reason("approval.none_approved")

    static func outflowWait(until end: Timestamp) -> Reason {
        Reason("gov.outflow_wait", ["until": .deadline(end)])
    }

    static func awaitsAppointment(_ id: ProposalID) -> Reason {
        Reason("election.awaits_appointment", ["proposal": .proposal(id)])
    }

    static func awaitsRatification(_ id: ProposalID) -> Reason {
        Reason("election.awaits_ratification", ["proposal": .proposal(id)])
    }

    static func ratifies(_ id: ProposalID) -> Reason {
        Reason("election.ratifies", ["proposal": .proposal(id)])
    }

    static func endedWith(_ id: ProposalID) -> Reason {
        Reason("election.ended_with", ["proposal": .proposal(id)])
    }

    static func byProposal(_ id: ProposalID) -> Reason {
        Reason("gov.by_proposal", ["proposal": .proposal(id)])
    }
}
