import Chain
import Codec
import Cryptography

/// The deposits of committees, motions and candidates. Each is noted in the record that it backs.
enum CommitteeDeposits {
    static func take(
        _ amount: Amount, from account: Address, for election: ProposalID? = nil,
        in state: inout State
    ) throws(Rejection) {
        guard amount > .zero else { return }
        try Transfers.transfer(
            amount, of: .native, from: account, to: ModuleAccounts.deposits, as: .deposit,
            for: election, in: &state)
    }

    static func release(
        _ amount: Amount, to account: Address, for election: ProposalID? = nil,
        in state: inout State
    ) {
        guard amount > .zero else { return }
        do {
            try Transfers.transfer(
                amount, of: .native, from: ModuleAccounts.deposits, to: account,
                as: account == ModuleAccounts.treasury ? .forfeit : .refund, for: election,
                in: &state)
        } catch {
            state.violate("the deposit account holds what it owes: \(error.code)")
        }
    }

    /// - Complexity: O(committees + motions + elections).
    static func recount(in state: State) -> UInt128 {
        var held: [Amount] = []
        for committee: Committee in state.values(in: .committees, limit: .max) {
            if case .selfGoverned(_, let deposit) = committee.control { held.append(deposit) }
        }
        for motion: Motion in state.values(in: .motions, limit: .max) where motion.end == nil {
            held.append(motion.deposit)
        }
        for list: CandidateList in state.values(in: .candidateLists, limit: .max) {
            held += list.candidates.map(\.deposit)
        }
        return held.reduce(0) { $0 + UInt128($1.value) }
    }
}

extension Parameters {
    /// What the creator of a self-governed committee deposits.
    public var committeeDeposit: Amount {
        StorageDeposits.price(ofBytes: Committee.depositBytes, self)
    }

    /// What the author of a motion deposits.
    public func deposit(for content: MotionContent) -> Amount {
        StorageDeposits.price(ofBytes: Motion.overheadBytes + content.encoded().count, self)
    }
}
