import Codec
import Cryptography

extension ContractEvent {
    var accounts: [Address] {
        switch self {
        case .stored(_, let sender): [sender]
        case .created(let contract, _, let caller), .called(let contract, let caller, _, _):
            [contract, caller]
        case .emitted(let contract, _, _), .migrated(let contract, _),
            .keeperChanged(let contract, _), .paused(let contract, _), .resumed(let contract):
            [contract]
        }
    }
}
