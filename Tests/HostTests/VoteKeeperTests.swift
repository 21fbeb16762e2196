import Chain
import Consensus
import Cryptography
import Replica
import Testing

@testable import Host
@testable import Simulator

@Suite struct VoteKeeperTests {
    private typealias Keeper = VoteKeeper<NodeDisk, NodeDisk>

    private let genesis: StoredGenesis

    init() throws {
        genesis = try StoredGenesis(validators: 1)
    }

    private func start(_ epoch: UInt64) -> EpochStart {
        EpochStart(
            instance: genesis.instance(of: epoch), ownIndex: 0, seats: [nil],
            timing: Timing(genesis.cast.genesis.parameters))
    }

    private func keeper(
        segmentBytesMax: Int = 1 << 20, hasSigner: Bool = false
    ) throws -> Keeper {
        let instance = genesis.instance(of: 0).id
        let logs = genesis.logs(segmentBytesMax: segmentBytesMax)
        let key = PublicKey([UInt8](repeating: 5, count: 32))
        _ = genesis.disk.replace("signed", by: [])
        let keys = OwnKeys(
            begin: { _ in }, seated: { _ in key }, all: { [key] },
            sign: { message, _ in ToySignature.sign(message, with: key) })
        var signer: VoteSigner<NodeDisk>?
        if hasSigner { signer = try VoteSigner(keys: keys, record: "signed", on: genesis.disk) }
        return VoteKeeper(
            logs: logs, signer: signer, instance: instance,
            log: try logs.open(instance),
            shelf: CertificateShelf(blocks: genesis.blocks, instance: instance))
    }

    /// What a keeper says of these jobs, each of its syncs in its place.
    private func run(_ jobs: [VoteJob], by keeper: inout Keeper) -> [String] {
        var outputs: [Keeper.Output] = []
        var steps: [String] = []
        func note() {
            steps += outputs.map(Self.text)
            outputs = []
        }
        keeper.take(jobs)
        while keeper.work(into: &outputs) {
            note()
            steps.append("sync")
            keeper.sync(into: &outputs)
            note()
        }
        note()
        return steps
    }

    private static func text(_ output: Keeper.Output) -> String {
        switch output {
        case .failed(let error): "failed: \(error)"
        case .replica(.durable(_, let sequence)): "durable \(sequence)"
        case .replica(.signed(let vote)): "signed \(vote.value.kind)"
        case .replica(.refused(_, let kind, _)): "refused \(kind)"
        case .replica(.epochBegan(let start)): "epoch \(start.instance.epoch)"
        case .sign(let vote): "remote \(vote.request)"
        case .replica: "something else"
        }
    }

    @Test func `appends that come together share a sync, and each vote has its own`() throws {
        var keeper = try keeper(hasSigner: true)
        let instance = keeper.instance
        let block = Candidate(parentView: .zero, blockHash: genesis.cast.genesisHash)
        func intent(_ statement: Statement) -> VoteIntent {
            VoteIntent(
                instance: instance, epoch: .zero, view: View(1), signer: 0, statement: statement)
        }
        let jobs: [VoteJob] = [
            .append([.entered(View(1))], instance: instance, sequence: 1),
            .append([.ownVote(View(1), .notarize(block))], instance: instance, sequence: 2),
            .sign(intent(.notarize(block))), .sign(intent(.notarize(block))),
            .sign(intent(.finalize(Candidate(parentView: .zero, blockHash: .zero)))),
        ]
        #expect(
            run(jobs, by: &keeper) == [
                "sync", "signed notarize", "signed notarize", "refused finalize", "sync",
                "durable 2",
            ])
    }

    /// 2.15: the logs of a third may be lost, and no view is left without its certificate. 2.14:
    /// what attributes a fork stays longer than the floor.
    @Test func `certificates outlive the log, and nullifications the floor`() throws {
        let block = Candidate(parentView: .zero, blockHash: genesis.cast.genesisHash)
        let records = [
            StoredGenesis.certificate(.nullify, view: 1),
            StoredGenesis.certificate(.notarize(block), view: 2),
            StoredGenesis.certificate(.finalize(block), view: 2),
            StoredGenesis.certificate(.notarize(block), view: 3),
            StoredGenesis.certificate(.nullify, view: 3),
        ].map { SafetyRecord.certificate($0) }
        var shelf = CertificateShelf(
            blocks: genesis.blocks, instance: genesis.instance(of: 0).id)
        shelf.append(records)
        #expect(Set(shelf.missing(in: [], above: .zero)) == Set(records))
        #expect(shelf.missing(in: [records[3]], above: View(2)) == [records[4]])
        shelf.prune(through: View(2))
        #expect(
            shelf.missing(in: [], above: .zero) == [records[0], records[3], records[4]])
        // The next epoch's shelf knows nothing of this one's.
        shelf.prune(through: View(.max))
        #expect(shelf.missing(in: [], above: .zero) == [records[0], records[4]])
        let next = shelf.begun(genesis.instance(of: 1).id, records: [])
        #expect(next.missing(in: [], above: .zero).isEmpty)
    }

    @Test func `a start restores the copy of a certificate that only the log has`() throws {
        let instance = genesis.instance(of: 0).id
        let logs = genesis.logs(segmentBytesMax: 1 << 20)
        let logged = [SafetyRecord.certificate(StoredGenesis.certificate(.nullify, view: 1))]
        let shelf = CertificateShelf(blocks: genesis.blocks, instance: instance, records: logged)
        #expect(shelf.missing(in: [], above: .zero).isEmpty)
        _ = Keeper(
            logs: logs, signer: nil, instance: instance, log: try logs.open(instance), shelf: shelf)
        #expect(shelf.missing(in: [], above: .zero) == logged)
    }

    @Test func `an opened epoch restores its copies, and prunes them at its end`() throws {
        let second = start(1)
        let block = Candidate(parentView: .zero, blockHash: genesis.cast.genesisHash)
        let logged = [
            SafetyRecord.certificate(StoredGenesis.certificate(.notarize(block), view: 1))
        ]
        var log = try genesis.logs().open(second.instance.id)
        Self.append(logged, to: &log)
        let shelf = CertificateShelf(blocks: genesis.blocks, instance: second.instance.id)
        var keeper = try keeper()
        _ = run([.open(second, ended: [])], by: &keeper)
        #expect(shelf.missing(in: [], above: .zero) == logged)
        _ = run([.open(start(2), ended: [])], by: &keeper)
        #expect(shelf.missing(in: [], above: .zero).isEmpty)
    }

    @Test func `what a floor makes unneeded leaves the shelf with the next certificate`() throws {
        var keeper = try keeper()
        let instance = keeper.instance
        let block = Candidate(parentView: .zero, blockHash: genesis.cast.genesisHash)
        let (first, second) = (1 as UInt64, 2 as UInt64)
        func notarization(_ view: UInt64) -> SafetyRecord {
            .certificate(StoredGenesis.certificate(.notarize(block), view: view))
        }
        func shelved(after record: SafetyRecord, _ sequence: UInt64) -> [SafetyRecord] {
            _ = run([.append([record], instance: instance, sequence: sequence)], by: &keeper)
            return CertificateShelf(blocks: genesis.blocks, instance: instance)
                .missing(in: [], above: .zero)
        }
        let floor = SafetyRecord.floor(StoredGenesis.certificate(.finalize(block), view: first))
        #expect(shelved(after: notarization(first), 1) == [notarization(first)])
        #expect(shelved(after: floor, 2) == [notarization(first)])
        #expect(shelved(after: notarization(second), 3) == [notarization(second)])
        // The floor of one epoch says nothing of the views of the next.
        _ = run([.open(start(1), ended: [])], by: &keeper)
        let next = keeper.instance
        _ = run([.append([notarization(first)], instance: next, sequence: 1)], by: &keeper)
        let shelf = CertificateShelf(blocks: genesis.blocks, instance: next)
        #expect(shelf.missing(in: [], above: .zero) == [notarization(first)])
    }

    private static func append(_ records: [SafetyRecord], to log: inout VoteLog<NodeDisk>) {
        for record in records {
            log.append([
                LogRecord(
                    type: record.type, sequence: log.nextSequence, payload: record.payload)
            ])
        }
        log.sync()
    }

    @Test func `an epoch whose log is there goes on from its records`() throws {
        let second = start(1)
        let records: [SafetyRecord] = [
            .entered(View(1)), .ownVote(View(1), .nullify), .entered(View(2)),
        ]
        var log = try genesis.logs().open(second.instance.id)
        Self.append(records, to: &log)
        var keeper = try keeper()
        var outputs: [Keeper.Output] = []
        // The next record has the number after those that are there; another one would trap.
        keeper.take([
            .open(second, ended: []),
            .append([.entered(View(3))], instance: second.instance.id, sequence: 4),
        ])
        let mustSync = keeper.work(into: &outputs)
        #expect(mustSync)
        guard case .replica(.epochBegan(let begun))? = outputs.first else {
            Issue.record("the epoch did not begin")
            return
        }
        #expect(begun.recovery.records == records)
        #expect(begun.recovery.lastSequence == 3)
        outputs = []
        keeper.sync(into: &outputs)
        #expect(outputs.map(Self.text) == ["durable 4"])
    }

    /// 2.15: nothing below a floor goes before the floor is durable.
    @Test func `a floor that does not reach the disk takes nothing with it`() throws {
        var keeper = try keeper(segmentBytesMax: 256)
        let instance = keeper.instance
        let views = (1...99 as ClosedRange<UInt64>).map { SafetyRecord.entered(View($0)) }
        _ = run([.append(views, instance: instance, sequence: 99)], by: &keeper)
        let floor = SafetyRecord.floor(
            StoredGenesis.certificate(
                .finalize(Candidate(parentView: .zero, blockHash: .zero)), view: 99))
        var outputs: [Keeper.Output] = []
        keeper.take([.append([floor], instance: instance, sequence: 100)])
        let mustSync = keeper.work(into: &outputs)
        #expect(mustSync)
        let folder = "log/\(instance.hex)"
        #expect(genesis.disk.names(in: folder).count > 10)
        keeper.sync(into: &outputs)
        let mustSyncAgain = keeper.work(into: &outputs)
        #expect(!mustSyncAgain)
        #expect(genesis.disk.names(in: folder).count <= 2)
    }

    @Test func `the log of an epoch stays until the epoch is known to be over`() throws {
        let ids = (0..<4 as Range<UInt64>).map { genesis.instance(of: $0).id }
        // A node that lost its database was in epochs 7 and 8.
        let later = (7...8 as ClosedRange<UInt64>).map { genesis.instance(of: $0).id }
        for id in later { _ = try genesis.logs().open(id) }
        var keeper = try keeper()
        _ = run([.open(start(1), ended: [])], by: &keeper)
        #expect(try Set(genesis.logs().instances()) == Set(ids[...1] + later))
        // It was killed before the log of epoch 0 was deleted, and so that goes later.
        _ = run(
            [.open(start(2), ended: [ids[0]]), .open(start(3), ended: [ids[1], ids[0]])],
            by: &keeper)
        #expect(try Set(genesis.logs().instances()) == Set(ids[2...] + later))
    }

    @Test func `a safety halt is kept in the log of an epoch that is left already`() throws {
        let ids = (0..<3 as Range<UInt64>).map { genesis.instance(of: $0).id }
        let block = Candidate(parentView: .zero, blockHash: ids[0])
        let halt = SafetyRecord.halted(
            StoredGenesis.certificate(.finalize(block), view: 9),
            StoredGenesis.certificate(.nullify, view: 9))
        var keeper = try keeper()
        _ = run(
            [
                .append([.entered(View(9))], instance: ids[0], sequence: 1),
                .open(start(1), ended: []),
                .append([.entered(View(9)), halt], instance: ids[0], sequence: 3),
                // With a halt nothing is deleted any more.
                .open(start(2), ended: [ids[0]]),
            ], by: &keeper)
        #expect(try Set(genesis.logs().instances()) == Set(ids))
        let records = try genesis.logs().records(of: ids[0]).map {
            try SafetyRecord(type: $0.type, payload: $0.payload)
        }
        #expect(records == [.entered(View(9)), halt])
        // The next start finds it, in whichever epoch it is.
        let chain = try OpenedChain(
            genesis.blocks, genesis.logs(), genesis: genesis.cast.genesis.summary)
        #expect(chain.halt != nil)
    }

    /// S31: on a paced chain the floor of each view is noted before the next view has a record.
    @Test func `2_15 a log does not grow while blocks become final`() throws {
        var keeper = try keeper(segmentBytesMax: 2_048)
        let instance = keeper.instance
        for number in 1...200 as ClosedRange<UInt64> {
            let floor = SafetyRecord.floor(
                StoredGenesis.certificate(
                    .finalize(Candidate(parentView: .zero, blockHash: .zero)), view: number))
            _ = run(
                [
                    .append(
                        [.ownVote(View(number), .nullify), floor], instance: instance,
                        sequence: 2 * number)
                ], by: &keeper)
        }
        #expect(genesis.disk.names(in: "log/\(instance.hex)").count <= 3)
        // What is left goes on with the same numbers, over a crash as well.
        genesis.disk.memory.crash()
        #expect(try genesis.logs().open(instance).nextSequence == 401)
    }
}
