/// What can stand still in a node while its peers, and the rest of the node, go on. Work that is
/// only slow keeps its usual order; a stall lets the results of one thread overtake another's.
enum StalledPart: CaseIterable, Sendable {
    case process
    case votes
    case blocks
    case ledger
    case verifier
}

extension World {
    /// The next stall may begin before the last one ends.
    func scheduleStall(of node: SimulatedNode) {
        guard let most = faults.stalls[node.member] else { return }
        schedule(.stall, to: node, afterMilliseconds: chances.stalls.within(1...most))
    }

    func stall(_ node: SimulatedNode) {
        guard let most = faults.stalls[node.member] else { return }
        let unit = WorldPlan.nanosecondsPerMillisecond
        let part = chances.stalls.pick(StalledPart.allCases)
        let end = min(now + chances.stalls.within(1...most * unit), plan.milliseconds * unit)
        node.stallEnds[part] = max(node.stallEnds[part] ?? 0, end)
        trace.note("\(now / unit) \(node.endpoint) stalls its \(part) until \(end / unit)")
        scheduleStall(of: node)
    }

    /// Until when something that is due for a process has to wait; nil if it happens now.
    func stallEnd(for occurrence: Occurrence, at node: SimulatedNode) -> UInt64? {
        guard !faults.stalls.isEmpty else { return nil }
        let end = max(node.stallEnds[.process] ?? 0, node.stallEnds[occurrence.part] ?? 0)
        return end > now ? end : nil
    }
}

extension Occurrence {
    fileprivate var part: StalledPart {
        switch self {
        case .votesDone: .votes
        case .blocksDone: .blocks
        case .executorDone: .ledger
        case .verification, .admission, .recheck: .verifier
        case .timer, .input, .chore, .frame, .dial, .disconnected, .silence, .newKeys, .crash,
            .randomCrash, .stall, .restart, .clockStep, .newNetworkKey, .repartition, .partition,
            .reconnection, .client, .burst, .privateTransaction, .hail, .hailOverdue, .sample,
            .tick, .signerRequest, .signerReply:
            .process
        }
    }
}
