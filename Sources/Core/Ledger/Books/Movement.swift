import Chain
import Codec
import Cryptography

/// One change of balances. `State` records it where the balance is written, so no action can omit
/// it. Movements are not part of consensus, and exist under every protocol version.
public struct Movement: Hashable, Sendable {
    /// Nodes store the raw values, so new cases go last. <doc:ExportRecords> describes each.
    public enum Kind: UInt8, CanonicalCodable, CaseIterable, Sendable {
        case transfer, fee, mint, burn, stake, unbond, claim, slash, deposit, refund, forfeit
        case spend, stream, invitation, charge, inflation, fees
        /// Only in statements.
        case reward, rounding, unrecorded
    }

    public let kind: Kind
    /// Nil for minted tokens.
    public let from: Address?
    /// Nil for burned tokens.
    public let to: Address?
    public let asset: AssetID
    public let amount: Amount
    public internal(set) var proposal: ProposalID?
    /// An index into the block's transactions; nil for the block's own steps.
    public var transaction: UInt32?

    public init(
        _ kind: Kind, _ amount: Amount, of asset: AssetID = .native, from: Address?, to: Address?,
        proposal: ProposalID? = nil
    ) {
        (self.kind, self.amount, self.asset) = (kind, amount, asset)
        (self.from, self.to, self.proposal) = (from, to, proposal)
    }

    public func involves(_ account: Address) -> Bool { from == account || to == account }
}

extension Movement: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        (kind, from, to, asset, amount) = try reader.read()
        (proposal, transaction) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(kind, from, to, asset, amount)
        writer.write(proposal, transaction)
    }
}

/// The movements of a block that is being executed.
struct MovementLog {
    private(set) var all: [Movement] = []

    var count: Int { all.count }

    mutating func append(_ movement: Movement) {
        if movement.amount > .zero { all.append(movement) }
    }

    mutating func revert(to mark: Int) { all.removeSubrange(mark...) }

    mutating func attribute(since mark: Int, to proposal: ProposalID) {
        for index in mark..<count { all[index].proposal = proposal }
    }

    /// Assigns the movements since `start` to a transaction.
    ///
    /// - Parameter feeMark: where the fee was reserved. Only what was finally charged is recorded.
    mutating func close(transaction: Int, since start: Int, fee: Movement, at feeMark: Int) {
        if fee.amount > .zero { all.insert(fee, at: feeMark) }
        for index in start..<count { all[index].transaction = UInt32(transaction) }
    }
}
