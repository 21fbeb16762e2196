/// An Ed25519 signature with all that its check takes. Nobody has checked it yet.
public struct SignedMessage: Sendable {
    public let signature: Signature
    public let message: [UInt8]
    public let key: PublicKey

    public init(_ signature: Signature, of message: [UInt8], by key: PublicKey) {
        self.signature = signature
        self.message = message
        self.key = key
    }

    /// What libsodium says.
    public var isValid: Bool { key.isValid(signature, for: message) }
}
