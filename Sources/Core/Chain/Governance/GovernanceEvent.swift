import Codec
import Cryptography

/// What happened to a proposal, or to what one decided.
public indirect enum GovernanceEvent: CanonicalCodable, Hashable, Sendable {
    case submitted(ProposalID, proposer: Address)
    case deposited(ProposalID, account: Address, amount: Amount)
    case statusChanged(ProposalID, ProposalStatus)
    case ballotCast(ProposalID, voter: Address, amounts: BallotAmounts)
    /// The outcome changed near the end, so the end moved.
    case extended(ProposalID, end: Timestamp)
    case depositClaimed(ProposalID, account: Address, amount: Amount)
    case depositForfeited(ProposalID, amount: Amount)
    case depositDestroyed(ProposalID, amount: Amount)
    case parameterChanged(ProposalID, name: String, from: ParameterValue, to: ParameterValue)
    /// Somebody voted, and its part left the ballot of a representative of it.
    case takenBack(
        ProposalID, representative: Address, by: Address, power: UInt64, amounts: BallotAmounts)
    /// An account named its representatives; it has nothing to do with a proposal.
    case representativesSet(account: Address, group: TopicGroup, RepresentativeList)
    /// The latest dry run warns of something else than the one before.
    case flagsChanged(ProposalID, DryRunFlags)
    /// An execution failed; the proposal stays queued.
    case executionFailed(ProposalID, code: String)
    case petitionSigned(ProposalID, PetitionKind, signer: Address, power: UInt64)
    /// The vote goes on until `end`.
    case reopened(ProposalID, end: Timestamp)
    case pause(ProposalID, PauseEvent)
    case stream(ProposalID, StreamEvent)
    case asset(ProposalID, AssetEvent)
    case upgrade(ProposalID, UpgradeEvent)
    /// What a slash cut can be claimed by those who held it.
    case stakeReturned(ProposalID, escrow: EscrowID, amount: Amount, until: Timestamp)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readULEB128()
        guard tag != 10 else {
            self = .representativesSet(
                account: try reader.read(), group: try reader.read(), try reader.read())
            return
        }
        let id = try ProposalID(from: &reader)
        switch tag {
        case 0: self = .submitted(id, proposer: try reader.read())
        case 1: self = .deposited(id, account: try reader.read(), amount: try reader.read())
        case 2: self = .statusChanged(id, try reader.read())
        case 3: self = .ballotCast(id, voter: try reader.read(), amounts: try reader.read())
        case 4: self = .extended(id, end: try reader.read())
        case 5: self = .depositClaimed(id, account: try reader.read(), amount: try reader.read())
        case 6: self = .depositForfeited(id, amount: try reader.read())
        case 7: self = .depositDestroyed(id, amount: try reader.read())
        case 8:
            self = .parameterChanged(
                id, name: try reader.readString(limit: ParameterChange.nameBytesMax),
                from: try reader.read(), to: try reader.read())
        case 9:
            self = .takenBack(
                id, representative: try reader.read(), by: try reader.read(),
                power: try reader.read(), amounts: try reader.read())
        case 16: self = .flagsChanged(id, try reader.read())
        case 17:
            self = .executionFailed(
                id, code: try reader.readString(limit: Reason.codeBytesMax))
        case 18:
            self = .petitionSigned(
                id, try reader.read(), signer: try reader.read(), power: try reader.read())
        case 19: self = .reopened(id, end: try reader.read())
        case PauseEvent.tags: self = .pause(id, try PauseEvent(tag: tag, from: &reader))
        case StreamEvent.tags: self = .stream(id, try StreamEvent(tag: tag, from: &reader))
        case AssetEvent.tags: self = .asset(id, try AssetEvent(tag: tag, from: &reader))
        case UpgradeEvent.tags: self = .upgrade(id, try UpgradeEvent(tag: tag, from: &reader))
        case 48:
            self = .stakeReturned(
                id, escrow: try reader.read(), amount: try reader.read(), until: try reader.read())
        default: throw .unknownTag(type: "GovernanceEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .submitted(let id, let proposer): writer.write(Tag(0), id, proposer)
        case .deposited(let id, let account, let amount): writer.write(Tag(1), id, account, amount)
        case .statusChanged(let id, let status): writer.write(Tag(2), id, status)
        case .ballotCast(let id, let voter, let amounts): writer.write(Tag(3), id, voter, amounts)
        case .extended(let id, let end): writer.write(Tag(4), id, end)
        case .depositClaimed(let id, let account, let amount):
            writer.write(Tag(5), id, account, amount)
        case .depositForfeited(let id, let amount): writer.write(Tag(6), id, amount)
        case .depositDestroyed(let id, let amount): writer.write(Tag(7), id, amount)
        case .parameterChanged(let id, let name, let from, let to):
            writer.write(Tag(8), id)
            writer.writeString(name)
            writer.write(from, to)
        case .takenBack(let id, let representative, let voter, let power, let amounts):
            writer.write(Tag(9), id, representative, voter, power, amounts)
        case .representativesSet(let account, let group, let list):
            writer.write(Tag(10), account, group, list)
        case .flagsChanged(let id, let flags): writer.write(Tag(16), id, flags)
        case .executionFailed(let id, let code):
            writer.write(Tag(17), id)
            writer.writeString(code)
        case .petitionSigned(let id, let kind, let signer, let power):
            writer.write(Tag(18), id, kind, signer, power)
        case .reopened(let id, let end): writer.write(Tag(19), id, end)
        case .pause(let id, let event): event.encode(id, into: &writer)
        case .stream(let id, let event): event.encode(id, into: &writer)
        case .asset(let id, let event): event.encode(id, into: &writer)
        case .upgrade(let id, let event): event.encode(id, into: &writer)
        case .stakeReturned(let id, let escrow, let amount, let until):
            writer.write(Tag(48), id, escrow, amount, until)
        }
    }

    /// The proposal that it happened to; nil if it was none.
    public var proposal: ProposalID? {
        switch self {
        case .submitted(let id, _), .deposited(let id, _, _), .statusChanged(let id, _),
            .ballotCast(let id, _, _), .extended(let id, _), .depositClaimed(let id, _, _),
            .depositForfeited(let id, _), .depositDestroyed(let id, _),
            .parameterChanged(let id, _, _, _), .takenBack(let id, _, _, _, _),
            .flagsChanged(let id, _), .executionFailed(let id, _), .petitionSigned(let id, _, _, _),
            .reopened(let id, _), .pause(let id, _), .stream(let id, _), .asset(let id, _),
            .upgrade(let id, _), .stakeReturned(let id, _, _, _):
            id
        case .representativesSet: nil
        }
    }

    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        switch self {
        case .submitted(_, let account), .deposited(_, let account, _),
            .ballotCast(_, let account, _), .depositClaimed(_, let account, _),
            .petitionSigned(_, _, let account, _), .asset(_, .minted(_, let account, _)):
            [account]
        case .takenBack(_, let representative, let voter, _, _): [representative, voter]
        case .representativesSet(let account, _, let list):
            [account] + list.entries.map(\.account)
        case .stream(_, let event): [event.recipient]
        case .depositForfeited: [ModuleID.treasury.address]
        case .statusChanged, .extended, .depositDestroyed, .parameterChanged,
            .flagsChanged, .executionFailed, .reopened, .pause, .asset(_, .assetCreated), .upgrade,
            .stakeReturned:
            []
        }
    }
}
