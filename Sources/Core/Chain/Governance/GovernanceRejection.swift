import Cryptography

/// Why an action of governance is refused. Codes begin with `gov.` and are stable.
public enum GovernanceRejection: Error, Hashable, Sendable {
    // A draft.
    case titleEmpty
    case titleTooLong(characters: UInt64)
    case actionNotAllowed(String)
    case mixedTopics
    case unknownParameter(String)
    case duplicateParameter(String)
    case parameterInvalid(String, ParameterProblem)
    /// A change replaces another value than it says; nil where one is not known.
    case expectedDiffers(String, expected: ParameterValue?, current: ParameterValue?)
    case duplicateEscrow(EscrowID)
    case escrowNotHeld(EscrowID)

    // Its documents.
    case documentCount(UInt64)
    /// Counted from 1: such a name cannot be shown.
    case documentName(number: UInt64)
    case duplicateDocument(String)
    case documentEmpty(String)
    case documentsTooLarge(bytes: UInt64)

    // Deposits.
    case depositTooLow(deposit: Amount, minimum: Amount)
    case depositTooHigh(deposit: Amount, missing: Amount)
    case depositComplete(ProposalID)
    case tooManyDepositors(limit: UInt16)
    case nothingToClaim(ProposalID)

    // A proposal.
    case unknownProposal(ProposalID)
    case notInDeposit(ProposalID, ProposalStatus)
    case notVoting(ProposalID, ProposalStatus)
    case notProposer(ProposalID)
    case tooLateToCancel(ProposalID, ProposalStatus)

    // A ballot.
    case contentDiffers(ProposalID)
    case weightsIncomplete(sum: UInt32)
    case reasonTooLong(characters: UInt64)
    case noPower(voter: Address, snapshot: Height)

    // Representatives.
    case tooManyRepresentatives(UInt64)
    case representsItself
    case duplicateRepresentative(Address)
    case representativeWithoutWeight(Address)
    case representativeWeights(sum: UInt32)

    // An execution; the reason why a proposal failed.
    case escrowShort(balance: Amount, needed: Amount)
    case supplyChanged
}

extension GovernanceRejection {
    public var code: String { reason.code }

    public var reason: Reason {
        switch self {
        case .titleEmpty: Reason("gov.title_empty")
        case .titleTooLong(let characters):
            Reason("gov.title_too_long", ["characters": .number(characters)])
        case .actionNotAllowed(let action):
            Reason("gov.action_not_allowed", ["action": .word(action)])
        case .mixedTopics: Reason("gov.mixed_topics")
        case .unknownParameter(let name): Reason("gov.unknown_parameter", ["name": .text(name)])
        case .duplicateParameter(let name):
            Reason("gov.duplicate_parameter", ["parameter": .parameter(name)])
        case .parameterInvalid(let name, let problem):
            Reason(
                "gov.parameter_invalid", [Fact("parameter", .parameter(name))] + problem.facts)
        case .expectedDiffers(let name, let expected, let current):
            Reason(
                "gov.expected_differs",
                [Fact("parameter", .parameter(name))]
                    + [("expected", expected), ("current", current)].compactMap { fact, value in
                        value.map { Fact(fact, .setting($0, of: name)) }
                    })
        case .duplicateEscrow(let id): Reason("gov.duplicate_escrow", ["escrow": .escrow(id)])
        case .escrowNotHeld(let id): Reason("gov.escrow_not_held", ["escrow": .escrow(id)])
        case .documentCount(let count): Reason("gov.document_count", ["count": .number(count)])
        case .documentName(let number): Reason("gov.document_name", ["number": .number(number)])
        case .duplicateDocument(let name): Reason("gov.duplicate_document", ["name": .text(name)])
        case .documentEmpty(let name): Reason("gov.document_empty", ["name": .text(name)])
        case .documentsTooLarge(let bytes):
            Reason("gov.documents_too_large", ["bytes": .number(bytes)])
        case .depositTooLow(let deposit, let minimum):
            Reason(
                "gov.deposit_too_low", ["deposit": .amount(deposit), "minimum": .amount(minimum)])
        case .depositTooHigh(let deposit, let missing):
            Reason(
                "gov.deposit_too_high", ["deposit": .amount(deposit), "missing": .amount(missing)])
        case .depositComplete(let id): about("gov.deposit_complete", id)
        case .tooManyDepositors(let limit):
            Reason("gov.too_many_depositors", ["limit": .number(UInt64(limit))])
        case .nothingToClaim(let id): about("gov.nothing_to_claim", id)
        case .unknownProposal(let id): about("gov.unknown_proposal", id)
        case .notInDeposit(let id, let status): about("gov.not_in_deposit", id, status)
        case .notVoting(let id, let status): about("gov.not_voting", id, status)
        case .notProposer(let id): about("gov.not_proposer", id)
        case .tooLateToCancel(let id, let status): about("gov.too_late_to_cancel", id, status)
        case .contentDiffers(let id): about("gov.content_differs", id)
        case .weightsIncomplete(let sum):
            Reason("gov.weights_incomplete", ["sum": .number(UInt64(sum))])
        case .reasonTooLong(let characters):
            Reason("gov.reason_too_long", ["characters": .number(characters)])
        case .noPower(let voter, let snapshot):
            Reason("gov.no_power", ["account": .account(voter), "snapshot": .height(snapshot)])
        case .tooManyRepresentatives(let count):
            Reason("gov.too_many_representatives", ["count": .number(count)])
        case .representsItself: Reason("gov.represents_itself")
        case .duplicateRepresentative(let account):
            Reason("gov.duplicate_representative", ["account": .account(account)])
        case .representativeWithoutWeight(let account):
            Reason("gov.representative_without_weight", ["account": .account(account)])
        case .representativeWeights(let sum):
            Reason("gov.representative_weights", ["sum": .number(UInt64(sum))])
        case .escrowShort(let balance, let needed):
            Reason("gov.escrow_short", ["balance": .amount(balance), "needed": .amount(needed)])
        case .supplyChanged: Reason("gov.supply_changed")
        }
    }

    private func about(
        _ code: String, _ id: ProposalID, _ status: ProposalStatus? = nil
    ) -> Reason {
        Reason(
            code,
            [Fact("proposal", .proposal(id))]
                + (status.map { [Fact("status", .word($0.name))] } ?? []))
    }

    /// Whether the same transaction may be accepted later.
    public var mayBeCuredByWaiting: Bool {
        switch self {
        case .expectedDiffers, .tooManyDepositors, .nothingToClaim,
            .unknownProposal, .notInDeposit, .notVoting, .parameterInvalid, .depositTooLow,
            .depositTooHigh, .depositComplete:
            true
        case .titleEmpty, .titleTooLong, .actionNotAllowed, .mixedTopics, .unknownParameter,
            .duplicateParameter, .notProposer,
            .tooLateToCancel, .contentDiffers, .weightsIncomplete, .reasonTooLong, .noPower,
            .tooManyRepresentatives, .representsItself, .duplicateRepresentative,
            .representativeWithoutWeight, .representativeWeights, .escrowShort, .supplyChanged,
            .duplicateEscrow, .escrowNotHeld, .documentCount, .documentName, .duplicateDocument,
            .documentEmpty, .documentsTooLarge:
            false
        }
    }
}
