import Chain
import Consensus
import Cryptography

/// Single situations that random scenarios seldom isolate, because another rule would repair them a
/// moment later.
enum TwinScripts {
    private static func behind(_ run: TwinRun, _ view: UInt64) -> [Int] {
        run.endpoints.filter { $0.engine.currentView < View(view) }.map(\.index)
    }

    /// R11: a validator that votes in a view that the others have left is told at once what ended
    /// it.
    static func straggler(_ revision: Revision) -> [Violation] {
        var run = TwinRun(.ofFour(twinned: [], revision: revision))
        run.runPhase([0, 0, 0, 1])
        run.groups = [0, 0, 0, 0]
        run.fire(.retry, of: run.endpoints[3])
        run.deliver()
        guard behind(run, 2).isEmpty else {
            return [Violation("R11", "nobody told endpoint 3 that view 1 is over")]
        }
        return run.checker.violations
    }

    /// 2.10: the votes of a view reach one validator only; its certificate must reach all.
    static func selectiveVotes(_ revision: Revision) -> [Violation] {
        var run = TwinRun(.ofFour(twinned: [], revision: revision))
        run.isLost = { packet, recipient in
            if case .vote = packet { return recipient != 0 }
            return false
        }
        run.phase = 1
        run.settle()
        let behind = behind(run, 2)
        guard behind.isEmpty else {
            return [Violation("2.10", "\(behind) never saw the certificate of view 1")]
        }
        return run.checker.violations
    }

    /// R5 (P2): one validator sees the notarization, two have given the view up, one is silent.
    static func lateNotarization(_ revision: Revision) -> [Violation] {
        var run = TwinRun(.ofFour(twinned: [], revision: revision))
        // Votes for the block reach the leader alone, and its certificate nobody.
        run.isLost = { packet, recipient in
            switch packet {
            case .vote(let vote): vote.value.kind == .notarize && recipient != 0
            case .certificate: true
            default: false
            }
        }
        run.phase = 1
        run.settle()
        run.groups = [0, 1, 1, 2]
        for endpoint in run.endpoints[1...2] { run.fire(.advance, of: endpoint) }
        run.settle()
        run.isLost = { _, _ in false }
        run.groups = [0, 0, 0, 1]
        for endpoint in run.endpoints[0...2] { run.fire(.retry, of: endpoint) }
        run.settle()
        let behind = behind(run, 2).filter { $0 != 3 }
        guard behind.isEmpty else {
            return [Violation("R5", "\(behind) do not certify what they had given up")]
        }
        return run.checker.violations
    }

    /// S29: a fork stops everybody who sees it, with both certificates in the log, and the evidence
    /// names signers of a third of the power.
    static func fork(_ revision: Revision) -> [Violation] {
        let outcome = TwinCampaign.fork(revision: revision)
        var violations: [Violation] = []
        if !outcome.violations.contains(where: { $0.rule == "X1" }) {
            violations.append(Violation("S29", "the checker saw no fork"))
        }
        if outcome.halts.isEmpty || !outcome.halts.allSatisfy(\.isLogged) {
            violations.append(Violation("S29", "a fork and no halt with both certificates"))
        }
        for halt in outcome.halts where culprits(of: halt.first, halt.second) != [0, 1] {
            violations.append(Violation("S29", "the certificates do not name the culprits"))
        }
        return violations
    }

    /// Who signed both of two certificates of one view that cannot both be honest.
    static func culprits(of first: Certificate, _ second: Certificate) -> [UInt16] {
        guard first.view == second.view else { return [] }
        return first.bitmap.signers.filter { second.bitmap.contains($0) }
    }

    /// 2.14: two proposals of one leader that reach everybody are evidence for everybody.
    static func equivocation(_ revision: Revision) -> [Violation] {
        let outcome = TwinCampaign.run(
            .ofFour(twinned: [0], partitions: [[0, 0, 0, 0, 0]], revision: revision))
        guard outcome.culprits == [0] else {
            return [Violation("2.14", "nobody holds evidence against the leader")]
        }
        return outcome.violations
    }

    /// R6: one validator has voted for the other of two blocks, and then sees the notarization. It
    /// goes on with the others, and does not make final what it had not voted for.
    static func dividedLeader(_ revision: Revision) -> [Violation] {
        var run = TwinRun(.ofFour(twinned: [0], revision: revision))
        // What is final already is voted on no more.
        run.isLost = { packet, _ in
            if case .vote(let vote) = packet { return vote.value.kind == .finalize }
            return false
        }
        run.phase = 1
        run.groups = [0, 0, 0, 1, 1]
        run.settle()
        run.groups = [0, 0, 0, 0, 1]
        // Who repeats what it said shows the certificate that brought it into its view.
        for endpoint in run.endpoints[1...2] {
            run.fire(.advance, of: endpoint)
            run.fire(.retry, of: endpoint)
        }
        run.settle()
        guard run.endpoints[3].engine.currentView > View(1) else {
            return [Violation("R6", "endpoint 3 never saw the certificate of view 1")]
        }
        return run.checker.violations
    }

    /// B20 with a shared table: the signer's second guard lets no key speak on two sides.
    static func sharedGuard(seed: UInt64, revision: Revision? = nil) -> [Violation] {
        var scenario = TwinCampaign.sample(seed, revision: revision)
        scenario.sharesGuard = true
        return TwinCampaign.run(scenario).violations
    }
}
