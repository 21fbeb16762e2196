import Codec
import Cryptography

extension Event {
    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        switch self {
        case .transferred(let from, let to, _, _): from == to ? [from] : [from, to]
        case .validators(let event): event.accounts
        case .staking(let event): event.accounts
        case .governance(let event): event.accounts
        case .contract(let event): event.accounts
        case .token(let event): event.accounts
        case .account(let event): event.accounts
        case .community(let event): event.accounts
        case .committee(let event): event.accounts
        }
    }
}
