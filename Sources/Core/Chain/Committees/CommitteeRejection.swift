import Cryptography

/// Why a `CommitteeAction` or `CommitteeDecision` fails.
public enum CommitteeRejection: Error, Hashable, Sendable {
    case name
    case roster
    case term
    case cannotSign(Address)
    case unknown(Address)
    case notMember(Address)
    case notSelfGoverned
    case inUse(by: String)
    case dissolved(Address)
    case frozen(Address)
    case termEnded(Address)
    case seatedTwice(Address)
    case fundedBeforeCreation(Address)
    case rulesTightened(Address)
    case seatedDuringVote(Address)
    case superseded(Address, by: ProposalID)
    case wouldFreeze(Address)
    case seatedSince(Address)
    case suspended(Address, until: Timestamp)
    case suspensionNotAlone
    case suspensionNotCancellable(ProposalID)
    case ownSuspension
    case suspensionTooSoon(last: ProposalID, until: Timestamp)
    case openingDelay(Address)
    case noRepresentatives

    case title
    case lifetime
    case actionNotAllowed(String)
    case dissolutionNotLast
    case tooManyMotions
    case unknownMotion(MotionID)
    case notOpen(MotionID, MotionStatus)
    case contentDiffers(MotionID)
    case notAuthor(MotionID)
    case belowThreshold(MotionID, missing: UInt64)
    case waiting(MotionID, until: Timestamp)
    case held(MotionID, by: ProposalID)
    case needsWait(MotionID)

    case seats
    case lowersThreshold(current: UInt64)
    case becameRestructuring(Address)
    case electionNotAlone
    case nominationPeriod
    case electionNotRevisable(ProposalID)
    case notElection(ProposalID)
    case nominationsClosed(ProposalID)
    case candidatesLocked(ProposalID)
    case candidateDeposit(minimum: Amount)
    case notCandidate(Address)
    case candidatesDiffer(ProposalID)
    case allocation(seats: UInt64)
    case allocationRequired(ProposalID)

    var reason: Reason {
        switch self {
        case .name: Reason("committee.name")
        case .roster: Reason("committee.members")
        case .term: Reason("committee.term")
        case .cannotSign(let account):
            Reason("committee.member_cannot_sign", ["account": .account(account)])
        case .unknown(let address): Reason("committee.unknown", ["committee": .account(address)])
        case .notMember(let address):
            Reason("committee.not_member", ["committee": .account(address)])
        case .notSelfGoverned: Reason("committee.not_self_governed")
        case .inUse(let what): Reason("committee.in_use", ["what": .word(what)])
        case .dissolved(let address):
            Reason("committee.dissolved", ["committee": .account(address)])
        case .frozen(let address): Reason("committee.frozen", ["committee": .account(address)])
        case .termEnded(let address):
            Reason("committee.term_ended", ["committee": .account(address)])
        case .seatedTwice(let address):
            Reason("committee.seated_twice", ["committee": .account(address)])
        case .fundedBeforeCreation(let address):
            Reason("committee.funded_before_creation", ["committee": .account(address)])
        case .rulesTightened(let address):
            Reason("committee.rules_tightened", ["committee": .account(address)])
        case .seatedDuringVote(let address):
            Reason("committee.seated_during_vote", ["committee": .account(address)])
        case .superseded(let address, let id):
            Reason(
                "committee.superseded", ["committee": .account(address), "proposal": .proposal(id)])
        case .wouldFreeze(let address):
            Reason("committee.would_freeze", ["committee": .account(address)])
        case .seatedSince(let address):
            Reason("committee.seated_since", ["committee": .account(address)])
        case .suspended(let address, let end):
            Reason(
                "committee.suspended", ["committee": .account(address), "until": .deadline(end)])
        case .suspensionNotAlone: Reason("suspension.not_alone")
        case .suspensionNotCancellable(let id):
            Reason("suspension.not_cancellable", ["proposal": .proposal(id)])
        case .ownSuspension: Reason("suspension.own")
        case .suspensionTooSoon(let id, let end):
            Reason("suspension.too_soon", ["proposal": .proposal(id), "until": .deadline(end)])
        case .openingDelay(let address):
            Reason("committee.opening_delay", ["committee": .account(address)])
        case .noRepresentatives: Reason("committee.no_representatives")
        case .title: Reason("motion.title")
        case .lifetime: Reason("motion.lifetime")
        case .actionNotAllowed(let action):
            Reason("motion.action_not_allowed", ["action": .word(action)])
        case .dissolutionNotLast: Reason("motion.dissolution_not_last")
        case .tooManyMotions: Reason("motion.too_many")
        case .unknownMotion(let id): Reason("motion.unknown", ["motion": .number(id.value)])
        case .notOpen(let id, let status):
            Reason("motion.not_open", ["motion": .number(id.value), "status": .word(status.name)])
        case .contentDiffers(let id):
            Reason("motion.content_differs", ["motion": .number(id.value)])
        case .notAuthor(let id): Reason("motion.not_author", ["motion": .number(id.value)])
        case .belowThreshold(let id, let missing):
            Reason(
                "motion.below_threshold",
                ["motion": .number(id.value), "missing": .number(missing)])
        case .waiting(let id, let end):
            Reason("motion.waiting", ["motion": .number(id.value), "until": .deadline(end)])
        case .held(let id, let proposal):
            Reason("motion.held", ["motion": .number(id.value), "proposal": .proposal(proposal)])
        case .needsWait(let id): Reason("motion.needs_wait", ["motion": .number(id.value)])
        case .seats: Reason("election.seats")
        case .lowersThreshold(let current):
            Reason("election.lowers_threshold", ["threshold": .number(current)])
        case .becameRestructuring(let address):
            Reason("election.became_restructuring", ["committee": .account(address)])
        case .electionNotAlone: Reason("election.not_alone")
        case .nominationPeriod: Reason("election.nomination_period")
        case .electionNotRevisable(let id):
            Reason("election.not_revisable", ["proposal": .proposal(id)])
        case .notElection(let id): Reason("election.not_an_election", ["proposal": .proposal(id)])
        case .nominationsClosed(let id):
            Reason("election.nominations_closed", ["proposal": .proposal(id)])
        case .candidatesLocked(let id):
            Reason("election.candidates_locked", ["proposal": .proposal(id)])
        case .candidateDeposit(let minimum):
            Reason("election.deposit_too_low", ["minimum": .amount(minimum)])
        case .notCandidate(let account):
            Reason("election.not_a_candidate", ["account": .account(account)])
        case .candidatesDiffer(let id):
            Reason("election.candidates_differ", ["proposal": .proposal(id)])
        case .allocation(let seats): Reason("election.allocation", ["seats": .number(seats)])
        case .allocationRequired(let id):
            Reason("election.allocation_required", ["proposal": .proposal(id)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        if case .belowThreshold = self { return true }
        if case .waiting = self { return true }
        return self == .tooManyMotions
    }
}
