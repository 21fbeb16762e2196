import Codec
import Cryptography

/// What a state has at a key, with the proof.
public struct StateRecord: Hashable, Sendable {
    public let key: [UInt8]
    /// nil: there is nothing at the key.
    public let value: [UInt8]?
    public let proof: StateProof

    public init(key: [UInt8], value: [UInt8]?, proof: StateProof) {
        self.key = key
        self.value = value
        self.proof = proof
    }

    /// Whether it is so in the state with this root.
    public func holds(under root: Digest) -> Bool {
        proof.verify(root: root, key: key, value: value)
    }
}
