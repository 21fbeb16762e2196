import CSodium
import Codec

/// An Ed25519 public key.
public struct PublicKey: Bytes32 {
    public let words: Words32

    public init(words: Words32) {
        self.words = words
    }

    /// Whether `signature` is this key's over `message`, according to `SignatureRule`. The result
    /// does not depend on the installed libsodium.
    public func isValid(_ signature: Signature, for message: [UInt8]) -> Bool {
        guard SignatureRule.usesSodium else {
            return KeyTable(self)?.isValid(signature, for: message) ?? false
        }
        return sodiumAccepts(signature, for: message)
    }

    func sodiumAccepts(_ signature: Signature, for message: [UInt8]) -> Bool {
        Sodium.ensureReady()
        // Safe because the sizes are those that libsodium documents, and the pointers are used
        // within the call only.
        return unsafe withBytes { key in
            unsafe signature.withBytes { signature in
                unsafe message.withUnsafeBufferPointer { message in
                    unsafe crypto_sign_verify_detached(
                        signature.assumingMemoryBound(to: UInt8.self).baseAddress!,
                        message.baseAddress, UInt64(message.count),
                        key.assumingMemoryBound(to: UInt8.self).baseAddress!) == 0
                }
            }
        }
    }

    /// Whether the bytes are the one encoding of a point of the main subgroup: what a key must be
    /// on which the state depends. A small-order key would accept one signature for every message.
    ///
    /// The project's own answer: libsodium's releases disagree about keys with a part of order 2.
    public var isMainSubgroupPoint: Bool {
        Point(encoding: words)?.isOfMainSubgroup ?? false
    }
}
