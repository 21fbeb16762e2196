import Codec
import Cryptography

extension Guardians {
    public static let counts = 2...countMax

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

extension Custody {
    /// A passkey ends with its domain, so that something else has to be there.
    public var hasPasskeysAlone: Bool { guardians == nil && signers.needsPasskey }
}

/// What the state keeps of an account that has changed its keys. Its times are the chain's own.
public struct Rights: CanonicalCodable, Hashable, Sendable {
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
