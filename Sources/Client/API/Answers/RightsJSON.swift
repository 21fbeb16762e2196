import Chain
import Cryptography

extension AccountKey.Kind: Named {}
extension Session.Permission: Named {}

public struct WeightedKeyJSON: Codable, Sendable {
    /// 32 bytes for Ed25519, else 33.
    public let publicKey: BytesJSON
    /// Without it, Ed25519.
    public let kind: Name<AccountKey.Kind>?
    public let weight: UInt32
}

/// What the signers have planned without the guardians.
public struct PlannedChangeJSON: Codable, Sendable {
    public let authority: AuthorityJSON
    @Nullable public var guardians: GuardiansJSON?
    /// When it takes effect, unless the signers stop it.
    public let at: TimeJSON
    public let atMs: Timestamp

    init(_ plan: Rights.Plan, _ chain: ChainDescription, _ dates: DeadlineDates) {
        authority = AuthorityJSON(plan.custody.signers)
        (at, atMs) = dates.date(of: plan.at).told
        guardians = plan.custody.guardians.map { GuardiansJSON($0, chain) }
    }
}

/// What the guardians want.
public struct RecoveryJSON: Codable, Sendable {
    public struct Vote: Codable, Sendable {
        public let guardian: AddressJSON
        /// The same for all who want the same signers.
        public let signersHash: Digest
        public let until: TimeJSON
        public let untilMs: Timestamp
    }

    /// The signers that enough of them have agreed on; null while they have not.
    @Nullable public var authority: AuthorityJSON?
    /// Those that wait for more. The votes of an agreement are used up.
    public let votes: [Vote]
    /// When the agreement takes effect, or ends if it is stopped.
    @Nullable public var at: TimeJSON?
    @Nullable public var atMs: Timestamp?
    public let stopped: Bool

    /// Nil where they want nothing.
    ///
    /// - Parameter now: on the chain's own clock.
    init?(_ rights: Rights, now: Timestamp, _ chain: ChainDescription, _ dates: DeadlineDates) {
        votes = rights.votes.filter { now < $0.until }.map { vote in
            dates.tell(vote.until) {
                Vote(
                    guardian: chain.text(vote.guardian), signersHash: vote.signers, until: $0,
                    untilMs: $1)
            }
        }
        guard !votes.isEmpty || rights.agreed != nil else { return nil }
        stopped = rights.agreed?.isStopped ?? false
        authority = rights.agreed.map { AuthorityJSON($0.signers) }
        (at, atMs) = rights.agreed.map { dates.date(of: $0.at) }.told
    }
}

public struct SessionJSON: Codable, Sendable {
    public struct Daily: Codable, Sendable {
        public let asset: AssetID
        public let amount: Amount
        /// On the day of the last block.
        public let left: Amount
    }

    public let key: BytesJSON
    public let kind: Name<AccountKey.Kind>
    public let may: [Name<Session.Permission>]
    public let until: TimeJSON
    public let untilMs: Timestamp
    /// The only one that it signs in.
    public let lane: UInt16
    public let daily: [Daily]

    init(_ record: SessionRecord, at time: Timestamp) {
        let session = record.session
        (key, kind) = (BytesJSON(session.key.bytes), Name(session.key.kind))
        may = session.permissions.map { Name($0) }
        (until, untilMs) = session.until.told
        lane = session.lane
        daily = session.daily.map {
            Daily(asset: $0.asset, amount: $0.amount, left: record.left(of: $0.asset, at: time))
        }
    }

    /// Nil for a kind that only a newer node knows.
    public var accountKey: AccountKey? { try? AccountKey(key, kind, at: "key") }
}

extension AccountKey {
    init(_ bytes: BytesJSON, _ name: Name<Kind>?, at place: String) throws(IntentProblem) {
        let kind = try name?.known("kind") ?? .ed25519
        guard let key = AccountKey(kind, bytes: bytes.bytes) else {
            throw IntentProblem(
                place,
                kind == .ed25519
                    ? "an Ed25519 key has 32 bytes; for other keys, specify the kind"
                    : "a P-256 key has 33 bytes and starts with 02 or 03")
        }
        self = key
    }
}

extension SignerSet {
    var json: [WeightedKeyJSON] {
        keys.map {
            WeightedKeyJSON(
                publicKey: BytesJSON($0.key.bytes), kind: Name($0.key.kind), weight: $0.weight)
        }
    }

    init(json keys: [WeightedKeyJSON], _ threshold: UInt32) throws(IntentProblem) {
        let signers = try keys.reading("keys") { json throws(IntentProblem) in
            Signer(
                key: try AccountKey(json.publicKey, json.kind, at: "publicKey"), weight: json.weight
            )
        }
        self.init(keys: signers, threshold: threshold)
    }
}
