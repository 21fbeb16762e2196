import Codec
import Cryptography

/// Accounts that can together give another one new signers (<doc:Accounts#Guardians>).
public struct Guardians: CanonicalCodable, Hashable, Sendable {
    public static let counts = 2...8

    /// Ascending.
    public let accounts: [Address]
    public let needed: UInt8
    /// In milliseconds of the chain's own time.
    public let delay: UInt64

    public init(accounts: [Address], needed: UInt8, delay: UInt64) {
        self.accounts = accounts
        self.needed = needed
        self.delay = delay
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        accounts = try reader.readList(limit: Self.counts.upperBound, minimumElementSize: 32)
        (needed, delay) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(accounts)
        writer.write(needed, delay)
    }

    /// Long enough for an owner to look, and short enough for one who has lost everything to wait.
    public static func delays(on kind: ChainKind) -> ClosedRange<UInt64> {
        (kind == .development ? 1_000 : Milliseconds.day)...(30 * Milliseconds.day)
    }

    /// More than half must agree, so that no two groups can want different things at once.
    public func isWellFormed(for account: Address, on kind: ChainKind) -> Bool {
        Self.counts.contains(accounts.count) && accounts.isAscending && !accounts.contains(account)
            && 2 * Int(needed) > accounts.count && Int(needed) <= accounts.count
            && Self.delays(on: kind).contains(delay)
    }
}

/// Who signs for an account, and who can bring it back.
public struct Custody: CanonicalCodable, Hashable, Sendable {
    public let signers: SignerSet
    public let guardians: Guardians?

    public init(_ signers: SignerSet, guardians: Guardians? = nil) {
        self.signers = signers
        self.guardians = guardians
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (signers, guardians) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(signers, guardians)
    }

    /// A passkey ends with its domain, so that something else has to be there.
    public var hasPasskeysAlone: Bool { guardians == nil && signers.needsPasskey }
}

/// What the state keeps of an account that has changed its keys. Its times are the chain's own.
public struct Rights: CanonicalCodable, Hashable, Sendable {
    /// What the signers want without the guardians.
    public struct Plan: CanonicalCodable, Hashable, Sendable {
        public let custody: Custody
        public let at: Timestamp

        public init(_ custody: Custody, at: Timestamp) {
            self.custody = custody
            self.at = at
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (custody, at) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(custody, at)
        }
    }

    /// What one guardian wants.
    public struct Vote: CanonicalCodable, Hashable, Sendable {
        public let guardian: Address
        /// `SignerSet.hash`.
        public let signers: Digest
        /// It counts before this time.
        public let until: Timestamp

        public init(guardian: Address, signers: Digest, until: Timestamp) {
            self.guardian = guardian
            self.signers = signers
            self.until = until
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (guardian, signers, until) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(guardian, signers, until)
        }
    }

    /// What enough guardians want.
    public struct Agreement: CanonicalCodable, Hashable, Sendable {
        public let signers: SignerSet
        public let at: Timestamp
        /// It ends at its time instead of taking effect. Until then the signers can still take it.
        public var isStopped: Bool

        public init(_ signers: SignerSet, at: Timestamp, isStopped: Bool = false) {
            self.signers = signers
            self.at = at
            self.isStopped = isStopped
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (signers, at, isStopped) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(signers, at, isStopped)
        }
    }

    public let custody: Custody
    public var planned: Plan?
    /// Ascending by guardian.
    public var votes: [Vote] = []
    public var agreed: Agreement?
    /// Counts changes of custody, planned or made, and of existing session keys, from version 3 on.
    public var version: UInt64 = 0
    /// Whether one of them named the version. From then on every change of rights must.
    public var isGuarded = false

    public init(_ custody: Custody) {
        self.custody = custody
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (custody, planned) = try reader.read()
        votes = try reader.readList(limit: Guardians.counts.upperBound, minimumElementSize: 72)
        agreed = try reader.read()
        // Records from before version 3 end here.
        guard reader.remaining > 0 else { return }
        (version, isGuarded) = try reader.read()
        guard version > 0 else { throw .invalidValue(type: "Rights.version") }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(custody, planned)
        writer.writeList(votes)
        writer.writeOptional(agreed)
        if version > 0 { writer.write(version, isGuarded) }
    }

    /// Whether the guardians have agreed on exactly this custody.
    public func isAgreed(_ new: Custody) -> Bool {
        agreed?.signers == new.signers && new.guardians == custody.guardians
    }

    /// The current signers, then those of a planned change and of a running recovery.
    public var signerSets: [SignerSet] {
        [
            custody.signers, planned?.custody.signers,
            agreed?.isStopped == false ? agreed?.signers : nil,
        ]
        .compactMap(\.self)
    }

    /// When a block has to look at the account next.
    public var due: Timestamp? { [planned?.at, agreed?.at].compactMap(\.self).min() }
}
