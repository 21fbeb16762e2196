import Codec
import Cryptography

/// The `now` of contracts: chain time without the time in which the module was paused, so that no
/// deadline passes while nobody can act. In version 3, a pause of any one contract also stops it.
///
/// All contracts share one clock because they exchange times. A `margin` contract whose own clock
/// lagged would trade at past prices of its feed.
public struct ContractClock: CanonicalCodable, Hashable, Sendable {
    public struct Pause: CanonicalCodable, Hashable, Sendable {
        /// Nil for the whole module.
        let contract: Address?
        let until: Timestamp

        init(contract: Address?, until: Timestamp) {
            self.contract = contract
            self.until = until
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (contract, until) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(contract, until)
        }
    }

    private static let pausesMax = 64

    /// How long the clock had stopped by `updatedAt`, in milliseconds.
    private var stopped: UInt64 = 0
    private var updatedAt = Timestamp(0)
    /// Those in force at `updatedAt`, the longest first.
    private var pauses: [Pause] = []

    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (stopped, updatedAt) = try reader.read()
        pauses = try reader.readList(limit: Self.pausesMax, minimumElementSize: 9)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(stopped, updatedAt)
        writer.writeList(pauses)
    }

    public func now(at chainTime: Timestamp) -> Timestamp {
        let restart = min(chainTime, pauses.first?.until ?? updatedAt)
        return chainTime.lowered(by: stopped).lowered(
            by: restart.lowered(by: updatedAt.value).value)
    }

    /// Sets when the pause of a contract, or with nil of the module, ends.
    public mutating func setPause(of contract: Address?, until end: Timestamp, at time: Timestamp) {
        (stopped, updatedAt) = (time.value - now(at: time).value, time)
        pauses.removeAll { $0.contract == contract }
        let position = pauses.firstIndex { $0.until < end } ?? pauses.count
        pauses.insert(Pause(contract: contract, until: end), at: position)
        pauses = pauses.prefix(Self.pausesMax).filter { $0.until > time }
    }
}
