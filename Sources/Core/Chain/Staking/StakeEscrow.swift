import Codec
import Cryptography

/// The number of an escrow: slashes are counted from 1.
public struct EscrowID: Quantity {
    public let value: UInt64

    public init(_ value: UInt64) {
        self.value = value
    }
}

/// Where slashed stake stands, with what is true only there.
public enum EscrowPhase: CanonicalCodable, Hashable, Sendable {
    /// Next: `returned` if a proposal that names it executes; else `released`, at the earliest at
    /// `until`, which moves on as long as such a proposal lives.
    case held(until: Timestamp)
    /// The holders of what was cut may claim it until then. Next: `released`.
    case returned(by: ProposalID, until: Timestamp)
    /// What was left went to the treasury and the reporter. The records of parts and claims are
    /// removed some at a time, and then the escrow.
    case released(at: Timestamp)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .held(until: try reader.read())
        case 1: self = try reader.read(Self.returned)
        case 2: self = .released(at: try reader.read())
        case let tag: throw .unknownTag(type: "EscrowPhase", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .held(let until): writer.write(Tag(0), until)
        case .returned(let proposal, let until): writer.write(Tag(1), proposal, until)
        case .released(let time): writer.write(Tag(2), time)
        }
    }

    /// From when on a block looks at the escrow again.
    public var due: Timestamp {
        switch self {
        case .held(let until), .returned(_, let until): until
        case .released(let time): time
        }
    }

    /// The name in the API.
    public var name: String {
        switch self {
        case .held: "held"
        case .returned: "returned"
        case .released: "released"
        }
    }
}

/// What one slash cut, until it is released (<doc:Staking#Slash-escrow>).
public struct StakeEscrow: CanonicalCodable, Hashable, Sendable {
    public let validator: Address
    /// Of the fault.
    public let epoch: Epoch
    /// Of the block that cut.
    public let height: Height
    /// The height whose shares were cut: the one before for a slash that runs before the
    /// transactions of its block, the block's own for one at an epoch's end.
    public let holders: Height
    /// The first exit epoch that was not free. A lot that left its source earlier has no part of
    /// its own, and is counted in its pool by what is remembered of it.
    public let firstBound: Epoch
    public let amount: Amount
    /// What of it was not claimed yet.
    public var left: Amount
    /// Who gets a part of what the treasury gets.
    public let reporter: Address?
    /// Until when a proposal to return it may be submitted.
    public let nameableUntil: Timestamp
    public var phase: EscrowPhase

    public init(
        validator: Address, epoch: Epoch, height: Height, holders: Height, firstBound: Epoch,
        amount: Amount, reporter: Address?, nameableUntil: Timestamp
    ) {
        self.validator = validator
        self.epoch = epoch
        self.height = height
        self.holders = holders
        self.firstBound = firstBound
        self.amount = amount
        left = amount
        self.reporter = reporter
        self.nameableUntil = nameableUntil
        phase = .held(until: nameableUntil)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (validator, epoch, height, holders, firstBound) = try reader.read()
        (amount, left, reporter, nameableUntil, phase) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(validator, epoch, height, holders, firstBound)
        writer.write(amount, left, reporter, nameableUntil, phase)
    }
}

/// What a slash cut of one record.
public struct EscrowPart: CanonicalCodable, Hashable, Sendable {
    /// Of the record, before the cut.
    public let generation: UInt64
    /// In base units.
    public let tokens: UInt64
    /// S, before the cut.
    public let shares: UInt128

    public init(generation: UInt64, tokens: UInt64, shares: UInt128) {
        self.generation = generation
        self.tokens = tokens
        self.shares = shares
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (generation, tokens, shares) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(generation, tokens, shares)
    }
}
