import Chain
import Consensus
import TestScale
import Testing

@testable import Simulator

/// An honest validator loses its signing record after random partitions, and resumes as
/// `validator resume` lets it (<doc:VoteDurability#Resuming-from-a-backup>).
@Suite struct TwinResumptionTests {
    private static let seeds = 0..<UInt64(scaled(150, all: 150, full: 5_000))

    @Test func `on a moving chain, the key contradicts nothing, whatever the twins do`() {
        let outcomes = Self.seeds.compactMap { Trial(seed: $0, hasTwins: true).whileMoving() }
        #expect(outcomes.count > Self.seeds.count / 2)
        #expect(outcomes.flatMap(\.violations).map(\.description) == [])
    }

    @Test func `in a stall among honest validators, nobody gets evidence`() {
        let outcomes = Self.seeds.compactMap { Trial(seed: $0, hasTwins: false).inStall() }
        #expect(outcomes.count > Self.seeds.count / 4)
        #expect(outcomes.flatMap(\.culprits).isEmpty)
    }

    /// The documented limit. If this search fails, the limit may have gone.
    @Test func `in a stall, a Byzantine validator can get evidence against the key`() {
        #expect(
            (0..<2_000).contains { seed in
                Trial(seed: seed, hasTwins: true).inStall()?.culprits.contains(Trial.lost) == true
            })
    }
}

/// Validator 0 may be twinned, and validator 1 loses its record.
private final class Trial {
    static let lost: UInt16 = 1

    private var run: TwinRun
    private var random: SeededRandom
    private let hasTwins: Bool

    private var victim: TwinEndpoint { run.endpoints[Int(Self.lost)] }
    private var honestOthers: [TwinEndpoint] {
        run.endpoints.filter { $0.signer != Self.lost && (!hasTwins || $0.signer != 0) }
    }

    init(seed: UInt64, hasTwins: Bool) {
        (random, self.hasTwins) = (SeededRandom(seed: seed), hasTwins)
        let orders: [[UInt16]] = [[0, 1, 2, 3], [2, 0, 1, 3], [1, 2, 0, 3]]
        run = TwinRun(
            .ofFour(
                leaders: orders[random.below(3)], twinned: hasTwins ? [0] : [], revision: .newest))
        partition(times: random.within(1...3))
        victim.loseRecord()
    }

    /// Nil if no block comes without the key.
    func whileMoving() -> TwinOutcome? {
        let known = Set(run.endpoints.flatMap(\.blocks.keys))
        let asked = honestOthers[0]
        for _ in 0..<6 {
            run.runPhase(run.endpoints.map { _ in 0 })
            guard let head = asked.floor?.header, !known.contains(head.hash) else { continue }
            return resume(from: asked.engine.currentView.advanced(by: 1))
        }
        return nil
    }

    /// Nil unless the honest validators are stuck in one view. The twins only claim to be there.
    func inStall() -> TwinOutcome? {
        run.groups = run.endpoints.map { hasTwins && $0.signer == 0 ? UInt8(1 + $0.index) : 0 }
        exchangeVotes()
        let views = Set(honestOthers.map(\.engine.currentView))
        guard views.count == 1, let view = views.first else { return nil }
        return resume(from: view)
    }

    private func resume(from view: View) -> TwinOutcome {
        // The command's margin of eight views would outlast the healing.
        let last = view.advanced(by: 1)
        run.resume(victim, from: Resumption(epoch: .zero, first: view, last: last))
        if hasTwins { hearOneTwin() }
        exchangeVotes()
        run.groups = run.endpoints.map { _ in 0 }
        run.fire(.watch, of: victim)
        run.settle()
        partition(times: 2)
        return run.heal()
    }

    /// A Byzantine validator chooses what the listening key hears, and keeps the view open.
    private func hearOneTwin() {
        let (groups, twin) = (run.groups, run.endpoints[random.below(2) * 4])
        let victim = victim
        run.groups = run.endpoints.map { $0 === twin || $0 === victim ? 0 : UInt8(1 + $0.index) }
        run.isLost = { packet, _ in
            if case .vote(let vote) = packet { vote.value.kind == .nullify } else { false }
        }
        run.fire(.retry, of: twin)
        run.settle()
        run.groups = groups
        run.isLost = { _, _ in false }
    }

    private func exchangeVotes() {
        for _ in 0..<2 {
            for endpoint in honestOthers {
                endpoint.clock = endpoint.clock.advanced(byMilliseconds: 3_000)
                run.fire(.retry, of: endpoint)
            }
            run.settle()
        }
    }

    private func partition(times: Int) {
        for _ in 0..<times {
            let groups = run.endpoints.map { _ in UInt8(random.below(3)) }
            run.runPhase(groups)
        }
    }
}
