import Chain
import Cryptography
import StateTree

/// A lane other than 0 that is in use, as a query shows it.
public struct LaneView: Hashable, Sendable {
    public let number: UInt16
    public let nextSequence: UInt64
    /// The last height at which the lane is remembered if nobody uses it again; after it, the lane
    /// begins at sequence 0.
    public let validUntil: Height
}

extension Queries {
    /// The lanes other than 0 that are in use in a block of `height`, by number.
    public static func liveLanes(
        of address: Address, at height: Height, over reader: some StateReader
    ) -> [LaneView] {
        let table = State(over: reader).read(.lanes(address), as: LaneTable.self)
        return (table?.lanes ?? []).filter { $0.validUntil >= height }.map {
            LaneView(
                number: $0.number, nextSequence: $0.nextSequence, validUntil: $0.validUntil)
        }
    }
}
