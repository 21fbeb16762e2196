import Chain
import Cryptography

/// Why something that a node shows is not taken for true.
public indirect enum LightClientError: Error, Hashable, Sendable {
    /// Nobody's fault: the client has to follow the epochs from this one on first.
    case needsEpochs(from: Epoch)
    /// The client does not know, or no longer trusts, the validators of so old a block.
    case forgottenEpoch(Header)
    case invalidGenesis
    /// The checkpoint's epoch ends with another block here, or has not ended.
    case otherCheckpoint(found: Digest?)
    /// By its genesis hash.
    case otherChain(Digest)
    case otherValidators(Epoch)
    case otherEpoch(Header)
    /// A header that is no child of the one before.
    case otherParent(Header)
    /// What comes with the header is no finalization of it.
    case otherFinalization(Header)
    case fromFuture(Header)
    case notFinal(Header, VerificationError)
    case notInState(key: [UInt8])
    /// The same key came twice.
    case repeatedRecord(key: [UInt8])
}
