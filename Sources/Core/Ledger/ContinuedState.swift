import Chain
import Codec
import Cryptography
import StateTree

/// Why a genesis does not continue a state: what of the genesis differs from it.
public struct ContinuationProblem: Error, Hashable, Sendable {
    /// As in `GenesisProblem`.
    public let path: String
    /// Why the state does not allow the amendment at this path.
    public var rejection: Rejection?
}

// A restarted chain (<doc:StateAndEncoding#Restarts>).
extension Ledger {
    /// The genesis that continues a final state. The seats are those of the next epoch, whose keys
    /// every node has by now.
    ///
    /// - Parameters:
    ///   - header: of the block that the state is after.
    ///   - terms: the amendments and ancestors; the lost seats are derived. Nil for format 1.
    ///     The result has format 3 only if they ask for it and counted stake has moved.
    /// - Precondition: the state has its frame (`hasFrame`). Only format 3 reads more of it.
    public static func genesis(
        after header: Header, without absent: [Address], terms: Continuation.Terms? = nil,
        at time: Timestamp, over reader: some StateReader
    ) -> Genesis {
        let facts = Queries.chainFacts(over: reader)
        let first = Queries.epoch(over: reader).advanced(by: 1)
        let amendments = (terms?.amendments ?? []).sorted { $0.precedes($1) }
        let deactivates =
            terms?.deactivatesMovedStake == true && MovedStake.canDeactivate(Rules(over: reader))
        let state = State(over: reader)
        let moved = deactivates ? MovedStake(from: absent + (terms?.retired ?? []), in: state) : nil
        let gains = moved?.gains(over: reader) ?? [:]
        var deactivated: UInt64 = 0
        var (seats, lost) = ([Continuation.Seat](), [Continuation.Seat]())
        for seat in Queries.validatorSet(of: first, over: reader)?.validators ?? [] {
            guard var record = Queries.validator(key: seat.key, over: reader) else { continue }
            let account = record.operatorAddress
            var key = seat.key
            for case .replaceKey(let signed) in amendments
            where signed.transaction.sender == account {
                guard let new = signed.transaction.replacement else { continue }
                (key, record.profile) = (new.key.key, new.profile ?? record.profile)
            }
            let isLost = absent.contains(account) || amendments.contains(.retire(account))
            let power = seat.power - (isLost ? 0 : min(gains[account] ?? 0, seat.power - 1))
            deactivated += seat.power - power
            let entry = Continuation.Seat(
                moniker: record.moniker, endpoint: record.endpoint,
                validator: Validator(key: key, power: power))
            if isLost { lost.append(entry) } else { seats.append(entry) }
        }
        guard let asset = Queries.asset(.native, over: reader) else {
            corruptStorage("a state has its native asset")
        }
        var genesis = Genesis(
            chainID: facts.chainID, revision: Rules(over: reader).revision, time: time,
            prefix: facts.prefix, nativeAsset: asset, parameters: Queries.parameters(over: reader))
        genesis.selfBondMultiple = Staking.selfBondMultiple(in: state)
        genesis.continuation = Continuation(
            genesisHash: facts.genesisHash, height: header.height, blockHash: header.hash,
            stateRoot: header.stateRoot, firstEpoch: first, seats: seats, absent: absent.sorted())
        genesis.continuation?.terms = terms.map {
            Continuation.Terms(lostSeats: lost, amendments: amendments, ancestors: $0.ancestors)
        }
        // Release 0.5 and its clients can follow only format 2.
        genesis.continuation?.terms?.deactivatesMovedStake =
            deactivated > 0 || moved?.isCounted(in: state) == true
        genesis.continuation?.terms?.deactivatedPower = deactivated
        return genesis
    }

    /// What a genesis with a continuation does to the old chain's last state: its amendments, and
    /// an empty block that ends the epoch and seats the remaining validators for the next one.
    ///
    /// - Parameter header: of the block that the state is after.
    /// - Throws: unless the genesis is the one that follows from the state, its time, its absent
    ///   validators and its amendments.
    public static func found(
        _ genesis: Genesis, after header: Header, over reader: some StateReader
    ) throws(ContinuationProblem) -> BlockExecution {
        guard let continuation = genesis.continuation, continuation.follows(header),
            reader.root == header.stateRoot, let validators = try? genesis.validatorSet()
        else { throw ContinuationProblem(path: "continues") }
        // This also verifies the signatures of key replacements.
        if let problem = genesis.check().first { throw ContinuationProblem(path: problem.path) }
        guard hasFrame(reader, after: header), hasRoomForEpochs(reader) else {
            throw ContinuationProblem(path: "continues.stateRoot")
        }
        guard genesis.time > header.timestamp else { throw ContinuationProblem(path: "time") }
        let own = self.genesis(
            after: header, without: continuation.absent, terms: continuation.terms,
            at: genesis.time, over: reader)
        guard genesis == own else {
            let isSame = genesis.continuation == own.continuation
            throw ContinuationProblem(path: isSame ? "parameters" : "continues")
        }
        let context = BlockContext(
            height: genesis.height, epoch: Queries.epoch(over: reader), view: .zero,
            parentView: .zero, headerTime: genesis.time, parentTimestamp: header.timestamp,
            parentHash: header.hash, proposer: 0, gasLimit: genesis.parameters.blockGasLimit)
        var run = BlockRun(context, over: reader)
        try run.change { state, block, rules throws(ContinuationProblem) in
            state.write(.chainFacts, genesis.facts)
            Epochs.cutShort(at: block, next: validators, in: &state)
            if block.revision.voidsMotionsAtRestart { Committees.voidAllMotions(in: &state) }
            guard let terms = continuation.terms else {
                return jail(continuation.absent, at: block, in: &state)
            }
            try Amendments.apply(
                terms, excluding: continuation.absent, at: block, rules: rules, in: &state)
        }
        do {
            try run.begin()
            return try run.finish(.byStake, sets: [])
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
