import Codec
import Cryptography

/// That a validator was proven to have cast two votes that exclude each other. There is one for
/// each consensus key, however many views it offended in; it keeps the smallest epoch proven.
public struct OffenceRecord: CanonicalCodable, Hashable, Sendable {
    public let operatorAddress: Address
    /// Where the proven pair of votes was cast.
    public var epoch: Epoch
    public var view: View
    /// The kinds of the two votes.
    public var first: VoteKind
    public var second: VoteKind
    /// Of the block that opened the offence.
    public let height: Height
    public let time: Timestamp
    /// Whom the proposer of that block named.
    public let reporter: Address

    public init(
        operatorAddress: Address, evidence: Evidence, height: Height, time: Timestamp,
        reporter: Address
    ) {
        self.operatorAddress = operatorAddress
        epoch = evidence.epoch
        view = evidence.view
        first = evidence.first.kind
        second = evidence.second.kind
        self.height = height
        self.time = time
        self.reporter = reporter
    }

    /// Takes the place of what was proven by evidence about an earlier epoch.
    public mutating func lower(to evidence: Evidence) {
        epoch = evidence.epoch
        view = evidence.view
        first = evidence.first.kind
        second = evidence.second.kind
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (operatorAddress, epoch, view, first, second) = try reader.read()
        (height, time, reporter) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(operatorAddress, epoch, view, first, second)
        writer.write(height, time, reporter)
    }
}
