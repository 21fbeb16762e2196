import Codec
import Cryptography

/// What changes who may act for an account (<doc:Accounts>).
public indirect enum AccountAction: CanonicalCodable, Hashable, Sendable {
    /// Replaces signers and guardians, and ends all session keys.
    case setAuthority(Custody)
    /// Drops what is planned, and keeps an agreement of the guardians from taking effect.
    case stop
    /// A guardian's vote.
    case recover(Address, SignerSet)
    /// A group account, which no single key has ever owned.
    case create(Custody)
    case grant(Session)
    case revoke(AccountKey)
    /// Needs no list of session keys, from which a node could omit one.
    case revokeAll

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .setAuthority(try reader.read())
        case 1: self = .stop
        case 2: self = try reader.read(Self.recover)
        case 3: self = .create(try reader.read())
        case 4: self = .grant(try reader.read())
        case 5: self = .revoke(try reader.read())
        case 6: self = .revokeAll
        case let tag: throw .unknownTag(type: "AccountAction", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .setAuthority(let custody): writer.write(Tag(0), custody)
        case .stop: writer.write(Tag(1))
        case .recover(let account, let signers): writer.write(Tag(2), account, signers)
        case .create(let custody): writer.write(Tag(3), custody)
        case .grant(let session): writer.write(Tag(4), session)
        case .revoke(let key): writer.write(Tag(5), key)
        case .revokeAll: writer.write(Tag(6))
        }
    }

    public var actionType: ActionType {
        switch self {
        case .setAuthority: .setAuthority
        case .stop: .stopChange
        case .recover: .recoverAccount
        case .create: .createAccount
        case .grant: .grantSession
        case .revoke: .revokeSession
        case .revokeAll: .revokeAllSessions
        }
    }

    public var name: String { actionType.rawValue }
}

extension Transaction {
    /// The keys that the sender names for itself or for a new account. They sign along, so that a
    /// mistyped one locks nobody out.
    public var newSigners: [SignerSet] {
        var sets: [SignerSet] = []
        for case .account(let action) in actions {
            switch action {
            case .setAuthority(let custody), .create(let custody): sets.append(custody.signers)
            case .stop, .recover, .grant, .revoke, .revokeAll: continue
            }
        }
        return sets
    }

    /// The fee payer, if it is not the sender.
    public var otherPayer: Address? { feePayer == sender ? nil : feePayer }
}
