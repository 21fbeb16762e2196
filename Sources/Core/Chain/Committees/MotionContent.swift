import Codec
import Cryptography

/// What members review, approve by its hash, and execute.
public struct MotionContent: CanonicalCodable, Hashable, Sendable {
    public let committee: Address
    public let title: String
    public let actions: [Action]

    public init(committee: Address, title: String, actions: [Action]) {
        (self.committee, self.title, self.actions) = (committee, title, actions)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        committee = try reader.read()
        title = try reader.readString(limit: Self.titleBytesMax)
        var actions: [Action] = []
        for _ in 0..<(try reader.readLength(limit: Limits.transactionActionsMax)) {
            try reader.refuse(ActionType.withActions)
            actions.append(try Action(from: &reader))
        }
        self.actions = actions
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(committee)
        writer.writeString(title)
        writer.writeList(actions)
    }

    public var hash: Digest { Digest(.motion, encoding: self) }

    /// Transfers, payments from streams and mints, in the order of the actions.
    public var payments: [TreasuryPayment] {
        actions.compactMap { action in
            if case .transfer(let to, let asset, let amount) = action {
                TreasuryPayment(recipient: to, asset: asset, amount: amount)
            } else if case .community(.payFromStream(_, let to, let funds, _)) = action {
                TreasuryPayment(recipient: to, asset: funds.asset, amount: funds.amount)
            } else if case .token(.mint(let asset, let amount, let to)) = action {
                TreasuryPayment(recipient: to, asset: asset, amount: amount)
            } else {
                nil
            }
        }
    }

    /// Equal for motions that make the same payments in any order; nil without payments.
    public var paymentsHash: Digest? {
        let sorted = payments.map { $0.encoded() }.sorted { $0.lexicographicallyPrecedes($1) }
        return sorted.isEmpty ? nil : Digest(.motionPayments, sorted.flatMap(\.self))
    }

    /// The checks that need no state.
    public func check() throws(Rejection) {
        guard isPlainText(title, bytesMax: Self.titleBytesMax) else { throw .committee(.title) }
        guard !actions.isEmpty else { throw .noActions }
        guard actions.count <= Limits.transactionActionsMax else {
            throw .tooManyActions(
                count: UInt64(actions.count), limit: UInt64(Limits.transactionActionsMax))
        }
        for action in actions where !action.isAllowedInMotion {
            throw .committee(.actionNotAllowed(action.name))
        }
        guard !actions.dropLast().contains(.committee(.dissolve)) else {
            throw .committee(.dissolutionNotLast)
        }
    }
}
