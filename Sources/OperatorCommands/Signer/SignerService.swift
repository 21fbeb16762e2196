import Chain
import Cryptography
import Host
import Logging
import Node
import Storage
import Terminal

/// A running signer: it decides which node may do what, and leaves the signing rules to
/// `FencedSigner`.
struct SignerService: ~Copyable {
    private static let settingsLifetime = Duration.milliseconds(200)

    private let home: SignerHome
    private let logger: Logger
    private let password: [UInt8]
    private let networkKey: PublicKey
    private var seeds: SignerKeys
    private var keys: [ConsensusKey]
    private var signer: FencedSigner<SystemFiles>
    private var settings: SignerSettings
    private var settingsReadAt = ContinuousClock.now
    private var quietUntil: [String: ContinuousClock.Instant] = [:]

    /// - Precondition: the caller holds the home's lock.
    init(_ home: SignerHome, keys: SignerKeys, password: [UInt8], logger: Logger) throws {
        let settings = try home.settings()
        signer = try Self.openRecord(home, settings.chainID)
        self.settings = settings
        self.home = home
        self.logger = logger
        self.password = password
        self.keys = keys.consensus.map { ConsensusKey(SigningKey(seed: $0)) }
        seeds = keys
        networkKey = keys.networkKey
    }

    private static func openRecord(
        _ home: SignerHome, _ chain: ChainID
    ) throws -> FencedSigner<SystemFiles> {
        let resume = "run, with another validator's API: " + home.command("resume", "--node", "URL")
        do throws(StorageError) {
            let signer = try FencedSigner(
                chain: chain, record: home.record, session: home.session, on: SystemFiles())
            // `signer init` never leaves it empty. The silence after `--i-lost-state` depends on
            // block times, which a signer cannot check.
            guard !signer.history.isEmpty, signer.history.silentSince == nil else {
                throw .missing(path: home.record)
            }
            return signer
        } catch .missing {
            throw CommandError(
                "signer.record_missing",
                "the signing record \(home.record) is missing or incomplete",
                hint: "make sure that no other signer has these keys, then " + resume,
                exit: .refused)
        } catch {
            throw CommandError(
                "signer.record_damaged", "signing record: \(error)",
                hint: "check the disk, move the file aside, then " + resume, exit: .refused)
        }
    }

    mutating func respond(to request: SignerRequest, from client: PublicKey) -> SignerReply {
        // A fenced node could withhold its heartbeats, so votes also refresh the settings.
        let isVote = if case .sign = request { true } else { false }
        if !isVote || settingsReadAt + Self.settingsLifetime < .now { reloadSettings() }
        guard let name = settings.nodes.first(where: { $0.id == client })?.name else {
            warn("Denied a node that is not allowed.", ["id": "\(client.hex)"])
            return .denied
        }
        let isActive = name == settings.active
        switch request {
        case .status(let session):
            guard session == nil || isActive && session == signer.session else { return .fenced }
            return .status(
                SignerStatus(
                    isActive: isActive, networkKey: networkKey, keys: keys.map(\.publicKey)))
        case .open(let session): return isActive ? open(session, for: name) : .fenced
        case .sign(let session, let vote): return isActive ? sign(vote, in: session) : .fenced
        case .prove(let account, let rotates):
            return isActive ? prove(for: account, rotates: rotates) : .fenced
        }
    }

    private mutating func open(_ session: Digest, for name: String) -> SignerReply {
        do {
            let history = try signer.open(session)
            logger.notice(
                "Opened a session and fenced the previous one.", metadata: ["node": "\(name)"])
            return .opened(networkSeed: seeds.network, history)
        } catch {
            SystemFiles().fail("replace", home.session, error)
        }
    }

    private mutating func sign(_ vote: VoteRequest, in session: Digest) -> SignerReply {
        let key = keys.last { $0.publicKey == vote.key }
        let reply = signer.sign(vote, in: session) { key?.sign($0) }
        if reply == .refused { warn("Refused a vote.", ["vote": "\(vote)"]) }
        return reply
    }

    private mutating func prove(for account: Address, rotates: Bool) -> SignerReply {
        guard !rotates || addKey(), let seed = seeds.consensus.last else { return .refused }
        return .proof(
            ProvenKey(SigningKey(seed: seed), chainID: settings.chainID, operatorAddress: account))
    }

    /// The key is on disk before anybody can register it.
    private mutating func addKey() -> Bool {
        guard keys.count < SignerStatus.keysMax else {
            warn("Cannot add a key: the limit is reached. Rotate to a new signer.", [:])
            return false
        }
        let seed = SignerKeys.newSeed()
        var next = seeds
        next.consensus.append(seed)
        do {
            try home.save(next, password: password)
        } catch {
            warn("Cannot store a new key.", ["error": "\(error)"])
            return false
        }
        seeds = next
        keys.append(ConsensusKey(SigningKey(seed: seed)))
        logger.notice("Generated a consensus key. Back up \(home.keysFile) again.")
        return true
    }

    private mutating func reloadSettings() {
        settingsReadAt = .now
        guard let new = try? home.settings() else {
            return warn("Cannot read \(home.settingsFile); keeping the previous nodes.", [:])
        }
        if new.active != settings.active {
            logger.notice(
                "The active node has changed.", metadata: ["node": "\(new.active ?? "none")"])
        }
        (settings.nodes, settings.active) = (new.nodes, new.active)
    }

    /// Logs each message at most every ten seconds, since clients can provoke it.
    private mutating func warn(_ message: String, _ metadata: Logger.Metadata) {
        if let time = quietUntil[message], .now < time { return }
        quietUntil[message] = .now + .seconds(10)
        logger.warning("\(message)", metadata: metadata)
    }
}
