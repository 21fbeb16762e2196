import Codec
import Cryptography

/// A change that a restart makes to the old chain's last state (<doc:StateAndEncoding#Restarts>).
/// None takes anyone's tokens.
public enum Amendment: CanonicalCodable, Hashable, Sendable {
    /// Permanently retires this operator's validator, whose self-bond starts unbonding.
    case retire(Address)
    /// The operator's signed `Transaction.keyReplacement`.
    case replaceKey(SignedTransaction)
    case pause(ModulePause)
    case cancel(ProposalID)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .retire(try reader.read())
        case 1:
            let bytes = try reader.readByteVector(limit: Limits.transactionBytesMax)
            self = .replaceKey(try SignedTransaction(decoding: bytes))
        case 2: self = .pause(try reader.read())
        case 3: self = .cancel(try reader.read())
        case let tag: throw .unknownTag(type: "Amendment", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .retire(let validator): writer.write(Tag(0), validator)
        case .replaceKey(let signed):
            writer.write(Tag(1))
            writer.writeByteVector(signed.encoded())
        case .pause(let pause): writer.write(Tag(2), pause)
        case .cancel(let id): writer.write(Tag(3), id)
        }
    }

    /// The order in a genesis: by kind, then by subject.
    public func precedes(_ other: Amendment) -> Bool {
        subject.lexicographicallyPrecedes(other.subject)
    }

    private var subject: [UInt8] {
        switch self {
        case .retire(let validator): [0] + validator.bytes
        case .replaceKey(let signed): [1] + signed.transaction.sender.bytes
        case .pause(let pause): [2, pause.module.rawValue]
        case .cancel(let id): [3] + id.value.byteSwapped.encoded()
        }
    }
}

extension Transaction {
    /// What an operator signs, under the old genesis, to replace a consensus key in the restart
    /// after one block. Every kind of account can sign a transaction, and no block can contain
    /// this one, because it is expired and has no gas.
    ///
    /// - Parameter profile: if the validator's network key or endpoint changes too.
    public static func keyReplacement(
        by account: Address, to key: ProvenKey, profile: ValidatorProfile?, on chainID: ChainID,
        after block: Digest
    ) -> Transaction {
        let edit = profile.map { [Action.staking(.editValidator(ValidatorEdit(profile: $0)))] }
        return Transaction(
            chainID: chainID, sender: account, sequence: 0, validUntil: .genesis, maxFee: .zero,
            gasLimit: 0, actions: (edit ?? []) + [.staking(.rotateKey(key))],
            memo: Array("restart after block \(block.hex)".utf8))
    }

    /// The new key and profile of a `keyReplacement`.
    public var replacement: (key: ProvenKey, profile: ValidatorProfile?)? {
        guard case .staking(.rotateKey(let key))? = actions.last else { return nil }
        guard case .staking(.editValidator(let edit))? = actions.first else { return (key, nil) }
        return (key, edit.profile)
    }
}
