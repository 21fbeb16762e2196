import API
import Chain
import Cryptography
import Ledger
import StateQueries
import StateTree

/// The line of the treasury report under which an entry of the consolidated statement counts.
enum ReportCategory: Hashable {
    case income(Movement.Kind)
    /// Paid into a stream's account from outside, such as a payee's refund.
    case receipt(StreamID)
    case stream(StreamID)
    case proposal(ProposalID)
    case otherSpending(Movement.Kind)
    /// A net change over missing blocks, which is neither income nor spending.
    case unrecorded

    private static let kindNames: [Movement.Kind: String] = [
        .inflation: "Inflation", .fees: "Transaction fees", .charge: "Service charges",
        .forfeit: "Forfeited deposits", .slash: "Slashed stake", .transfer: "Transfers",
        .mint: "Minted tokens", .burn: "Burned tokens", .deposit: "Deposits",
        .refund: "Refunded deposits", .stream: "Stream transfers",
    ]

    init(_ entry: AccountStatement.Entry, _ labels: LabelRoute, over state: some StateReader) {
        if entry.kind == .unrecorded {
            self = .unrecorded
        } else if entry.amount > 0 {
            let account = entry.account.flatMap { $0 == ModuleAccounts.treasury ? nil : $0 }
            if let id = account.flatMap({ labels.stream(of: $0, over: state) }) {
                self = .receipt(id)
            } else {
                self = .income(entry.kind)
            }
        } else if let id = entry.account.flatMap({ labels.stream(of: $0, over: state) }) {
            self = .stream(id)
        } else {
            self = entry.proposal.map { .proposal($0) } ?? .otherSpending(entry.kind)
        }
    }

    var key: String {
        switch self {
        case .income(let kind): "income.\(kind.name)"
        case .receipt(let id): "income.receipt.\(id)"
        case .stream(let id): "spending.stream.\(id)"
        case .proposal(let id): "spending.proposal.\(id)"
        case .otherSpending(let kind): "spending.other.\(kind.name)"
        case .unrecorded: "unrecorded"
        }
    }

    /// A title follows its number, so that it cannot pose as another line.
    func name(_ labels: LabelRoute, over state: some StateReader) -> String {
        switch self {
        case .income(let kind), .otherSpending(let kind):
            return Self.kindNames[kind] ?? "Other (\(kind.name))"
        case .receipt(let id):
            return "Refunds and other receipts of " + Self.stream(id).name(labels, over: state)
        case .stream(let id):
            return labels.streamLabel(id, over: state).name
                .replacing(":", with: " \(id):", maxReplacements: 1)
        case .proposal(let id):
            let title = labels.node.archive.title(of: id, over: state)
            return "Proposal \(id)" + (title.map { ": " + $0 } ?? "")
        case .unrecorded: return "Net change in missing blocks"
        }
    }
}
