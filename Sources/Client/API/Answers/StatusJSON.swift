import Chain
import Cryptography
import Texts

public struct StatusJSON: Codable, Sendable {
    public struct Seat: Codable, Sendable {
        @Nullable public var index: UInt16?
        @Nullable public var publicKey: PublicKey?
        /// Whether it only listens yet.
        public let watching: Bool
        /// Why it is not elected; null if it would be now.
        @Nullable public var absence: AbsenceJSON?
    }

    public struct Halt: Codable, Sendable {
        /// `safetyHalt`, `localDivergence` or `lostBlocks`.
        public let kind: String
        public let epoch: Epoch
        public let view: View
        public let message: String
        public let advice: String
    }

    public struct Standing: Codable, Sendable {
        public struct Missing: Codable, Sendable {
            public let index: UInt16
            public let moniker: String
            @Nullable public var `operator`: AddressJSON?
            public let power: Amount
        }

        /// For people.
        public let message: String
        public let milliseconds: Number
        /// Of the validators that take part; null, as `totalPower` and `missing`, where the node
        /// cannot tell.
        @Nullable public var power: Amount?
        @Nullable public var totalPower: Amount?
        @Nullable public var missing: [Missing]?
    }

    public struct Fetching: Codable, Sendable {
        public let height: Height
        /// How many of its chunks are here, and how many it has.
        public let fetched: Number
        public let chunks: Number
    }

    public let chainID: String
    public let genesisHash: Digest
    /// The uncompressed size of `/v1/genesis`.
    public package(set) var genesisBytes: Number?
    public let version: String
    public let height: Height
    /// That of the others, as far as the node knows; at least its own.
    public let networkHeight: Height?
    public let hash: Digest
    public let time: TimeJSON
    public let timeMs: Timestamp
    /// For how long the chain has stood still in all: what its own clock is behind `timeMs`.
    public let stoodStillMs: Number?
    /// From the time of a block until this node knew that it is final: the middle one of the last
    /// 20.
    @Nullable public var finalityMs: Number?
    /// When the chain starts, if that is ahead: there is no block before.
    @Nullable public var startsAt: TimeJSON?
    public let view: View
    public let epoch: Epoch
    /// The end of the last epoch: where somebody who trusts this node can begin to follow the
    /// chain (<doc:Proofs#Root-of-trust>). null in the first epoch.
    @Nullable public var checkpoint: Checkpoint?
    public let finalizedView: View
    public let syncing: Bool
    public let peers: Number
    /// The version of the interface.
    static let interface = "v1"
    public let api: String
    public let validator: Seat
    /// What an earlier run of the node ended with, or why it cannot go on, as long as that stands.
    @Nullable public var halt: Halt?
    /// Why no block comes, while that takes much longer than usual.
    @Nullable public var standstill: Standing?
    public let nodeID: String
    public let uptimeSeconds: Number
    /// The port at which the node takes peers.
    @Nullable public var peerPort: UInt16?
    /// The first block that the node keeps.
    public let oldestHeight: Height?
    /// The snapshot that the node is fetching.
    @Nullable public var snapshot: Fetching?

    public init(
        _ status: NodeStatus, absence: AbsenceNotice?, _ chain: ChainDescription,
        uptimeSeconds: UInt64
    ) {
        chainID = chain.chainID.text
        genesisHash = chain.genesisHash
        version = status.version
        height = status.height
        networkHeight = status.networkHeight
        hash = status.hash
        (time, timeMs) = status.timestamp.told
        stoodStillMs = Number(status.stood)
        finalityMs = status.finalityTime.map { Number($0) }
        startsAt = status.beginsAt.map { TimeJSON($0) }
        view = status.view
        epoch = status.epoch
        checkpoint = status.checkpoint
        finalizedView = status.finalizedView
        syncing = status.isSyncing
        peers = Number(status.peerCount)
        api = StatusJSON.interface
        validator = Seat(
            index: status.validatorIndex, publicKey: status.validatorKey,
            watching: status.isWatching, absence: absence.map { AbsenceJSON($0) })
        halt = status.halt.map {
            Halt(
                kind: $0.kind.rawValue, epoch: $0.epoch, view: $0.view, message: $0.message,
                advice: $0.advice)
        }
        standstill = status.standsStill.map { Standing($0, chain) }
        nodeID = status.nodeID
        self.uptimeSeconds = Number(uptimeSeconds)
        peerPort = status.peerPort
        oldestHeight = status.oldestHeight
        snapshot = status.snapshot.map {
            Fetching(height: $0.height, fetched: Number($0.fetched), chunks: Number($0.chunks))
        }
    }
}

extension StatusJSON.Standing {
    fileprivate init(_ standstill: Standstill, _ chain: ChainDescription) {
        let presence = standstill.presence
        message = standstill.message
        milliseconds = Number(standstill.milliseconds)
        power = presence.map { Amount($0.power) }
        totalPower = presence.map { Amount($0.totalPower) }
        missing = presence?.missing.map {
            Missing(
                index: $0.index, moniker: $0.moniker,
                operator: $0.operatorAddress.map { chain.text($0) }, power: Amount($0.power))
        }
    }
}

public struct MempoolJSON: Codable, Sendable {
    public struct Offer: Codable, Sendable {
        public let maxFee: Amount
        public let gasLimit: Digits<UInt64>
    }

    public let size: Number
    public let bytes: Number
    /// The cheapest offer of a full mempool: a transaction must offer more for each gas to get in.
    /// null while there is room for all that offer the floor of the price.
    @Nullable public var offerToExceed: Offer?

    public init(_ status: NodeStatus) {
        size = Number(status.mempoolCount)
        bytes = Number(status.mempoolByteCount)
        offerToExceed = status.offerToExceed.map {
            Offer(maxFee: $0.maxFee, gasLimit: Digits($0.gasLimit))
        }
    }
}

public struct PeerJSON: Codable, Sendable {
    public let nodeID: String
    public let address: String
    /// `inbound` or `outbound`.
    public let direction: String
    public let height: Height

    public init(_ peer: PeerDescription) {
        nodeID = peer.nodeID
        address = peer.address
        direction = peer.isInbound ? "inbound" : "outbound"
        height = peer.height
    }
}

public struct ReadinessJSON: Codable, Sendable {
    public struct Check: Codable, Sendable {
        public let name: String
        public let ok: Bool
        public let reason: String?
    }

    public let ready: Bool
    /// The names of the checks that fail.
    public let reasons: [String]
    /// All checks, when they were asked for.
    public let checks: [Check]?
}

extension ReadinessJSON {
    /// For how many milliseconds nothing may become final; idle chains make a block every few
    /// seconds.
    private static let finalityAgeMax: UInt64 = 60_000

    public init(_ status: NodeStatus, validatorCount: Int, isVerbose: Bool) {
        let behind =
            status.isSyncing || status.lag > NodeStatus.lagMax
            ? "The node is \(status.lag) blocks behind its peers: it has \(status.progress)."
            : status.awaitedCheckpoint.map {
                "The node is in epoch \(status.epoch) and has not reached snapshots.checkpoint, "
                    + "at the end of epoch \($0.epoch)."
            }
        let isStalled =
            status.standsStill != nil || status.finalityAge > ReadinessJSON.finalityAgeMax
        // Without a known cause, the others may have newer blocks.
        let standstill =
            status.standsStill.map { "The chain has stalled: \($0.message)." }
            ?? "The latest finalized block is \(status.finalityAge / 1_000) seconds old."
        let isOnlyValidator = validatorCount == 1 && status.validatorIndex != nil
        let isAlone = status.peerCount == 0 && !isOnlyValidator
        let halt =
            status.halt?.message
            ?? status.haltedAt.map { "The node has stopped at its halt height, block \($0)." }
        let checks = [
            Check(
                name: "started", ok: status.isStarted,
                reason: status.isStarted ? nil : "The node is still starting."),
            Check(name: "behind", ok: behind == nil, reason: behind),
            Check(
                name: "peers", ok: !isAlone,
                reason: isAlone ? "No peer is connected." : nil),
            Check(
                name: "finality", ok: !isStalled,
                reason: isStalled ? standstill : nil),
            Check(
                name: "version", ok: !status.isOutdated,
                reason: status.isOutdated
                    ? "This node does not support the chain's protocol version." : nil),
            Check(
                name: "disk", ok: !status.isDiskLow,
                reason: status.isDiskLow ? "The disk is almost full." : nil),
            Check(name: "halt", ok: halt == nil, reason: halt),
            Check(
                name: "genesis", ok: status.beginsAt == nil,
                reason: status.beginsAt.map { "The chain starts at \(TimeText.print($0))." }),
        ]
        let failed = checks.filter { !$0.ok }
        self.init(
            ready: failed.isEmpty, reasons: failed.map(\.name), checks: isVerbose ? checks : nil)
    }
}
