import API
import Chain
import Cryptography
import Host
import Ledger
import Networking
import Storage

/// Compares what the chain expects of a node's validator with what the node has and does.
struct ValidatorHealth {
    private let parts: AccessParts
    private let current: StateView.Published
    private let keys: [PublicKey]
    private let record: ValidatorRecord
    private let seats: [SeatView]
    private let seat: SeatView?

    /// Nil for a follower or a standby. Even a retired key identifies a validator.
    init?(_ parts: AccessParts) {
        let current = parts.view.current
        // A node that has lost its signer is still the one that should vote.
        let remote = parts.signing.remote?.connection.lastStatus.flatMap { $0.isActive ? $0 : nil }
        let keys = remote?.keys.reversed() ?? parts.signing.keys?.publicKeys ?? []
        guard
            let record = keys.lazy.compactMap({ Queries.validator(key: $0, over: current.snapshot) }
            )
            .first
                ?? Queries.validator(networkKey: parts.epochs.networkKey, over: current.snapshot)
        else { return nil }
        (self.parts, self.current, self.keys, self.record) = (parts, current, keys, record)
        seats = Queries.seats(of: current.instance.epoch, over: current.snapshot)
        seat = seats.first { $0.record.operatorAddress == record.operatorAddress }
    }

    var shouldVote: Bool { seat != nil }

    var problems: [HealthJSON.Issue] {
        guard parts.signing.remote == nil || parts.signing.remote?.session != nil else { return [] }
        let causes = [keyProblem, deletedKey, networkKeyProblem, silence, isolation].compactMap(
            \.self)
        let missed = parts.metrics.current.attendance.recentMisses.nonzeroBitCount
        let window = NodeMetrics.Attendance.window
        // Missing half is what gets a validator jailed.
        guard shouldVote, 2 * missed >= window else { return causes }
        return causes
            + [.init(.missingVotes, "The validator missed \(missed) of the last \(window) blocks.")]
    }

    private var keyProblem: HealthJSON.Issue? {
        guard keys.contains(record.consensusKey) || hasJustRotated else {
            return .init(
                .keyMissing,
                "The chain expects the consensus key \(record.consensusKey), which this node "
                    + "lacks; its own key was retired by a rotation or never registered.")
        }
        guard let seat, parts.signing.keys?.key(in: current.instance.id) == nil else { return nil }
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
        guard record.networkKey != parts.epochs.networkKey else { return nil }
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

extension ValidatorHealth {
    /// Long enough for a failover.
    private static let standbyMissedBlocksMax = 100

    /// What a standby can tell from the chain, since the active node may no longer be monitored.
    static func problems(seenByStandby parts: AccessParts) -> [HealthJSON.Issue] {
        let current = parts.view.current
        let keys = parts.signing.remote?.connection.lastStatus?.keys ?? []
        let record = keys.lazy.compactMap { Queries.validator(key: $0, over: current.snapshot) }
            .first
        if record?.jail != nil { return [.init(.jailed, "This standby's validator is jailed.")] }
        guard let seat = keys.compactMap({ current.instance.validators.index(of: $0) }).first,
            let missed = parts.metrics.current.attendance.streaks[seat],
            missed >= standbyMissedBlocksMax
        else { return [] }
        return [
            .init(
                .missingVotes, "The active node missed the last \(missed) blocks.",
                advice: "Repair it, or fail over with `althing signer promote NAME --home HOME`.")
        ]
    }
}
