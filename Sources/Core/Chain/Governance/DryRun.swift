import Codec
import Cryptography

/// What voters are warned of.
public struct DryRunFlags: OptionSet, CanonicalCodable, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// Executed now, it would fail.
    public static let failing = DryRunFlags(rawValue: 1)
    /// A guard does not hold: executed now, it would expire.
    public static let falseGuard = DryRunFlags(rawValue: 2)
    /// It pays an account that nobody has used yet.
    public static let unknownRecipient = DryRunFlags(rawValue: 4)

    /// As the API names them.
    public var names: [String] {
        var names: [String] = []
        if contains(.failing) { names.append("failing") }
        if contains(.falseGuard) { names.append("falseGuard") }
        if contains(.unknownRecipient) { names.append("unknownRecipient") }
        return names
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        rawValue = try reader.readUInt8()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(rawValue)
    }
}

extension DryRun {
    /// Of all changes together, encoded.
    public static let changesBytesMax = 8 * 1_024
    public init(
        height: Height, timestamp: Timestamp, gas: UInt64, failure: StoredReason?,
        falseGuard: StoredReason?, unknownRecipients: [Address], digest: Digest,
        changes: [DryRunChange]
    ) {
        self.height = height
        self.timestamp = timestamp
        self.gas = gas
        self.failure = failure
        self.falseGuard = falseGuard
        self.unknownRecipients = Array(unknownRecipients.prefix(DryRun.recipientsMax))
        self.digest = digest
        var kept: [DryRunChange] = []
        var bytes = 0
        for change in changes.prefix(DryRun.changesMax) {
            bytes += change.encoded().count
            guard bytes <= DryRun.changesBytesMax else { break }
            kept.append(change)
        }
        self.changes = kept
        changesOmitted = UInt32(clamping: changes.count - kept.count)
    }

    public var flags: DryRunFlags {
        var flags: DryRunFlags = []
        if failure != nil { flags.insert(.failing) }
        if falseGuard != nil { flags.insert(.falseGuard) }
        if !unknownRecipients.isEmpty { flags.insert(.unknownRecipient) }
        return flags
    }
}
