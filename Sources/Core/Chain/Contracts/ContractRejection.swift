import Cryptography

/// Why the ledger refuses something that concerns a contract, or a token of a user.
public enum ContractRejection: Hashable, Sendable {
    case image(problem: String, offset: UInt32)
    case unknownCode(Digest)
    case unknown(Address)
    /// A lane began again, and with it the addresses that it gives.
    case exists(Address)
    case codeChanged(Address)
    case paused(Address, until: Timestamp)
    case notPaused(Address)
    case notKeeper(Address)
    case atWork(Address)
    case tooDeep
    case payments
    case input
    /// In the contract's own words, which are printable ASCII.
    case refused(Address, text: String)
    /// The cause is `memory`, `jump`, `instruction` or `host`.
    case stopped(Address, cause: String, place: UInt32)
    case deposit(needed: UInt128, limit: Amount)
    case events
    case notMinter(AssetID)
    case burnsNative

    var reason: Reason {
        switch self {
        case .image(let problem, let offset):
            Reason(
                "contract.image", ["problem": .word(problem), "offset": .number(UInt64(offset))])
        case .unknownCode(let code): Reason("contract.unknown_code", ["code": .word(code.hex)])
        case .unknown(let contract): Reason("contract.unknown", ["contract": .account(contract)])
        case .exists(let contract): Reason("contract.exists", ["contract": .account(contract)])
        case .codeChanged(let contract):
            Reason("contract.code_changed", ["contract": .account(contract)])
        case .paused(let contract, let until):
            Reason("contract.paused", ["contract": .account(contract), "until": .deadline(until)])
        case .notPaused(let contract):
            Reason("contract.not_paused", ["contract": .account(contract)])
        case .notKeeper(let contract):
            Reason("contract.not_keeper", ["contract": .account(contract)])
        case .atWork(let contract): Reason("contract.at_work", ["contract": .account(contract)])
        case .tooDeep: Reason("contract.too_deep")
        case .payments: Reason("contract.payments")
        case .input: Reason("contract.input")
        case .refused(let contract, let text):
            Reason("contract.refused", ["contract": .account(contract), "text": .text(text)])
        case .stopped(let contract, let cause, let place):
            Reason(
                "contract.stopped",
                [
                    "contract": .account(contract), "cause": .word(cause),
                    "place": .word("0x" + String(place, radix: 16)),
                ])
        case .deposit(let needed, let limit):
            Reason(
                "contract.deposit",
                ["needed": .amount(needed, of: .native), "limit": .amount(limit)])
        case .events: Reason("contract.events")
        case .notMinter(let asset): Reason("asset.not_minter", ["asset": .asset(asset)])
        case .burnsNative: Reason("asset.burns_native")
        }
    }
}
