import Chain
import Consensus
import Cryptography
import Glibc
import HomeDirectory
import Host
import Ledger
import Logging
import Storage

/// How a node signs votes.
public enum Signing: Sendable {
    case none
    case local(ConsensusKeys)
    /// The unused `localKeys` reveal a signer that lacks the keys of this home's validator.
    case remote(SignerConnection, localKeys: [PublicKey] = [])
}

/// What a starting node knows about its signer.
struct OpenedSigning: Sendable {
    /// Followers redial a validator at least every 30 seconds.
    private static let followerWaitMilliseconds: UInt64 = 40_000

    /// Both are nil on a follower or a standby.
    private(set) var keys: ConsensusKeys?
    private(set) var history: SigningHistory?
    private(set) var remote: RemoteSigner?
    private(set) var unusedKeys: [PublicKey] = []
    /// The validator's network key, which a remote signer gives to the active node.
    private(set) var networkSeed: [UInt8]?
    /// Whether the only validator takes its own data for the end of the chain.
    private(set) var discardsLaterBlocks = false

    /// Locks the signer directory, on a follower too, before the data: if that was moved aside, a
    /// second process would create a database into which the first one then writes.
    static func lock(_ home: HomeFolder) throws(NodeError) -> FileLock {
        do {
            try FileSystem.makeDirectory(home.signer)
            return try FileSystem.lock(home.signer)
        } catch {
            throw .storage(error)
        }
    }

    /// - Parameter local: receives the signer of local keys.
    init(
        _ signing: Signing, in home: HomeFolder,
        _ chain: borrowing OpenedChain<SystemFiles, NodeTables>,
        local: inout VoteSigner<SystemFiles>?
    ) throws(NodeError) {
        switch signing {
        case .none: return
        case .remote(let connection, let localKeys):
            unusedKeys = localKeys
            remote = RemoteSigner(connection, session: try openSession(connection))
        case .local(let keys):
            keys.begin(chain.instance)
            let key = keys.key(in: chain.instance.id)
            let signer = try Self.open(home.signedVotes, keys)
            if let view = key.flatMap({ chain.lastVote(by: $0) }),
                signer.history.ends(before: view, in: chain.instance)
            {
                let state = signer.history.isEmpty ? "it is empty" : "it is an old copy"
                throw .signerRecordDamaged(
                    .io(path: home.signedVotes, detail: "\(state), but the key has voted"))
            }
            if let mark = signer.history.resumption, signer.history.lastVote == nil {
                // Only a resumption from the node's own data covers a single view.
                discardsLaterBlocks = mark.epoch == chain.instance.epoch && mark.first == mark.last
            }
            (self.keys, history) = (keys, signer.history)
            local = .some(signer)
        }
    }

    /// Nil if the signer is down or serves another node.
    private mutating func openSession(_ connection: SignerConnection) throws(NodeError) -> Digest? {
        let session = Digest(SecureRandom.bytes(count: 32))
        guard case .status(let status) = try? connection.send(.status(session: nil)),
            status.isActive,
            case .opened(let seed, let history) = try Self.open(session, at: connection)
        else { return nil }
        (networkSeed, self.history) = (seed, history)
        keys = ConsensusKeys {
            ((connection.lastStatus?.keys ?? []).map(ConsensusKey.init(remote:)), nil)
        }
        return session
    }

    /// The signer refuses while this client's previous session is in use. After a restart that ends
    /// within seconds; otherwise a copy of this home is running.
    private static func open(_ session: Digest, at connection: SignerConnection) throws(NodeError)
        -> SignerReply?
    {
        for _ in 0..<50 {
            let reply = try? connection.send(.open(session: session), timeoutMilliseconds: 10_000)
            guard reply == .refused else { return reply }
            usleep(200_000)
        }
        throw .signerClientInUse
    }

    private static func open(
        _ path: String, _ keys: ConsensusKeys
    ) throws(NodeError) -> VoteSigner<SystemFiles> {
        do {
            return try VoteSigner(keys: OwnKeys(keys), record: path, on: SystemFiles())
        } catch .missing(let path) {
            throw .signerRecordMissing(path: path)
        } catch .corruptLog(let path, let offset, let detail) {
            throw .signerRecordDamaged(.corruptLog(path: path, offset: offset, detail: detail))
        } catch {
            throw .storage(error)
        }
    }

    /// The consensus keys that the node can vote with, or could if it were promoted; newest first.
    var publicKeys: [PublicKey] {
        remote?.connection.lastStatus?.keys.reversed() ?? keys?.publicKeys ?? []
    }

    /// A node that has lost its signer is still the one that should vote.
    var isStandby: Bool {
        remote.map { $0.session == nil && $0.connection.lastStatus?.isActive != true } ?? false
    }

    var remoteHistory: SigningHistory? { remote == nil ? nil : history }

    func networkKey(or own: consuming SigningKey) -> SigningKey {
        if let networkSeed { SigningKey(seed: networkSeed) } else { own }
    }

    /// How long the validator listens before it votes. With a gap in its record it must first hear
    /// the votes that peers hold, which they repeat in each retry interval of a stall.
    func watch(_ configured: UInt64, at view: StateView.Published, _ logger: Logger) -> UInt64 {
        guard let resumption = history?.resumption, view.instance.epoch <= resumption.epoch else {
            // A standby has been checking all along.
            let isChecked = remote.map { $0.connection.checkedMilliseconds >= configured } ?? false
            return isChecked ? 0 : configured
        }
        let parameters = view.rules.parameters
        let watch = max(configured, 4 * parameters.retryInterval)
        guard discardsLaterBlocks, parameters.rulesKind != .development else { return watch }
        logger.warning(
            "Waiting for followers with later blocks, then continuing from the local data.",
            metadata: [
                "height": "\(view.head.height)",
                "advice": """
                if a follower is offline, stop now and run: \
                althing validator resume --node-home HOME --node URL
                """,
            ])
        return max(watch, Self.followerWaitMilliseconds)
    }

    func lostBlocks(
        at view: StateView.Published, _ recovery: Recovery, _ blocks: BlockStore<NodeTables>
    ) -> LostBlocks? {
        LostBlocks(
            keys?.publicKeys.first(where: view.instance.isAlone), in: view.instance,
            at: view.head.height, votes: recovery.signedVotes.map(\.value),
            forgotten: recovery.forgotten, isSilent: history?.silentSince != nil,
            lastVote: history?.lastVote, hasBlock: blocks.hasBlock)
    }
}
