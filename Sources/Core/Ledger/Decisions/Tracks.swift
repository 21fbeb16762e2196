import Chain
import Cryptography
import StateTree

/// The rules that a list of decisions falls under now.
public struct ProposalClass: Hashable, Sendable {
    public let group: TopicGroup
    /// That of the highest-ranked decision; it names the line and its places.
    public let track: Track
    /// Every component the strictest over all decisions.
    public let row: TrackRow
    /// The row of what is spent; nil if nothing is, or if each option has its own.
    public let spendTrack: Track?
    /// Whether the vote ends as soon as it passes: if all decisions have such rows.
    public let endsEarly: Bool
    public let requiredDeposit: Amount

    /// The least first deposit, a fifth.
    public var minimumDeposit: Amount { Amount(requiredDeposit.value.dividedUp(by: 5)) }
}

enum Tracks {
    /// Computes a proposal's class from its decisions, in whatever order (<doc:Governance#Tracks>).
    ///
    /// - Throws: `gov.action_not_allowed`, `gov.mixed_topics`, `gov.unknown_parameter`.
    static func classify(
        _ decisions: [Decision], parameters: Parameters, in state: State
    ) throws(Rejection) -> ProposalClass {
        try classify(decisions, options: [], parameters: parameters, in: state)
    }

    /// - Parameter roles: the tracks of an elected committee.
    /// - Parameter balance: what the treasury has of an asset.
    private static func classify(
        _ decisions: [Decision], parameters: Parameters, roles: (Address) -> [Track],
        treasury balance: (AssetID) -> Amount
    ) throws(Rejection) -> ProposalClass {
        var group: TopicGroup?
        var needs: [(track: Track, isAtOnce: Bool)] = []
        for decision in decisions {
            if case .setParameter(let change) = decision,
                let id = ParameterID(name: change.name), id.revision > parameters.revision
            {
                throw .governance(.unknownParameter(change.name))
            }
            let need = try decision.rules.need()
            guard group == nil || group == need.group else { throw .governance(.mixedTopics) }
            group = need.group
            if let track = need.track { needs.append((track, need.isAtOnce)) }
        }
        needs += decisions.compactMap(\.seatedCommittee).flatMap(roles).map { ($0, false) }
        // With fewer seats, less stake is enough to halt or control the chain.
        for case .setParameter(let change) in decisions
        where parameters.revision.protectsValidatorSeats {
            let seats = change.integer(of: .maxValidators) ?? .max
            if seats < parameters.maxValidators { needs.append((.constitution, false)) }
            if change.lowersCommitteeDelay(from: parameters) {
                needs.append((.constitution, false))
            }
            // Jailed validators keep their seats while the set would be below its minimum.
            let minimum = change.integer(of: .minValidators) ?? 0
            if parameters.revision.keepsModulesUsable, minimum > parameters.minValidators {
                needs.append((.constitution, false))
            }
        }
        let spendTrack = spendTrack(of: payments(of: decisions), treasury: balance)
        if let spendTrack { needs.append((spendTrack, false)) }
        let track = needs.map(\.track).max() ?? .text
        var row = row(of: needs, parameters)
        // Holders need time to demand a ratification.
        if decisions.election != nil, !parameters.revision.hasApprovalVotes {
            row.delay = max(row.delay, parameters.committeeDelay)
        }
        return ProposalClass(
            group: group ?? .general, track: track, row: row, spendTrack: spendTrack,
            endsEarly: !needs.isEmpty && needs.allSatisfy { $0.track == .fast },
            requiredDeposit: deposit(of: row, parameters))
    }

    static func classify(
        _ content: ProposalContent, _ terms: SeatingTerms?, parameters: Parameters, in state: State
    ) throws(Rejection) -> ProposalClass {
        try classify(
            content.decisions, options: content.options, terms, parameters: parameters, in: state)
    }

    static func classify(
        _ decisions: [Decision], options: [ProposalOption], _ terms: SeatingTerms? = nil,
        parameters: Parameters, in state: State
    ) throws(Rejection) -> ProposalClass {
        let restructuring: [Track] = terms?.isRestructuring == true ? [.constitution] : []
        return try classify(
            decisions, options: options, parameters: parameters,
            roles: { Appointments.tracks(of: $0, parameters.revision, in: state) + restructuring },
            treasury: { Treasury.balance(of: $0, in: state) })
    }

    /// Options are classified separately, so that alternative spends do not add up. The strictest
    /// value of every column then applies to all of them.
    static func classify(
        _ decisions: [Decision], options: [ProposalOption], parameters: Parameters,
        roles: (Address) -> [Track], treasury balance: (AssetID) -> Amount
    ) throws(Rejection) -> ProposalClass {
        guard !options.isEmpty else {
            return try classify(decisions, parameters: parameters, roles: roles, treasury: balance)
        }
        let group = try classify(decisions, parameters: parameters, roles: roles, treasury: balance)
            .group
        let kinds = try options.split(decisions).map { own throws(Rejection) in
            try classify(own, parameters: parameters, roles: roles, treasury: balance)
        }
        let row = kinds.reduce(kinds[0].row) { $0.strictest($1.row) }
        return ProposalClass(
            group: group, track: kinds.map(\.track).max() ?? .text, row: row, spendTrack: nil,
            endsEarly: false, requiredDeposit: deposit(of: row, parameters))
    }

    /// For each alternative, the track of its spending; nil if it spends nothing.
    static func spendTracks(of content: ProposalContent, in state: State) -> [Track?] {
        content.alternatives.map {
            spendTrack(of: payments(of: $0.decisions)) { Treasury.balance(of: $0, in: state) }
        }
    }

    /// What a proposal on a row needs to be put to the vote.
    static func deposit(of row: TrackRow, _ parameters: Parameters) -> Amount {
        // The bounds of both factors keep the product far below 2^64.
        let deposit = multiplyDividingDown(parameters.depositBase.value, row.deposit, by: 1)
        return Amount(deposit ?? .max)
    }

    /// The strictest of all rows; taken by descending rank, so that ratios of one value but
    /// different digits do not depend on the order of the decisions.
    private static func row(of needs: [(track: Track, isAtOnce: Bool)], _ parameters: Parameters)
        -> TrackRow
    {
        var result: TrackRow?
        let sorted = needs.sorted {
            ($0.track, $0.isAtOnce ? 1 : 0) > ($1.track, $1.isAtOnce ? 1 : 0)
        }
        for need in sorted {
            var row = parameters.row(need.track)
            if need.isAtOnce { row.delay = 0 }
            result = result?.strictest(row) ?? row
        }
        return result ?? parameters.row(.text)
    }

    /// What the row of spends is taken from: spends, streams in full, and new tokens.
    static func payments(of decisions: [Decision]) -> [TreasuryPayment] {
        outflows(of: decisions) + decisions.flatMap(\.rules.minted)
    }

    /// What leaves the treasury if the decisions are executed.
    static func outflows(of decisions: [Decision]) -> [TreasuryPayment] {
        decisions.flatMap(\.rules.outflows)
    }

    /// The row of spends: the largest ratio, over the assets, of what is spent to what the treasury
    /// has. Sixteen small spends are one large one.
    static func spendTrack(
        of payments: [TreasuryPayment], treasury balance: (AssetID) -> Amount
    ) -> Track? {
        guard !payments.isEmpty else { return nil }
        var track = Track.spendSmall
        for (asset, sum) in sums(of: payments) {
            let balance = UInt128(balance(asset).value)
            if balance == 0 {
                track = .constitution
            } else if sum * 1_000 <= balance {
                continue
            } else if sum * 100 <= balance {
                track = max(track, .spendMedium)
            } else if sum * 10 <= balance {
                track = max(track, .spendLarge)
            } else {
                track = .constitution
            }
        }
        return track
    }

    /// What payments sum to, by asset in ascending order.
    static func sums(of payments: [TreasuryPayment]) -> [(asset: AssetID, sum: UInt128)] {
        var sums: [(asset: AssetID, sum: UInt128)] = []
        for payment in payments.sorted(by: { $0.asset < $1.asset }) {
            if sums.last?.asset == payment.asset {
                sums[sums.count - 1].sum += UInt128(payment.amount.value)
            } else {
                sums.append((payment.asset, UInt128(payment.amount.value)))
            }
        }
        return sums
    }
}
