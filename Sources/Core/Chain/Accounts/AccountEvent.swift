import Codec
import Cryptography

/// A step in the life of an account. Its guardians find it in their histories as well, so that
/// nothing happens unseen.
public struct AccountEvent: CanonicalCodable, Hashable, Sendable {
    public enum Step: Hashable, Sendable {
        case created(by: Address)
        case planned(at: Timestamp)
        case changed
        case stopped
        case voted(guardian: Address)
        case agreed(at: Timestamp)
        case granted(AccountKey)
        case revoked(AccountKey)
    }

    public let step: Step
    public let account: Address
    /// Those that it has and those that it gets.
    public let guardians: [Address]

    public init(_ step: Step, of account: Address, guardians: [Address] = []) {
        self.step = step
        self.account = account
        self.guardians = guardians
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readULEB128()
        account = try reader.read()
        guardians = try reader.readList(limit: Self.guardiansMax, minimumElementSize: 32)
        switch tag {
        case 0: step = .created(by: try reader.read())
        case 1: step = .planned(at: try reader.read())
        case 2: step = .changed
        case 3: step = .stopped
        case 4: step = .voted(guardian: try reader.read())
        case 5: step = .agreed(at: try reader.read())
        case 6: step = .granted(try reader.read())
        case 7: step = .revoked(try reader.read())
        default: throw .unknownTag(type: "AccountEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        func write(_ tag: UInt32, _ field: some CanonicalCodable) {
            writer.write(Tag(tag), account)
            writer.writeList(guardians)
            writer.write(field)
        }
        switch step {
        case .created(let creator): write(0, creator)
        case .planned(let time): write(1, time)
        case .changed: write(2, Presence())
        case .stopped: write(3, Presence())
        case .voted(let guardian): write(4, guardian)
        case .agreed(let time): write(5, time)
        case .granted(let key): write(6, key)
        case .revoked(let key): write(7, key)
        }
    }

    public var accounts: [Address] {
        guard case .created(let creator) = step, !guardians.contains(creator) else {
            return [account] + guardians
        }
        return [account, creator] + guardians
    }

    /// Whether a key may have lost a right by it.
    public var narrowsRights: Bool {
        switch step {
        case .changed, .granted, .revoked: true
        case .created, .planned, .stopped, .voted, .agreed: false
        }
    }
}
