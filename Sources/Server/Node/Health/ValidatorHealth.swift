import API
import Chain
import Cryptography
import Discovery
import Host
import Ledger
import Networking
import Sockets
import Storage

/// Compares what the chain expects of a node's validator with what the node has and does.
struct ValidatorHealth {
    /// Long enough for a failover.
    private static let standbyMissedBlocksMax = 100
    /// Consecutive missed blocks that justify a failover.
    private static let failoverMissedBlocks = 4

    private let parts: AccessParts
    private let identity: ValidatorIdentity
    private let current: StateView.Published
    private let keys: [PublicKey]
    let record: ValidatorRecord
    private let seats: [SeatView]
    private let seat: SeatView?

    /// Nil for a follower.
    init?(_ parts: AccessParts, _ identity: ValidatorIdentity) {
        let current = parts.view.current
        guard let record = identity.record(parts, over: current.snapshot) else { return nil }
        (self.parts, self.identity, self.current, self.record) = (parts, identity, current, record)
        keys = parts.signing.publicKeys
        seats = Queries.seats(of: current.instance.epoch, over: current.snapshot)
        seat = seats.first { $0.record.operatorAddress == record.operatorAddress }
    }

    var shouldVote: Bool { seat != nil && !parts.signing.isStandby }

    var problems: [HealthJSON.Issue] {
        let hasSession = parts.signing.remote.map { $0.session != nil } ?? true
        let own =
            hasSession
            ? [
                lateKey, deletedKey, networkKeyProblem, silence, isolation, missedVotes,
                staleEndpoint,
            ] : [activeNodeProblem]
        return ([missingKey] + own + [jailRisk]).compactMap(\.self)
    }

    /// Completes what the remote signer is told.
    func add(to report: inout NodeReport, _ status: NodeStatus) {
        report.hasQuorum = isolation == nil
        report.isMissingVotes = missedStreak >= Self.failoverMissedBlocks || missedVotes != nil
        report.isStalled = seat != nil && status.standsStill != nil
        guard let seat, keys.contains(seat.key) else { return }
        let instance = current.instance
        let blocks = Queries.votedBlocks(
            of: seat.index, in: instance.epoch, through: current.head.height,
            limit: NodeReport.votesMax, over: current.snapshot)
        report.votes = blocks.compactMap { block in
            block.candidate.map {
                .init(instance: instance.id, epoch: block.epoch, view: block.view, candidate: $0)
            }
        }
        report.name(instance)
    }

    // MARK: Participation

    private var missedStreak: Int {
        seat.flatMap { parts.metrics.current.attendance.streaks[$0.index] } ?? 0
    }

    private var missedVotes: HealthJSON.Issue? {
        let missed = parts.metrics.current.attendance.recentMisses.nonzeroBitCount
        let window = NodeMetrics.Attendance.window
        // A signer that is down already explains it.
        guard shouldVote, 2 * missed >= window, parts.signing.remote?.connection.failure == nil
        else { return nil }
        return .init(.missingVotes, "The validator missed \(missed) of the last \(window) blocks.")
    }

    /// What a standby can tell from the chain, since the active node may no longer be monitored.
    private var activeNodeProblem: HealthJSON.Issue? {
        if record.jail != nil { return .init(.jailed, "This node's validator is jailed.") }
        guard missedStreak >= Self.standbyMissedBlocksMax,
            parts.signing.remote?.connection.failure == nil
        else { return nil }
        return .init(
            .missingVotes, "The active node missed the last \(missedStreak) blocks.",
            advice: "Repair it, or fail over with `althing signer promote NAME --home HOME`.")
    }

    private var jailRisk: HealthJSON.Issue? {
        let (instance, state) = (current.instance, current.snapshot)
        guard let seat, record.jail == nil,
            let counts = Queries.participation(in: instance.epoch, over: state),
            counts.seats.count == instance.validators.count
        else { return nil }
        let forecast = JailForecast(
            rule: DowntimeRule(seat, in: instance, over: state), counts: counts,
            blocksLeft: UInt32(
                clamping: instance.boundary.lowered(by: current.head.height.value).value))
        guard forecast.isAtRisk else { return nil }
        return HealthJSON.Issue(
            .jailRisk,
            "The validator risks jail at block \(instance.boundary): in this epoch it missed "
                + "\(forecast.missedVotes) of \(counts.blocks) votes and \(forecast.missedTurns) "
                + "of \(counts.seats[Int(seat.index)].slots) leader turns.")
    }

    // MARK: Keys

    private var missingKey: HealthJSON.Issue? {
        guard !keys.contains(record.consensusKey), !hasJustRotated else { return nil }
        let expected = "The chain expects the consensus key \(record.consensusKey), which"
        if let signer = parts.signing.remote?.connection {
            guard signer.lastStatus != nil else { return nil }
            return .init(
                .keyMissing, "\(expected) the remote signer lacks.",
                advice:
                    "Check signer.remote, restore the signer from a newer backup, or run on the "
                    + "active node: althing validator rotate-key --node-home HOME --from NAME")
        }
        let isKnown =
            record.networkKey == parts.epochs.networkKey
            || keys.contains { Queries.validator(key: $0, over: current.snapshot) != nil }
        return identity.lostSigner
            ?? .init(
                .keyMissing,
                "\(expected) this node lacks; its own key was retired by a rotation or never "
                    + "registered.", advice: isKnown ? nil : identity.advice)
    }

    private var lateKey: HealthJSON.Issue? {
        guard let seat, keys.contains(record.consensusKey),
            parts.signing.keys?.key(in: current.instance.id) == nil
        else { return nil }
        guard !keys.contains(seat.key) else {
            return .init(
                .keyMissing, "The consensus key was not available when this epoch started.",
                advice: "Restart the node.")
        }
        return .init(
            .keyMissing, "This epoch needs the previous key \(seat.key), which this node lacks.",
            advice: "Restore that key and restart, or wait: the new key votes within two epochs.")
    }

    /// A rotation can be final before the node's periodic reload has seen the new key's file.
    private var hasJustRotated: Bool {
        guard parts.signing.remote == nil, let local = parts.signing.keys else { return false }
        local.reload()
        return local.publicKeys.contains(record.consensusKey)
    }

    private var deletedKey: HealthJSON.Issue? {
        guard parts.signing.keys?.isDeleted(record.consensusKey) == true else { return nil }
        return .init(
            .keyUnreadable, "The file of the consensus key \(record.consensusKey) is missing.",
            advice: "Restore it from a backup, or rotate the key, before you stop the node.")
    }

    private var networkKeyProblem: HealthJSON.Issue? {
        // With a lost or wrong signer, registering the present network key would be wrong too.
        let isPaired = parts.signing.remote != nil || identity.lostSigner != nil
        let lacksSigner = isPaired && !keys.contains(record.consensusKey)
        guard record.networkKey != parts.epochs.networkKey, !lacksSigner else { return nil }
        return .init(
            .networkKey,
            "The node's network key is not the registered one, so peers reject its votes now or "
                + "from the next epoch.")
    }

    private var silence: HealthJSON.Issue? {
        guard shouldVote, parts.epochs.isSilent(in: current.instance) else { return nil }
        return .init(
            .recordLost,
            "The signing record was lost, so the validator sits out epoch "
                + "\(current.instance.epoch), until block \(current.instance.boundary).")
    }

    // MARK: Connections

    /// After a failover, the registered address may still be the other node's.
    private var staleEndpoint: HealthJSON.Issue? {
        guard parts.signing.remote != nil,
            let endpoint = NodeConfiguration.Endpoint(record.endpoint),
            let address = IPAddress(text: endpoint.host),
            case .told(let own) = parts.network.ownAddress,
            !own.contains("\(PeerAddress(host: address.text, port: endpoint.port))")
        else { return nil }
        return HealthJSON.Issue(
            .endpointStale,
            "The validator is registered at \(endpoint), but this node is at "
                + "\(own.joined(separator: ", ")).")
    }

    private var isolation: HealthJSON.Issue? {
        guard let seat else { return nil }
        let peers = Set(parts.network.connectedPeers.map(\.publicKey))
        let earlier = parts.epochs.networkKeys(of: current.instance, over: current.snapshot)
        let missing = seats.filter {
            $0.index != seat.index && !peers.contains($0.record.networkKey)
                && earlier[Int($0.index)].map(peers.contains) != true
        }
        let power = missing.reduce(UInt128(0)) { $0 + UInt128($1.power) }
        let total = UInt128(current.instance.validators.totalPower)
        guard 3 * power >= total else { return nil }
        let names = missing.prefix(5).map(\.record.moniker) + (missing.count > 5 ? ["…"] : [])
        return .init(
            .validatorsUnreachable,
            "No direct connection to \(100 * power / total) % of the voting power: "
                + "\(names.joined(separator: ", ")).")
    }
}
