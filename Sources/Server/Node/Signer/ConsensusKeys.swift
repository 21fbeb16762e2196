import Chain
import Cryptography
import Host
import Synchronization

/// A consensus key whose secret is in this process or with the remote signer.
public final class ConsensusKey: Sendable {
    public let publicKey: PublicKey
    private let secret: SigningKey?

    public init(_ key: consuming SigningKey) {
        publicKey = key.publicKey
        secret = .some(key)
    }

    init(remote key: PublicKey) {
        publicKey = key
        secret = nil
    }

    public func sign(_ message: [UInt8]) -> Signature? {
        switch secret {
        case .some(let key): key.sign(message)
        case .none: nil
        }
    }
}

/// Every consensus key that the node has had since it started. Each epoch's validator set selects
/// the one that signs, so a rotation needs no restart and costs no vote.
public final class ConsensusKeys: Sendable {
    /// Returns the keys that are readable now, oldest first, and why any other is not.
    public typealias Loader = @Sendable () -> (keys: [ConsensusKey], problem: String?)

    private struct State {
        var keys: [ConsensusKey] = []
        var stored: [PublicKey] = []
        var problem: String?
        /// For the latest instances with a seat.
        var signers: [(instance: Digest, key: ConsensusKey)] = []
    }

    private static let instancesMax = 4

    private let load: Loader
    private let state = Mutex(State())

    public init(load: @escaping Loader) {
        self.load = load
        reload()
    }

    func reload() {
        let found = load()
        state.withLock { state in
            let known = Set(state.keys.map(\.publicKey))
            state.keys += found.keys.filter { !known.contains($0.publicKey) }
            state.stored = found.keys.map(\.publicKey)
            state.problem = found.problem
        }
    }

    /// Selects the key for an instance.
    func begin(_ instance: Instance) {
        reload()
        state.withLock { state in
            guard !state.signers.contains(where: { $0.instance == instance.id }),
                let key = state.keys.first(where: {
                    instance.validators.index(of: $0.publicKey) != nil
                })
            else { return }
            state.signers = state.signers.suffix(Self.instancesMax - 1) + [(instance.id, key)]
        }
    }

    /// Nil if the validator has no seat in the instance, or the node lacks that seat's key.
    func key(in instance: Digest) -> PublicKey? { signer(in: instance)?.publicKey }

    /// Newest first.
    var publicKeys: [PublicKey] { state.withLock { $0.keys.reversed().map(\.publicKey) } }

    var problem: String? { state.withLock { $0.problem } }

    /// Whether a key exists only in memory, because its file has gone.
    func isDeleted(_ key: PublicKey) -> Bool {
        state.withLock { state in
            state.problem == nil && !state.stored.contains(key)
                && state.keys.contains { $0.publicKey == key }
        }
    }

    func sign(_ message: [UInt8], in instance: Digest) -> Signature? {
        signer(in: instance)?.sign(message)
    }

    private func signer(in instance: Digest) -> ConsensusKey? {
        state.withLock { $0.signers.first { $0.instance == instance }?.key }
    }
}

extension OwnKeys {
    init(_ keys: ConsensusKeys) {
        self.init(
            begin: keys.begin, seated: keys.key, all: { keys.publicKeys }, sign: keys.sign)
    }
}
