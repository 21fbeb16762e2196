/// An approval count written from the specification. It shares no code with the ledger.
struct Recount {
    enum Answer: Equatable {
        case approve(Set<Int>)
        case no, abstain, veto
    }

    /// The fractions of a track.
    struct Thresholds {
        var quorum = (0, 1)
        var approve = (1, 2)
        var minYes = (0, 1)
    }

    var ballots: [(power: UInt64, answer: Answer)]
    let total: UInt64
    let thresholds: Thresholds

    func votes(for option: Int) -> UInt64 {
        power { if case .approve(let set) = $0 { set.contains(option) } else { false } }
    }

    /// Whether a yes/no proposal with this option's votes would pass.
    func passes(_ option: Int) -> Bool {
        let (yes, all) = (Int128(votes(for: option)), Int128(total))
        let (cast, counted) = (Int128(power { _ in true }), Int128(power { $0 != .abstain }))
        let (quorum, approve, minYes) = (thresholds.quorum, thresholds.approve, thresholds.minYes)
        return cast * Int128(quorum.1) >= all * Int128(quorum.0)
            && yes * Int128(approve.1) > counted * Int128(approve.0)
            && yes * Int128(minYes.1) >= all * Int128(minYes.0)
            && 3 * Int128(power { $0 == .veto }) <= counted
    }

    /// In the order in which they are chosen.
    func winners(costs: [UInt64], capacity: UInt64, least: Int) -> [Int] {
        var (open, chosen, left) = (costs.indices.filter(passes), [Int](), capacity)
        while let most = open.map(votes).max(),
            let place = open.firstIndex(where: { votes(for: $0) == most })
        {
            let option = open.remove(at: place)
            guard costs[option] <= left else { continue }
            left -= costs[option]
            chosen.append(option)
        }
        return chosen.count < least ? [] : chosen
    }

    private func power(_ counts: (Answer) -> Bool) -> UInt64 {
        ballots.filter { counts($0.answer) }.reduce(0) { $0 + $1.power }
    }
}
