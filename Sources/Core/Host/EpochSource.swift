import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import Replica
import StateTree

/// Makes what an epoch starts from, out of the committed state and the stored blocks: at the start
/// of the node, and at every boundary.
public struct EpochSource<Disk: Tables> {
    public let blocks: BlockStore<Disk>
    /// This node's consensus keys; nil for a node that only follows.
    private let keys: OwnKeys?
    /// The key by which peers know this node.
    public let networkKey: PublicKey
    /// When the signer's record was lost. What it signed before is unknown, so there is no vote in
    /// an epoch that had begun by then (<doc:VoteDurability#Lost-files>).
    private let silentSince: Timestamp?
    /// Which rules this node can follow.
    public let software: SoftwareVersions

    public init(
        blocks: BlockStore<Disk>, keys: OwnKeys?, networkKey: PublicKey, silentSince: Timestamp?,
        software: SoftwareVersions = SoftwareVersions()
    ) {
        self.blocks = blocks
        self.keys = keys
        self.networkKey = networkKey
        self.silentSince = silentSince
        self.software = software
    }

    /// - Parameters:
    ///   - recovery: what the disk holds of this instance; nothing when the epoch really begins.
    ///   - state: the state after the instance's base or a later block of the epoch.
    public func start(
        _ instance: Instance, over state: some StateReader, recovery: Recovery = Recovery()
    ) -> EpochStart {
        let epoch = instance.epoch
        keys?.begin(instance)
        return EpochStart(
            instance: instance, ownIndex: seat(in: instance),
            seats: networkKeys(of: instance, over: state),
            timing: Timing(Queries.parameters(over: state)), recovery: recovery,
            previous: boundary(before: instance),
            previousInstance: epoch == .zero
                ? nil
                : Queries.instance(
                    of: epoch.lowered(by: 1), after: instance.base, over: state),
            excluded: Queries.excludedSeats(in: instance.validators, over: state),
            reporter: record(over: state)?.operatorAddress)
    }

    /// Goes on in an epoch, or begins it: what the state says of its seats now is kept with it.
    ///
    /// - Parameter recovery: what the disk holds of this instance.
    public func resume(
        _ instance: Instance, over state: some CommittedState, _ recovery: Recovery = Recovery()
    ) -> EpochStart {
        keepNetworkKeys(of: instance, over: state)
        keepPowers(of: instance.epoch, over: state)
        return start(instance, over: state, recovery: recovery)
    }

    /// The rules after a state, if this node does not know them: it can neither check nor vote.
    public func unknownVersion(over state: some StateReader) -> ProtocolVersion? {
        Queries.unknownVersion(to: software, over: state)
    }

    /// The network key in the record of this node's validator, if the node has another one: from
    /// the next epoch on its seat is heard through that key alone.
    public func recordedNetworkKey(over state: some StateReader) -> PublicKey? {
        guard let record = record(over: state), record.networkKey != networkKey else {
            return nil
        }
        return record.networkKey
    }

    /// This node's validator.
    private func record(over state: some StateReader) -> ValidatorRecord? {
        keys?.all().lazy.compactMap { Queries.validator(key: $0, over: state) }.first
    }

    /// Where this node sits and may vote.
    public func seat(in instance: Instance) -> UInt16? {
        guard !isSilent(in: instance) else { return nil }
        return keys?.seated(instance.id).flatMap { instance.validators.index(of: $0) }
    }

    /// Whether the validator sits out this epoch because its signing record was lost.
    public func isSilent(in instance: Instance) -> Bool {
        silentSince.map { instance.base.timestamp <= $0 } ?? false
    }

    /// The seat of this node's validator, even if the node cannot vote in it.
    public func assignedSeat(in instance: Instance, over state: some StateReader) -> UInt16? {
        if let seat = seat(in: instance) { return seat }
        guard let own = record(over: state)?.operatorAddress else { return nil }
        return Queries.seats(of: instance.epoch, over: state)
            .first { $0.record.operatorAddress == own }?.index
    }

    /// The key that votes in an instance; otherwise the newest registered key, if there is one.
    public func consensusKey(in instance: Instance, over state: some StateReader) -> PublicKey? {
        guard let keys else { return nil }
        return keys.seated(instance.id)
            ?? keys.all().first { Queries.validator(key: $0, over: state) != nil }
            ?? keys.all().last
    }

    // MARK: Powers

    /// Keeps what the seats of an epoch weigh, and of the one before it where an older program has
    /// kept nothing: the state forgets them, and what signed a block is shown for ever.
    public func keepPowers(of epoch: Epoch, over state: some StateReader) {
        for epoch in [epoch.lowered(by: 1), epoch] where blocks.powers(of: epoch) == nil {
            guard let set = Queries.validatorSet(of: epoch, over: state) else { continue }
            var writer = ByteWriter(capacity: 8 * set.count + 2)
            writer.writeList(set.validators.map(\.power))
            blocks.putPowers(writer.bytes, of: epoch)
        }
    }

    /// What the seats of an epoch weigh, by index; nil where nobody knows it any more.
    public func powers(of epoch: Epoch) -> [UInt64]? {
        guard let bytes = blocks.powers(of: epoch) else { return nil }
        var reader = ByteReader(bytes.span.bytes)
        return try? reader.readList(limit: Int(UInt16.max))
    }

    // MARK: Network keys

    /// Keeps what the state says of the seats as their epoch begins: later it says what their
    /// validators have made of it since. To be called before anything is committed in the epoch.
    public func keepNetworkKeys(of instance: Instance, over state: some CommittedState) {
        guard state.height == instance.base.height else { return }
        let keys = Self.newestKeys(of: instance, over: state)
        var writer = ByteWriter(capacity: 33 * keys.count)
        for key in keys { writer.writeOptional(key) }
        blocks.putSeatKeys(writer.bytes, of: instance.epoch)
    }

    /// The network key that each seat had when the epoch began, by index: on every node the same,
    /// whenever it was started.
    public func networkKeys(of instance: Instance, over state: some StateReader) -> [PublicKey?] {
        keptKeys(of: instance) ?? Self.newestKeys(of: instance, over: state)
    }

    private func keptKeys(of instance: Instance) -> [PublicKey?]? {
        guard let bytes = blocks.seatKeys(of: instance.epoch) else { return nil }
        var reader = ByteReader(bytes.span.bytes)
        var keys: [PublicKey?] = []
        for _ in 0..<instance.validators.count {
            do throws(DecodeError) {
                keys.append(try reader.readOptional())
            } catch {
                // A row that is none is as good as no row: it comes from the disk.
                return nil
            }
        }
        return keys
    }

    /// The keys that validators have taken since the epoch began, with the ones that their seats
    /// had then: a seat is known by both, so that a validator may change its key at any time. A key
    /// that a seat had then stays that seat's.
    public func newKeys(
        in instance: Instance, over state: some StateReader
    ) -> [PublicKey: PublicKey] {
        let keys = networkKeys(of: instance, over: state)
        let newest = Self.newestKeys(of: instance, over: state)
        let taken = Set(keys.compactMap { $0 })
        var new: [PublicKey: PublicKey] = [:]
        for (key, newest) in zip(keys, newest) {
            guard let key, let newest, !taken.contains(newest) else { continue }
            new[newest] = key
        }
        return new
    }

    private static func newestKeys(
        of instance: Instance, over state: some StateReader
    ) -> [PublicKey?] {
        var keys = [PublicKey?](repeating: nil, count: instance.validators.count)
        for seat in Queries.seats(of: instance.epoch, over: state) {
            keys[Int(seat.index)] = seat.record.networkKey
        }
        return keys
    }

    /// What made the block final that an epoch builds on; nil for the genesis.
    private func boundary(before instance: Instance) -> FinalizedHead? {
        guard instance.epoch > .zero else { return nil }
        return blocks.finalizedHead(endOf: instance.epoch.lowered(by: 1), at: instance.base.height)
    }

    /// How many epochs back the logs of crashed starts are looked for.
    private static var endedMax: UInt64 { 64 }

    /// The last instances before an epoch, which are over for good once it has ended as well: the
    /// state that says so is durable. The newest comes first.
    func ended(before epoch: Epoch, over state: some StateReader) -> [Digest] {
        (1...Self.endedMax).prefix { $0 <= epoch.value }.compactMap { distance in
            Queries.epochRecord(epoch.lowered(by: distance), over: state)?.instance
        }
    }
}

extension EpochSource: Sendable where Disk: Sendable {}

extension Timing {
    /// The times that the parameters of a chain give.
    ///
    /// - Precondition: genesis and every decision were checked to leave consistent times.
    public init(_ parameters: Parameters) {
        let leaderTimeout = parameters.blockInterval + parameters.leaderTimeoutExtra
        self.init(
            blockInterval: parameters.blockInterval, idleInterval: parameters.idleInterval,
            leaderTimeout: leaderTimeout,
            advanceTimeout: leaderTimeout + parameters.advanceTimeoutExtra,
            retryInterval: parameters.retryInterval,
            // Slow blocks may be wanted: the bound of growth is never below the base.
            leaderTimeoutMax: max(30_000, leaderTimeout))
    }
}
