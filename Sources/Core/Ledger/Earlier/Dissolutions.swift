// In protocol versions 4 to 6, a self-governed committee can dissolve.

import Chain
import Cryptography

extension Committees {
    /// The account record stays, so that later transfers fail instead of losing their tokens.
    static func dissolve(_ address: Address, in state: inout State) throws(Rejection) {
        guard let committee = find(address, in: state),
            case .selfGoverned(let creator, let deposit) = committee.control
        else { throw .committee(.notSelfGoverned) }
        guard committee.queue.isEmpty else { throw .committee(.inUse(by: "motions")) }
        guard !state.contains(.staking(.account(address))) else {
            throw .committee(.inUse(by: "stake"))
        }
        let holdings: KeyValuePairs<String, StateKeyRange> = [
            "funds": .balances(of: address), "streams": .streams(of: address),
            "invitations": .invitations(of: address), "deposits": .recordDeposits(of: address),
        ]
        for (name, range) in holdings where state.firstEntry(in: range) != nil {
            throw .committee(.inUse(by: name))
        }
        for id in committee.executed + committee.discarded {
            state.remove(.committees(.motion(id)))
        }
        index(replacing: committee.members, with: [], of: address, in: &state)
        state.remove(.committees(.committee(address)))
        CommitteeDeposits.release(deposit, to: creator, in: &state)
        state.emit(.committee(.dissolved(committee: address)))
    }
}
