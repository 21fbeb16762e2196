import Codec
import Cryptography

extension AssetID {
    public static let native = AssetID(0)
}

/// The accounts that the ledger itself controls: no key signs for them, and no transaction or
/// proposal can name an escrow as a source.
public enum ModuleID: UInt16, CaseIterable, Sendable {
    case treasury = 1
    case bondedPool = 2
    case depositEscrow = 3
    case slashEscrow = 4
    case feeCollector = 5

    public var address: Address { Address(module: rawValue) }
}
