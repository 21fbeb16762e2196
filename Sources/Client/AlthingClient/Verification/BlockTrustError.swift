import Chain
import Foundation

/// Why a correctly signed block cannot be used.
public enum BlockTrustError: Error, Equatable, Sendable {
    /// Former validators could have forged the block. Start again from a current checkpoint.
    case trustingPeriodExpired
    /// The block is too old, or older than one that this client has already verified.
    case staleBlock(Height)
    /// The node proved this height instead of the requested one.
    case wrongHeight(Height)
}

extension BlockTrustError: CustomStringConvertible, LocalizedError {
    public var errorDescription: String? { description }

    public var description: String {
        switch self {
        case .trustingPeriodExpired:
            "Cannot verify the chain: the trusting period has expired. Run `althing node status` "
                + "against a node that you trust, and connect with its `checkpoint:`."
        case .staleBlock(let height):
            "Block \(height) is too old: the node is behind, or the chain has stalled. Check your "
                + "clock, or use another node. To read an old state, pass `maxAge:` to `verified`."
        case .wrongHeight(let height):
            "The node proved block \(height) instead of the requested one. Use another node."
        }
    }
}

extension Header {
    /// How old a node's newest block may be, in milliseconds.
    package static let ageMax: UInt64 = 10 * 60_000

    /// - Parameter floor: the highest block that was verified before the request was sent.
    package func check(answers query: [(String, String)], floor: Height) throws(BlockTrustError) {
        if let (_, asked) = query.first(where: { $0.0 == "at" }) {
            guard UInt64(asked) == height.value else { throw .wrongHeight(height) }
        } else if height < floor {
            throw .staleBlock(height)
        }
    }
}
