import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// SEC-18: no transaction traps; one that fails leaves a receipt and pays its fee.
@Suite struct HostileTransactionsTests {
    @Test func `the generator draws every kind of action and decision`() {
        let chain = RandomHistory(.newest, kind: .development).chain
        let generator = Generator(chain: chain, dice: Dice(seed: 1))
        for kind in ActionType.ofAccounts {
            #expect(ActionType(generator.action(kind).action) == kind)
        }
        for kind in DecisionKind.allCases {
            #expect(DecisionKind(generator.decision(kind)) == kind)
        }
    }

    /// Voters may lose their vote if a new kind of ballot gets no reserved block space.
    @Test func `every ballot names its proposal`() {
        let chain = RandomHistory(.newest, kind: .development).chain
        let generator = Generator(chain: chain, dice: Dice(seed: 1))
        for kind in ActionType.ofAccounts {
            let isBallot =
                kind.definition.permission == .vote && ![.comment, .signPetition].contains(kind)
            #expect((generator.action(kind).action.ballotProposal != nil) == isBallot, "\(kind)")
        }
    }

    /// An action that always failed its first check would prove nothing, so each must also succeed.
    @Test(arguments: Revision.newestTwo)
    func `SEC-18 random histories keep the books balanced`(revision: Revision) throws {
        let generator = Generator(
            chain: RandomHistory(revision, kind: .development).chain, dice: Dice(seed: 1))
        // Some kinds need a newer protocol version only for some of their fields.
        var unsuccessful = Set(
            ActionType.ofAccounts.filter { kind in
                kind != .misplaced
                    && (0..<9).contains { _ in generator.action(kind).action.revision <= revision }
            })
        var unexecuted = Set(
            DecisionKind.allCases.filter { kind in
                kind != .misplaced
                    && (0..<9).contains { _ in generator.decision(kind).revision <= revision }
            })
        // Only accounts may store code.
        unexecuted.remove(.storeCode)
        if revision.removesUnsafeActions {
            unsuccessful.remove(.dissolveCommittee)
            unexecuted.subtract([.pauseContract, .resumeContract])
        }
        var neverFailed = unsuccessful
        for seed in 1...100 as ClosedRange<UInt64> {
            var history = RandomHistory(revision, kind: seed % 4 == 0 ? .main : .development)
            #expect(throws: Never.self, "seed \(seed)") {
                try history.run(RandomHistory.program(seed: seed, steps: 800))
            }
            unsuccessful.subtract(history.succeededActions)
            neverFailed.subtract(history.failedActions)
            unexecuted.subtract(history.executedDecisions)
            guard runsSlowTests else { return }
            // The older versions are frozen, so only a full run waits until they reach every kind.
            if !isFullScale, revision != .newest { return }
            if seed >= 8, unsuccessful.isEmpty, neverFailed.isEmpty, unexecuted.isEmpty { break }
        }
        #expect(unsuccessful == [])
        #expect(neverFailed == [])
        #expect(unexecuted == [])
    }

    @Test(.slow, arguments: Revision.allCases.filter { $0 != .newest })
    func `random histories keep the books balanced across an upgrade`(from old: Revision) throws {
        var prepared = try RandomHistory.prepared(old, kind: .main)
        try prepared.scheduleUpgrade()
        var missing = scaled(1, full: 8)
        for seed in 1...32 as ClosedRange<UInt64> where missing > 0 {
            var history = prepared
            #expect(throws: Never.self, "seed \(seed)") {
                try history.runCrowded(RandomHistory.program(seed: seed, steps: 32), focus: seed)
            }
            if history.chain.parameters.revision == .newest {
                missing -= 1
            } else {
                // A history that cancels the upgrade by vote does not count.
                #expect(history.executedDecisions.contains(.cancelUpgrade), "seed \(seed)")
            }
        }
        #expect(missing == 0)
    }

    @Test(arguments: Revision.newestTwo)
    func `SEC-18 bytes of any kind are no transaction or one that is judged`(
        revision: Revision
    ) throws {
        let chain = TestChain(TestChain.genesis(revision: revision))
        var random = SeededGenerator(seed: 18)
        let whole = chain.signed(chain.transfer()).encoded()
        var decodedCount = 0
        for round in 0..<8_000 {
            var bytes = whole
            if round % 4 == 0 {
                bytes = (0..<Int.random(in: 0...300, using: &random)).map { _ in
                    UInt8.random(in: 0...255, using: &random)
                }
            } else {
                for _ in 0..<Int.random(in: 1...3, using: &random) {
                    bytes[Int.random(in: 0..<bytes.count, using: &random)] =
                        UInt8.random(in: 0...255, using: &random)
                }
            }
            guard let signed = try? SignedTransaction(decoding: bytes) else { continue }
            decodedCount += 1
            let before = chain.state.root
            let execution = try? chain.execute([signed])
            #expect(execution == nil || execution?.receipts.count == 1)
            #expect(chain.state.root == before)
        }
        #expect(decodedCount > 1_000)
    }
}
