import API
import Chain
import Cryptography
import Ledger

/// What a proposal or a motion would do, reduced to the parts in which two of them can compete.
struct Commitment {
    enum Source: Hashable {
        case balance(AssetID)
        case stream(StreamID)
    }

    /// Shorter than a week, so that a weekly payroll does not look like a repetition.
    private static let repeatPeriod = 5 * Milliseconds.day
    /// Anyone can submit proposals, and must not bury a review in warnings.
    private static let namedMax = 3

    /// `proposal 7` or `motion 12`.
    let name: String
    /// Nil for a generated title, which says nothing about the occasion.
    let title: String?
    let payments: [TreasuryPayment]
    /// The committees whose members it replaces.
    let committees: [Address]
    /// Empty if it is too uncertain to count against the funds.
    let draws: [(source: Source, amount: Amount)]
    let executedAt: Timestamp?
    /// Says which of two decisions on a committee's members stands.
    private let precedence: String

    init(_ proposal: Proposal, _ content: ProposalContent) {
        (name, title) = ("proposal \(proposal.id)", content.title)
        let outflows = GovernanceQueries.outflows(of: content.decisions)
        let bids = content.decisions.fundingRound?.decisions.enumerated().filter { index, _ in
            proposal.winners.isEmpty || proposal.winners.contains(UInt8(index))
        }
        payments = bids.map { GovernanceQueries.outflows(of: $0.map(\.element)) } ?? outflows
        committees = content.decisions.compactMap(\.seatedCommittee)
        // Only one option of a ranked proposal executes.
        let drawn = proposal.winners.isEmpty ? outflows : payments
        draws = content.options.isEmpty ? drawn.map { (.balance($0.asset), $0.amount) } : []
        executedAt = proposal.status == .executed ? proposal.steps.last?.timestamp : nil
        precedence = "Only one result can stand, and the other vote may expire."
    }

    init(_ id: MotionID?, _ content: MotionContent, executedAt: Timestamp? = nil) {
        (name, payments) = ("motion \(id ?? MotionID(0))", content.payments)
        precedence = "The first motion to execute stands, and voids the others."
        let isGenerated = content.title == MotionContent.defaultTitle(for: content.actions)
        title = isGenerated ? nil : content.title
        committees = content.actions.compactMap {
            if case .committee(.setMembers) = $0 { content.committee } else { nil }
        }
        draws = content.outflows.filter { $0.kind != .mint }.map {
            ($0.stream.map(Source.stream) ?? .balance($0.funds.asset), $0.funds.amount)
        }
        self.executedAt = executedAt
    }

    var canCompete: Bool { !payments.isEmpty || !committees.isEmpty }

    /// - Parameter others: the open and executed ones with the same funds, most relevant first.
    func warnings(among others: [Commitment], at now: Timestamp, available: (Source) -> Amount)
        -> [String]
    {
        let open = others.filter { $0.executedAt == nil }
        let rivals = open.filter { $0.committees.contains(where: committees.contains) }
        let similar = others.filter(hasMostPayments)
        let paid = similar.filter { other in
            guard let time = other.executedAt else { return false }
            return now < time.advanced(by: Self.repeatPeriod)
                || title != nil && title?.lowercased() == other.title?.lowercased()
        }
        let warnings = [
            Self.list(rivals).map {
                "The same committee's members are also being decided in \($0). \(precedence)"
            },
            Self.list(paid).map {
                "The same or similar payments were already made by \($0). "
                    + "Check that they are due again."
            },
            Self.list(similar.filter { $0.executedAt == nil }).map {
                "The same or similar payments are also in the open \($0). "
                    + "Executing both pays twice."
            },
            Self.list(competitors(among: open, available)).map {
                "Together with the open \($0), this spends more than is available."
            },
        ]
        return warnings.compactMap(\.self)
    }

    private func hasMostPayments(_ other: Commitment) -> Bool {
        let theirs = Set(other.payments)
        return 2 * payments.count(where: theirs.contains) > payments.count
    }

    /// Empty if this alone exceeds the funds, which its dry run reports.
    private func competitors(among open: [Commitment], _ available: (Source) -> Amount)
        -> [Commitment]
    {
        let short = Set(draws.map(\.source)).filter { source in
            let (own, funds) = (drawn(from: source), UInt128(available(source).value))
            return own <= funds && open.reduce(own) { $0 + $1.drawn(from: source) } > funds
        }
        return open.filter { $0.draws.contains { short.contains($0.source) } }
    }

    private func drawn(from source: Source) -> UInt128 {
        draws.filter { $0.source == source }.reduce(0) { $0 + UInt128($1.amount.value) }
    }

    private static func list(_ all: [Commitment]) -> String? {
        guard !all.isEmpty else { return nil }
        let rest = all.count > namedMax ? " and \(all.count - namedMax) more" : ""
        return all.prefix(namedMax).map(\.name).joined(separator: ", ") + rest
    }
}
