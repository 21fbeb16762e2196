import Chain
import Cryptography

/// A key that signs transactions, whether in memory, in a device or in a service.
public protocol TransactionSigner {
    var key: AccountKey { get }
    func signature(for signBytes: [UInt8]) async throws -> TransactionSignature
}

/// A signer returned a signature that the ledger would reject.
public struct InvalidSignatureError: Error, Sendable {
    public let key: AccountKey
}

extension TransactionSigner {
    public func sign(_ transaction: Transaction, genesisHash: Digest) async throws
        -> TransactionSignature
    {
        let bytes = transaction.signBytes(genesisHash: genesisHash)
        let signature = try await signature(for: bytes)
        guard signature.key == key, signature.isValid(for: bytes) else {
            throw InvalidSignatureError(key: key)
        }
        return signature
    }
}

/// Signs with a key in this process's memory.
public final class SoftwareSigner: TransactionSigner, Sendable {
    private let secret: SigningKey

    public init(_ secret: consuming SigningKey) { self.secret = secret }

    public var key: AccountKey { .ed25519(secret.publicKey) }

    public func signature(for signBytes: [UInt8]) -> TransactionSignature {
        TransactionSignature(key: secret.publicKey, signature: secret.sign(signBytes))
    }
}
