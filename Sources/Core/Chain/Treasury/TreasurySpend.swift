import Codec
import Cryptography

/// One payment out of the treasury.
public struct TreasuryPayment: CanonicalCodable, Hashable, Sendable {
    public let recipient: Address
    public let asset: AssetID
    public let amount: Amount

    public init(recipient: Address, asset: AssetID, amount: Amount) {
        self.recipient = recipient
        self.asset = asset
        self.amount = amount
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (recipient, asset, amount) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(recipient, asset, amount)
    }
}

/// Payments out of the treasury, 1 to 16.
public struct TreasurySpend: CanonicalCodable, Hashable, Sendable {
    public static let paymentsMax = 16

    public let payments: [TreasuryPayment]

    public init(payments: [TreasuryPayment]) {
        self.payments = payments
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        payments = try reader.readList(
            limit: TreasurySpend.paymentsMax, minimumElementSize: 48)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(payments)
    }
}

/// Σ balance·Δt of the treasury in one asset, in base units times milliseconds.
public struct TreasuryIntegral: CanonicalCodable, Hashable, Sendable {
    public var sum: UInt128
    public var at: Timestamp

    public init(sum: UInt128, at: Timestamp) {
        self.sum = sum
        self.at = at
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (sum, at) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(sum, at)
    }
}
