import Chain
import Codec
import Consensus
import Cryptography
import Replica
import Testing

@testable import Host
@testable import Simulator

/// The node is compromised in these tests: it asks for whatever would get the validator slashed.
@Suite struct FencedSignerTests {
    private let genesis: StoredGenesis
    private let first = Digest(.handshake, [1])
    private let second = Digest(.handshake, [2])

    init() throws {
        genesis = try StoredGenesis(validators: 1)
        _ = genesis.disk.replace("votes", by: [])
        _ = try open(first)
    }

    /// Every request follows a power cut.
    private func restarted() throws -> FencedSigner<NodeDisk> {
        genesis.disk.memory.crash(VirtualDisk.Tear(keptOf256: 0, isLastSectorGarbage: true))
        return try FencedSigner(
            chain: genesis.cast.genesis.chainID, record: "votes", session: "session",
            on: genesis.disk, rowsMax: 2)
    }

    private func open(_ session: Digest) throws -> SigningHistory {
        var signer = try restarted()
        return try SigningHistory(decoding: signer.open(session).encoded())
    }

    private func block(_ number: UInt8) -> Candidate {
        Candidate(parentView: .zero, blockHash: Digest(.block, [number]))
    }

    private func vote(_ statement: Statement, view: UInt64 = 1, epoch: UInt64 = 0) throws
        -> RemoteVote
    {
        let instance = genesis.instance(of: epoch)
        let intent = VoteIntent(
            instance: instance.id, epoch: instance.epoch, view: View(view), signer: 0,
            statement: statement)
        return try #require(RemoteVote(intent, in: instance, floor: View(.max)))
    }

    private func send(_ vote: RemoteVote, in session: Digest? = nil) throws -> SignerReply {
        var signer = try restarted()
        let request = try VoteRequest(decoding: vote.request.encoded())
        return signer.sign(request, in: session ?? first) {
            ToySignature.sign($0, with: request.key)
        }
    }

    private func accepts(_ vote: RemoteVote, _ reply: SignerReply) -> Bool {
        if case .signed = vote.outcome(of: reply, signatures: ToySignature.check) {
            true
        } else {
            false
        }
    }

    @Test func `a retry gets the same signature and a conflicting vote gets none`() throws {
        let finalize = try vote(.finalize(block(1)))
        let reply = try send(finalize)
        #expect(accepts(finalize, reply))
        #expect(try send(finalize) == reply)
        for statement in [Statement.finalize(block(2)), .notarize(block(2)), .nullify] {
            #expect(try send(vote(statement)) == .refused)
            #expect(try !accepts(vote(statement), reply))
        }
    }

    @Test func `a new session fences the old one and inherits its votes`() throws {
        _ = try send(vote(.notarize(block(1))))
        let recovery = try open(second).complete(Recovery(), of: genesis.instance(of: 0))
        #expect(recovery.signedVotes.map(\.value.statement) == [.notarize(block(1))])
        #expect(try send(vote(.nullify)) == .fenced)
        #expect(try send(vote(.notarize(block(2))), in: second) == .refused)
        #expect(try accepts(vote(.nullify), send(vote(.nullify), in: second)))
    }

    @Test func `pruning the record reopens no view and no epoch`() throws {
        for view in 1...5 as ClosedRange<UInt64> {
            _ = try send(vote(.finalize(block(1)), view: view))
        }
        #expect(try open(first).rows.count <= 2)
        #expect(try send(vote(.finalize(block(2)), view: 1)) == .refused)
        _ = try send(vote(.nullify, epoch: 3))
        #expect(try open(first).rows.map(\.vote.epoch) == [Epoch(3)])
        #expect(try send(vote(.finalize(block(2)), view: 5)) == .refused)
    }

    @Test func `a recorded vote is unknown only where the record is complete`() throws {
        func seen(_ number: UInt8, view: UInt64) -> NodeReport.RecordedVote {
            .init(
                instance: genesis.instance(of: 0).id, epoch: .zero, view: View(view),
                candidate: block(number))
        }
        _ = try send(vote(.notarize(block(1))))
        var history = try open(first)
        #expect(
            [seen(1, view: 1), seen(2, view: 1), seen(1, view: 2)].map(history.lacks) == [
                false, true, true,
            ])
        history.resumed = ResumeMark(epoch: .zero, first: View(2), last: View(9))
        #expect([seen(1, view: 9), seen(1, view: 10)].map(history.lacks) == [false, true])
        #expect(!history.endsWithNullify())
        _ = try send(vote(.nullify, epoch: 1))
        history = try open(first)
        #expect(!history.lacks(seen(1, view: 1)), "its epoch has been pruned")
        #expect(history.endsWithNullify())
    }

    @Test func `a dropped chain's votes neither pass for current ones nor lose their protection`()
        throws
    {
        let dropped = try vote(.nullify, epoch: 1)
        _ = try send(dropped)
        let current = genesis.instance(of: 0).id
        var history = try open(first)
        #expect(!history.endsWithNullify(in: current) && !history.reaches(View(1), in: current))
        _ = try send(vote(.notarize(block(1))))
        history = try open(first)
        #expect(history.lastVote?.epoch == .zero && !history.endsWithNullify())
        #expect(history.reaches(View(1), in: current))

        // A node that switches between instances cannot make the signer forget either.
        let conflicting = try vote(.finalize(block(1)), epoch: 1)
        #expect(try send(conflicting) == .refused)
        var forged = dropped.request
        forged.base = Digest(.message, [1])
        var signer = try restarted()
        let signature = Signature([UInt8](repeating: 0, count: 64))
        #expect(signer.sign(forged, in: first) { _ in signature } == .signed(signature))
        #expect(try send(conflicting) == .refused)
        #expect(try send(vote(.notarize(block(2)))) == .refused)
    }
}
