extension ApprovalTally {
    /// Whether a ballot names at least one option, each once and in ascending order.
    public func accepts(_ approved: [UInt8]) -> Bool {
        approved.last.map { $0 < options.count } == true
            && zip(approved, approved.dropFirst()).allSatisfy { $0 < $1 }
    }

    /// - Precondition: it `accepts` the options, and all ballots together have at most the total
    ///   power.
    public mutating func add(_ power: UInt64, to approved: [UInt8]) {
        for index in approved { options[Int(index)].votes += power }
    }

    /// - Precondition: the same power was added to the same options before.
    public mutating func subtract(_ power: UInt64, from approved: [UInt8]) {
        for index in approved { options[Int(index)].votes -= power }
    }

    /// The same count before its first ballot.
    public var emptied: ApprovalTally {
        ApprovalTally(
            options: options.map { Option(cost: $0.cost) }, capacity: capacity,
            winnersMin: winnersMin)
    }

    /// Most votes first. A tie goes to the option that is listed first.
    public func ranked(_ indexes: [Int]) -> [Int] {
        indexes.sorted { (options[$1].votes, $0) < (options[$0].votes, $1) }
    }

    /// In order of approval, every option that still fits the capacity.
    public func leaders(among qualified: [Int]) -> [Int] {
        var left = capacity
        return ranked(qualified).filter { index in
            guard options[index].cost <= left else { return false }
            left -= options[index].cost
            return true
        }
    }
}

extension [Decision] {
    /// The empty count of an approval vote on these decisions; nil if they have no options.
    public func approvalTally(candidates: Int) -> ApprovalTally? {
        func equal(_ count: Int) -> [ApprovalTally.Option] { (0..<count).map { _ in .init() } }
        if let plan = election {
            return ApprovalTally(
                options: equal(candidates), capacity: UInt64(plan.seats), winnersMin: plan.threshold
            )
        }
        if let poll = approvalPoll {
            return ApprovalTally(options: equal(poll.options.count), capacity: UInt64(poll.winners))
        }
        return fundingRound.map { round in
            ApprovalTally(
                options: round.bids.map { .init(cost: $0.amount.value) },
                capacity: round.budget.value)
        }
    }

    public var approvalPoll: ApprovalPoll? {
        guard case .community(.approvalPoll(let poll)) = first else { return nil }
        return poll
    }

    public var fundingRound: FundingRound? {
        guard case .community(.fundingRound(let round)) = first else { return nil }
        return round
    }

    /// Nil unless this is an approval poll or a funding round.
    public var approvalLabels: [String]? {
        approvalPoll?.options.map(\.label) ?? fundingRound?.bids.map(\.label)
    }
}
