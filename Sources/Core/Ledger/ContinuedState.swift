import Chain
import Codec
import Cryptography
import StateTree

/// Why a genesis does not continue a state: what of the genesis differs from it.
public struct ContinuationProblem: Error, Hashable, Sendable {
    /// As in `GenesisProblem`.
    public let path: String
}

// A restarted chain (<doc:RecoverAChain#Restart-the-chain-from-a-snapshot>).
extension Ledger {
    /// The genesis that goes on from a final state without some validators. The seats are those of
    /// the next epoch, whose keys every node has by now.
    ///
    /// - Parameter header: of the block that the state is after.
    /// - Precondition: the state has its frame (`hasFrame`); nothing else of it is read.
    public static func genesis(
        after header: Header, without absent: [Address], at time: Timestamp,
        over reader: some StateReader
    ) -> Genesis {
        let facts = Queries.chainFacts(over: reader)
        let first = Queries.epoch(over: reader).advanced(by: 1)
        let elected = Queries.validatorSet(of: first, over: reader)?.validators ?? []
        let seats = elected.compactMap { seat -> Continuation.Seat? in
            guard let record = Queries.validator(key: seat.key, over: reader),
                !absent.contains(record.operatorAddress)
            else { return nil }
            return Continuation.Seat(
                moniker: record.moniker, endpoint: record.endpoint, validator: seat)
        }
        guard let asset = Queries.asset(.native, over: reader) else {
            corruptStorage("a state has its native asset")
        }
        var genesis = Genesis(
            chainID: facts.chainID, revision: Rules(over: reader).revision, time: time,
            prefix: facts.prefix, nativeAsset: asset, parameters: Queries.parameters(over: reader))
        genesis.continuation = Continuation(
            genesisHash: facts.genesisHash, height: header.height, blockHash: header.hash,
            stateRoot: header.stateRoot, firstEpoch: first, seats: seats, absent: absent.sorted())
        return genesis
    }

    /// What a genesis with a continuation does to the old chain's last state: an empty block that
    /// ends the epoch, with the absent in jail and the others in the seats of the next one.
    ///
    /// - Parameter header: of the block that the state is after.
    /// - Throws: unless the genesis is the one that follows from the state, its time and its
    ///   absent validators.
    public static func found(
        _ genesis: Genesis, after header: Header, over reader: some StateReader
    ) throws(ContinuationProblem) -> StateChanges {
        guard let continuation = genesis.continuation, continuation.follows(header),
            reader.root == header.stateRoot, let validators = try? genesis.validatorSet()
        else { throw ContinuationProblem(path: "continues") }
        guard hasFrame(reader, after: header), hasRoomForEpochs(reader) else {
            throw ContinuationProblem(path: "continues.stateRoot")
        }
        guard genesis.time > header.timestamp else { throw ContinuationProblem(path: "time") }
        let own = self.genesis(
            after: header, without: continuation.absent, at: genesis.time, over: reader)
        guard genesis == own else {
            let isSame = genesis.continuation == own.continuation
            throw ContinuationProblem(path: isSame ? "parameters" : "continues")
        }
        let context = BlockContext(
            height: genesis.height, epoch: Queries.epoch(over: reader), view: .zero,
            parentView: .zero, headerTime: genesis.time, parentTimestamp: header.timestamp,
            parentHash: header.hash, proposer: 0, gasLimit: genesis.parameters.blockGasLimit)
        var run = BlockRun(context, over: reader)
        run.change { state, block in
            state.write(.chainFacts, genesis.facts)
            Epochs.cutShort(at: block, next: validators, in: &state)
            for account in continuation.absent {
                guard let record: ValidatorRecord = state.read(.validator(account)),
                    record.jail == nil
                else { continue }
                Staking.jail(record, for: .downtime, until: block.now, in: &state)
            }
        }
        do {
            try run.begin()
            return try run.finish(.byStake, sets: []).changes
        } catch {
            throw ContinuationProblem(path: "continues.stateRoot")
        }
    }

    /// Whether a state has what no block can do without: its rules, its validators, and the epoch
    /// of the next block with those beside it. All other readers take that for granted, but a state
    /// that comes whole from outside has only signatures or a genesis to vouch for it.
    ///
    /// - Parameter header: of the block that the state is after.
    public static func hasFrame(_ reader: some StateReader, after header: Header) -> Bool {
        let state = State(over: reader)
        func value<Value: CanonicalCodable>(_ key: StateKey, _ type: Value.Type) -> Value? {
            state.bytes(at: key).flatMap { try? Value(decoding: $0) }
        }
        func isSound(_ key: StateKey, _ type: (some CanonicalCodable).Type) -> Bool {
            !state.contains(key) || value(key, type) != nil
        }
        guard value(.chainFacts, ChainFacts.self)?.genesisHash == header.genesisHash,
            value(.parameters, Parameters.self) != nil, value(.asset(.native), Asset.self) != nil,
            value(.supply(.native), Amount.self) != nil, isSound(.pauses, PauseTable.self),
            isSound(.upgrades(.version), ProtocolVersion.self),
            isSound(.revisions, RevisionHistory.self), isSound(.chainClock, ChainClock.self),
            let epoch = value(.currentEpoch, Epoch.self), epoch.value < 1 << 62,
            epoch == header.epoch || epoch == header.epoch.advanced(by: 1),
            isSound(.epoch(epoch.lowered(by: 1)), EpochRecord.self),
            isSound(.validatorSet(epoch.lowered(by: 1)), ValidatorSet.self),
            let record = value(.epoch(epoch), EpochRecord.self),
            let planned = value(.epoch(epoch.advanced(by: 1)), EpochRecord.self),
            header.height < record.last, record.last < planned.first,
            planned.first <= planned.last
        else { return false }
        let hasSeats = [epoch, epoch.advanced(by: 1)].allSatisfy { epoch in
            value(.validatorSet(epoch), ValidatorSet.self)?.validators
                .allSatisfy { isSound(.operatorOfKey($0.key), Address.self) } ?? false
        }
        return hasSeats
            && state.entries(in: .validators, limit: .max).allSatisfy {
                (try? ValidatorRecord(decoding: $0.value)) != nil
            }
    }

    /// Whether the heights of the epochs that the new chain plans are far from the largest number.
    private static func hasRoomForEpochs(_ reader: some StateReader) -> Bool {
        let next = Queries.epoch(over: reader).advanced(by: 1)
        return Queries.epochRecord(next, over: reader).map { $0.last.value < 1 << 62 } ?? false
    }
}
