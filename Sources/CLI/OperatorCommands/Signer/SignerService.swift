import API
import Chain
import Cryptography
import Foundation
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
    private var areSettingsValid = true
    private var settingsReadAt = ContinuousClock.now
    private var quietUntil: [String: ContinuousClock.Instant] = [:]
    private let start = ContinuousClock.now
    private var policy = FailoverPolicy()
    private var monitor = SignerMonitor()
    /// Who last used the current session.
    private var lease: (node: String?, at: Duration)?
    private var refusedAt: Duration?
    /// Describes a reported vote that the signing record lacks, by the node that reported it.
    private var unknownVotes: [String: String] = [:]

    /// Why the agent gave no signature, until it gives one.
    private var agentFailure: (message: String, at: Duration)?
    /// Why the agent does not offer the current or the pending key.
    private var absentKey: String?
    private var keysCheckedAt: Duration?
    private var lastVotingKey: PublicKey?

    /// Oldest first. The reply has room for a limited number.
    private var publicKeys: [PublicKey] {
        (keys.map(\.publicKey) + settings.linkedKeys.map(\.key)).suffix(SignerStatus.keysMax)
    }

    private var now: Duration { start.duration(to: .now) }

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
        // A restart must not let the key sign beside its duplicate.
        if let text = try? GivenText.read(file: home.duplicate) {
            unknownVotes[String(text.prefix { $0 != "\n" })] = String(
                text.drop { $0 != "\n" }.dropFirst())
        }
        // The node that had the session before a restart comes first.
        if signer.session != nil { lease = (settings.active, .zero) }
    }

    private static func openRecord(
        _ home: SignerHome, _ chain: ChainID
    ) throws -> FencedSigner<SystemFiles> {
        let resume =
            "run, with another validator's API: "
            + Shell.command(["validator", "resume", "--node-home", home.path, "--node", "URL"])
        do throws(StorageError) {
            let signer = try FencedSigner(
                chain: chain, record: home.record, session: home.session, on: SystemFiles())
            // `signer init` never leaves it empty. Sitting out an epoch depends on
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
        policy.hear(name, nil, at: now)
        let status = SignerStatus(
            isActive: isActive, networkKey: networkKey, keys: publicKeys)
        switch request {
        case .status(let session):
            return session == nil || renew(session, for: name) ? .status(status) : .fenced
        case .report(let session, let report):
            guard session == nil || renew(session, for: name) else { return .fenced }
            take(report, from: name)
            return .reported(
                status, isKeyInUse: unknownVote != nil, failsOver: settings.failsOver,
                keyProblem: agentProblem ?? absentKey)
        case .open(let session): return isActive ? open(session, for: name) : .fenced
        case .sign(let session, let vote):
            return renew(session, for: name) ? sign(vote, in: session) : .fenced
        case .prove(let account, let rotates):
            return isActive ? prove(for: account, rotates: rotates) : .fenced
        }
    }

    private mutating func renew(_ session: Digest?, for name: String) -> Bool {
        guard name == settings.active, session == signer.session else { return false }
        lease = (name, now)
        return true
    }

    private mutating func open(_ session: Digest, for name: String) -> SignerReply {
        // A restored backup has the same client ID, and must not evict the node that works.
        if let lease, lease.node == name, now < lease.at + NodeContact.timeout { return .refused }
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
        lastVotingKey = vote.key
        // Only the active node's claim stops the signing, since it could withhold votes anyway.
        let isUnsafe = settings.active.flatMap { unknownVotes[$0] } != nil
        let key = isUnsafe ? nil : keys.last { $0.publicKey == vote.key }
        let linked = isUnsafe ? nil : settings.linkedKeys.last { $0.key == vote.key }
        let before = now
        var request: Result<Signature, any Error>?
        let reply = signer.sign(vote, in: session) { message in
            guard key == nil, let linked else { return key?.sign(message) }
            request = Result { try linked.sign(message) }
            return try? request?.get()
        }
        // A node never repeats a refused vote, so an outage must not look like a refusal.
        if let request, signature(from: request) == nil { return .unavailable }
        let time = now - before
        if case .signed = reply { policy.signedAt = now }
        monitor.signTimes.add(microseconds: Int64(time / .microseconds(1)))
        if reply == .refused {
            monitor.refusals += 1
            refusedAt = now
            warn("Refused a vote.", ["vote": "\(vote)"])
        }
        return reply
    }

    private mutating func signature(from request: Result<Signature, any Error>) -> Signature? {
        do {
            let signature = try request.get()
            agentFailure = nil
            return signature
        } catch {
            let message = (error as? CommandError)?.message ?? "\(error)"
            agentFailure = (message, now)
            warn("Cannot sign with the SSH agent.", ["error": "\(message)"], level: .error)
            return nil
        }
    }

    private mutating func prove(for account: Address, rotates: Bool) -> SignerReply {
        // A rotation must not fall back to a software key.
        if let linked = settings.linkedKeys.last {
            let message = GenesisEntry.proofBytes(
                chainID: settings.chainID, operatorAddress: account, key: linked.key)
            let proof = signature(from: Result { try linked.sign(message) })
            return proof.map { .proof(ProvenKey(key: linked.key, proof: $0)) } ?? .refused
        }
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
        let stored = try? home.settings()
        areSettingsValid = stored != nil
        guard let new = stored else {
            return warn("Cannot read \(home.settingsFile); keeping the previous nodes.", [:])
        }
        if new.active != settings.active {
            logger.notice(
                "The active node has changed.", metadata: ["node": "\(new.active ?? "none")"])
        }
        (settings.nodes, settings.active) = (new.nodes, new.active)
        (settings.failsOver, settings.linkedKeys) = (new.failsOver, new.linkedKeys)
    }

    /// Logs each message at most every ten seconds, since clients can provoke it.
    private mutating func warn(
        _ message: String, _ metadata: Logger.Metadata, level: Logger.Level = .warning
    ) {
        if let time = quietUntil[message], .now < time { return }
        quietUntil[message] = .now + .seconds(10)
        logger.log(level: level, "\(message)", metadata: metadata)
    }
}

// MARK: Supervising the nodes

extension SignerService {
    /// Revoking a node also discards its claim.
    private var unknownVote: String? { settings.nodes.compactMap { unknownVotes[$0.name] }.first }

    /// A node that needs the agent asks again within a minute, even after a reload.
    private var agentProblem: String? {
        agentFailure.flatMap { now < $0.at + .seconds(60) ? $0.message : nil }
    }

    private mutating func take(_ report: NodeReport, from name: String) {
        policy.hear(name, report, at: now)
        guard let vote = report.votes.first(where: signer.history.lacks) else { return }
        let message =
            "The node \(name) saw a vote in view \(vote.view) of epoch \(vote.epoch) that is not "
            + "in the signing record: another host uses the key, or this directory is an old copy."
        unknownVotes[name] = message
        guard name == settings.active,
            (try? GivenText.read(file: home.duplicate))?.hasPrefix(name + "\n") != true
        else { return }
        try? home.write(Array("\(name)\n\(message)".utf8), to: home.duplicate)
    }

    /// A pending key signs nothing for two epochs, so only this finds its failure in time.
    private mutating func checkLinkedKeys() {
        guard keysCheckedAt.map({ now >= $0 + .seconds(10) }) ?? true else { return }
        keysCheckedAt = now
        let needed = settings.linkedKeys.filter {
            $0 == settings.linkedKeys.last || $0.key == lastVotingKey
        }
        absentKey = needed.lazy.compactMap(\.problem).first
        guard let absentKey else { return }
        warn("The SSH agent lacks a key.", ["error": "\(absentKey)"], level: .error)
    }

    /// Fails over if necessary, and assesses the signer's health.
    mutating func supervise() -> SignerMonitor {
        reloadSettings()
        checkLinkedKeys()
        let (history, now) = (signer.history, now)
        let standbys = settings.nodes.map(\.name).filter { $0 != settings.active }
        // The node's claim only selects what to look for; the record stays as it is.
        let instance = settings.active.flatMap { policy.contacts[$0]?.report?.value.instance }
        // No other node could vote either.
        let lacksAgent = agentProblem != nil
        if lacksAgent { policy.excuseMissedVotes() }
        let successor = policy.update(
            active: settings.active, standbys: standbys,
            hasNullified: lacksAgent || history.endsWithNullify(in: instance), at: now)
        if let unknownVote {
            warn(
                "Found a vote that is not in the signing record.", ["detail": "\(unknownVote)"],
                level: .error)
        }
        monitor.snapshot = SignerSnapshot(
            networkKey: networkKey.hex, keys: publicKeys.map(\.hex),
            nodes: settings.nodes.map { describe($0.name) }, problems: problems(standbys))
        // With a duplicate key, the active node may have stopped to avoid double-signing.
        if let successor, settings.failsOver, unknownVote == nil, !lacksAgent,
            areSettingsValid
        {
            promote(successor)
        }
        return monitor
    }

    private mutating func promote(_ name: String) {
        let known = settings
        do {
            let isPromoted = try home.edit { stored in
                // The operator's change comes first.
                guard stored.active == known.active, stored.nodes == known.nodes else {
                    return false
                }
                stored.active = name
                return true
            }
            guard isPromoted else { return }
        } catch {
            return warn("Cannot fail over.", ["error": "\(error)"])
        }
        let reason = "\(known.active ?? "") \(policy.fault(at: now)?.explanation ?? "")"
        logger.warning("Failing over.", metadata: ["to": "\(name)", "reason": "\(reason)"])
        monitor.failovers += 1
        reloadSettings()
    }

    private func describe(_ name: String) -> SignerSnapshot.Node {
        let (contact, now) = (policy.contacts[name], now)
        return .init(
            name: name, isActive: name == settings.active, state: state(of: name),
            lastContact: contact.map {
                Timestamp.now.lowered(by: UInt64((now - $0.seenAt) / .milliseconds(1)))
            }, height: contact?.report?.value.height.value)
    }

    private func state(of name: String) -> NodeContact.State {
        let state = policy.state(of: name, at: now)
        // Only automatic failover makes a standby connect to every validator.
        return state == .isolated && name != settings.active && !settings.failsOver ? .ready : state
    }

    private func problems(_ standbys: [String]) -> [HealthJSON.Issue] {
        var found: [(cause: SignerMonitor.Cause, message: String)] = []
        if let unknownVote { found.append((.keyInUse, unknownVote)) }
        if let text = agentProblem ?? absentKey { found.append((.agent, "Cannot sign: \(text).")) }
        if !areSettingsValid {
            found.append(
                (.settings, "Cannot read \(home.settingsFile), so no node can be promoted."))
        }
        if settings.active == nil { found.append((.activeNode, "No node is active.")) }
        if let active = settings.active, let fault = policy.fault(at: now) {
            found.append((.activeNode, "The active node `\(active)` \(fault.explanation)."))
        }
        for name in standbys where state(of: name) != .ready {
            found.append((.standby, "The standby `\(name)` \(state(of: name).explanation)."))
        }
        if settings.failsOver, standbys.isEmpty {
            found.append(
                (.standby, "Automatic failover needs a standby; add one with `signer allow`."))
        }
        if let refusedAt, now < refusedAt + .seconds(60) {
            found.append((.refusals, "The signer refused a vote in the last minute."))
        }
        return found.map { $0.cause.issue($0.message) }
    }
}
