import Codec

/// A pool's running record of activations and slashes (<doc:Staking#Counted-stake-of-a-position>).
public struct ActivationIndex: CanonicalCodable, Hashable, Sendable {
    /// The baseline is `counted / shares`: the counted stake of a share that has been in the pool
    /// since the index began.
    public var counted: UInt64
    public var shares: UInt128
    public var decay = DecayFactor()

    public init(counted: UInt64, shares: UInt128) {
        self.counted = counted
        self.shares = shares
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (counted, shares, decay) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(counted, shares, decay)
    }
}

/// How a position or a lot differed from its pool's baseline when it last changed.
public struct ActivationCheckpoint: CanonicalCodable, Hashable, Sendable {
    /// The counted stake minus the baseline's for the same shares, in base units.
    public let offset: Int64
    /// The pool shares at that time. Slashing a lot lowers its positions' shares afterwards.
    public let shares: UInt128
    public let decay: DecayFactor

    public init(offset: Int64, shares: UInt128, decay: DecayFactor) {
        self.offset = offset
        self.shares = shares
        self.decay = decay
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        offset = Int64(bitPattern: try reader.read())
        (shares, decay) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(UInt64(bitPattern: offset), shares, decay)
    }
}

/// A running product of fractions, proportional to `mantissa / 2^halvings`. A fixed-point product
/// would soon lose all precision.
public struct DecayFactor: CanonicalCodable, Hashable, Sendable {
    public static let mantissaMin: UInt64 = 1 << 63

    public var mantissa = DecayFactor.mantissaMin
    public var halvings: UInt64 = 0

    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (mantissa, halvings) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(mantissa, halvings)
    }
}
