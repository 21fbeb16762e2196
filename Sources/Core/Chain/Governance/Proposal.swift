import Codec
import Cryptography

extension ProposalStatus {
    public init?(name: String) {
        guard let status = ProposalStatus.allCases.first(where: { $0.name == name }) else {
            return nil
        }
        self = status
    }

    public var isFinal: Bool {
        switch self {
        case .draft, .deposit, .voting, .queued: false
        case .executed, .expired, .rejected, .vetoed, .failed, .cancelled: true
        }
    }
}

extension ProposalPhase {
    public var status: ProposalStatus {
        switch self {
        case .draft: .draft
        case .collecting, .waiting: .deposit
        case .voting: .voting
        case .queued: .queued
        case .ended(let status): status
        }
    }
}

extension ProposalDeposit {
    public var missing: Amount { required.subtracting(sum) ?? .zero }
}

/// The vote on a proposal: what was frozen at its opening, and its tally.
public struct ProposalVote: CanonicalCodable, Hashable, Sendable {
    public let openedHeight: Height
    public let openedAt: Timestamp
    /// The height whose stake votes.
    public let snapshot: Height
    /// The power of all at the snapshot.
    public let totalPower: UInt64
    public let row: TrackRow
    /// The row of what it spends; nil if it spends nothing.
    public var spendTrack: Track?
    /// Whether the vote ends as soon as it passes.
    public var endsEarly: Bool
    /// Whether low turnout can be followed by a second call; decided at the opening.
    public var allowsSecondCall = false
    /// Whether the second call has begun. It stays set after the vote.
    public var isSecondCall = false
    /// Whether this passed as an emergency decision, which no petition can reopen.
    public var isEmergency = false
    /// Decided at the opening. Version 6 derives this from the vote's `OversightRole` instead.
    public var countsVetoAsNo = false
    /// No ballot counts from this time on; changes of the outcome near it move it.
    public var end: Timestamp
    /// The latest `end`. Only the start of a suspension's hold can move it.
    public var hardEnd: Timestamp
    public var tally: BallotAmounts
    public var ballots: UInt64
    /// What the outcome would be if the vote ended now.
    public var isPassing: Bool
    /// In a ranked vote, `tally` and `spendTrack` are those of the leading option or, while no
    /// option qualifies, of the option with the most support.
    public var ranked: RankedTally?
    /// Of an election that opened before version 7.
    public var election: ElectionTally?
    public var approval: ApprovalTally?

    public init(
        openedHeight: Height, openedAt: Timestamp, snapshot: Height, totalPower: UInt64,
        row: TrackRow, spendTrack: Track? = nil, endsEarly: Bool = false
    ) {
        self.openedHeight = openedHeight
        self.openedAt = openedAt
        self.snapshot = snapshot
        self.totalPower = totalPower
        self.row = row
        self.spendTrack = spendTrack
        self.endsEarly = endsEarly
        let end = openedAt.advanced(by: row.period)
        self.end = end
        hardEnd = row.hardEnd(after: end)
        tally = .zero
        ballots = 0
        isPassing = false
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (openedHeight, openedAt, snapshot, totalPower, row, spendTrack) = try reader.read()
        let flags = try reader.readUInt8()
        guard (flags & (16 | 32 | 128)).nonzeroBitCount <= 1, flags & (16 | 64) != 16 | 64 else {
            throw .unknownTag(type: "ProposalVote.flags", tag: UInt64(flags))
        }
        countsVetoAsNo = flags & 64 != 0
        (endsEarly, allowsSecondCall) = (flags & 1 != 0, flags & 2 != 0)
        (isSecondCall, isEmergency) = (flags & 4 != 0, flags & 8 != 0)
        (end, hardEnd, tally, ballots, isPassing) = try reader.read()
        if flags & 16 != 0 { ranked = try RankedTally(from: &reader) }
        if flags & 32 != 0 { election = try ElectionTally(from: &reader) }
        if flags & 128 != 0 { approval = try ApprovalTally(from: &reader) }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(openedHeight, openedAt, snapshot, totalPower, row, spendTrack)
        let flags = [
            approval != nil, countsVetoAsNo, election != nil, ranked != nil, isEmergency,
            isSecondCall, allowsSecondCall, endsEarly,
        ]
        .reduce(UInt8(0)) { $0 << 1 | ($1 ? 1 : 0) }
        writer.write(flags, end, hardEnd, tally, ballots, isPassing)
        if let ranked { writer.write(ranked) }
        if let election { writer.write(election) }
        if let approval { writer.write(approval) }
    }

    /// The end before any extension: until then the proposer may cancel.
    public var firstEnd: Timestamp { openedAt.advanced(by: row.period) }

    /// False for suspensions and ratifications.
    public var takesSlot: Bool { row.places > 0 }

    /// Sets an election's minimum share to quorum / (4 × seats) of the total power, which no ballot
    /// can raise.
    public mutating func fixMinimumShare() {
        guard let seats = election?.seats else { return }
        let divisor = UInt64(row.quorum.denominator) * 4 * UInt64(max(seats, 1))
        let share = multiplyDividingUp(totalPower, UInt64(row.quorum.numerator), by: divisor)
        election?.fixedMinimum = max(share ?? totalPower, 1)
    }
}

extension TrackRow {
    /// What extensions can never move an end beyond: five times C.
    public func hardEnd(after end: Timestamp) -> Timestamp {
        let (extensions, overflow) = confirm.multipliedReportingOverflow(by: 5)
        return end.advanced(by: overflow ? .max : extensions)
    }
}

/// A change of a proposal's status, with why.
public struct ProposalStep: CanonicalCodable, Hashable, Sendable {
    public static let textBytesMax = 1_024
    /// Stands in the byte of the status where a reason follows and no text.
    private static let hasReason: UInt8 = 0x80

    public let status: ProposalStatus
    public let height: Height
    public let timestamp: Timestamp
    /// Nil if the status says it all, or rules of version 1 wrote a text.
    public let reason: Reason?
    /// What rules of version 1 wrote; see `VersionOneTexts`.
    public let text: String

    public init(
        status: ProposalStatus, height: Height, timestamp: Timestamp, _ reason: StoredReason? = nil
    ) {
        self.status = status
        self.height = height
        self.timestamp = timestamp
        switch reason {
        case nil: (self.reason, text) = (nil, "")
        case .reason(let reason): (self.reason, text) = (reason, "")
        case .text(let code, let message):
            (self.reason, text) = (nil, VersionOneTexts.step(code: code, message: message))
        }
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readUInt8()
        let hasReason = tag & ProposalStep.hasReason != 0
        guard let status = ProposalStatus(rawValue: tag & ~ProposalStep.hasReason) else {
            throw .unknownTag(type: "ProposalStatus", tag: UInt64(tag))
        }
        self.status = status
        (height, timestamp) = try reader.read()
        reason = hasReason ? try Reason(from: &reader) : nil
        text = hasReason ? "" : try reader.readString(limit: ProposalStep.textBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        let tag = status.rawValue | (reason == nil ? 0 : ProposalStep.hasReason)
        writer.write(tag, height, timestamp)
        if let reason {
            writer.write(reason)
        } else {
            writer.writeString(text)
        }
    }
}

/// The record of a proposal; its content and its deposits and ballots have records of their own.
public struct Proposal: CanonicalCodable, Hashable, Sendable {
    public let id: ProposalID
    public let proposer: Address
    public var contentHash: Digest
    public var group: TopicGroup
    /// Computed at submission and again at opening, then frozen.
    public var track: Track
    public var deposit: ProposalDeposit
    public var phase: ProposalPhase
    /// From the opening on.
    public var vote: ProposalVote?
    /// Of a receipt: what is left of the vote; zero if there was none.
    public private(set) var outcome: ProposalOutcome?
    public var petitions = PetitionTally()
    /// The latest execution that failed.
    public var failure: ExecutionFailure?
    /// Oldest first.
    public private(set) var steps: [ProposalStep]
    /// Over `CommentHeader`s. A receipt keeps this and the next two fields.
    public var comments = HashChain.empty
    /// Over `ProposalRevision`s; empty unless the proposal began as a draft.
    public var revisions = HashChain.empty
    /// The index of the option that won when a ranked vote last closed.
    public var winner: UInt8?
    /// Whether it may have a `CandidateList`. A receipt keeps this and the next field too.
    public var isElection = false
    /// The indexes of the options that won when an approval vote last closed, ascending.
    public var winners: [UInt8] = []

    public init(
        id: ProposalID, proposer: Address, contentHash: Digest, group: TopicGroup, track: Track,
        deposit: ProposalDeposit, phase: ProposalPhase
    ) {
        self.id = id
        self.proposer = proposer
        self.contentHash = contentHash
        self.group = group
        self.track = track
        self.deposit = deposit
        self.phase = phase
        vote = nil
        outcome = nil
        steps = []
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (id, proposer, contentHash, group, track) = try reader.read()
        (deposit, phase, vote, outcome) = try reader.read()
        if let signed: PetitionTally = try reader.readOptional() {
            guard signed != PetitionTally() else {
                throw .invalidValue(type: "PetitionTally")
            }
            petitions = signed
        }
        failure = try reader.readOptional()
        steps = try reader.readList(limit: Proposal.stepsMax, minimumElementSize: 18)
        guard reader.remaining > 0 else { return }
        (comments, revisions, winner) = try reader.read()
        if reader.remaining > 0 {
            isElection = try reader.readBool()
            let hasWinners = reader.remaining > 0
            if hasWinners { winners = try reader.readList(limit: ApprovalTally.optionsMax) }
            guard hasWinners ? !winners.isEmpty : isElection else {
                throw .invalidValue(type: "Proposal.isElection")
            }
        }
        guard hasOptionalFields else { throw .invalidValue(type: "Proposal") }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(id, proposer, contentHash, group, track, deposit)
        writer.write(phase, vote, outcome, petitions == PetitionTally() ? nil : petitions, failure)
        writer.writeList(steps)
        if hasOptionalFields { writer.write(comments, revisions, winner) }
        if isElection || !winners.isEmpty { writer.write(isElection) }
        if !winners.isEmpty { writer.writeList(winners) }
    }

    private var hasOptionalFields: Bool {
        comments != .empty || revisions != .empty || winner != nil || isElection
            || !winners.isEmpty
    }

    public var status: ProposalStatus { phase.status }

    /// Whether only a receipt is left: neither content nor ballots.
    public var isReceipt: Bool { outcome != nil }

    /// Forgets all but how it ended and what is still owed to its depositors.
    public mutating func shrink() {
        outcome = ProposalOutcome(
            tally: vote?.tally ?? .zero, totalPower: vote?.totalPower ?? 0)
        vote = nil
        petitions = PetitionTally()
        failure = nil
        steps = steps.suffix(1).map {
            ProposalStep(status: $0.status, height: $0.height, timestamp: $0.timestamp)
        }
    }

    /// When a decision is executed; nil unless it is queued.
    public var eta: Timestamp? {
        guard case .queued(let eta) = phase else { return nil }
        return eta
    }

    /// Adds to the history; a full one keeps its beginning and its end.
    public mutating func append(_ step: ProposalStep) {
        if steps.count == Proposal.stepsMax {
            steps.removeLast()
        }
        steps.append(step)
    }
}
