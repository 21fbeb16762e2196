import Codec
import Cryptography

extension ValidatorRecord {
    public var networkKey: PublicKey { profile.networkKey }
    public var endpoint: String { profile.endpoint }
    public var moniker: String { profile.moniker }

    /// Jailed for signing two ways: no stake may come in.
    public var isBarred: Bool { jail?.reason == .equivocation }
}
