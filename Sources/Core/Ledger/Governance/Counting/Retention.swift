import Chain
import Cryptography
import StateTree

/// What is left of a proposal when nobody needs its ballots any more: a receipt of about 200 bytes.
///
/// Some time after its end its ballots go, what was taken back from representatives, deposits that
/// nobody can claim, and its content; a bounded number of records per block, oldest end first. What
/// depositors can still claim stays.
enum Retention {
    /// What one block removes at most.
    static let recordsPerBlock = 256
    /// How long after its end a proposal stays whole.
    static let period = 90 * Milliseconds.day
    /// Long enough to look at what was tried out.
    static let developmentPeriod = Milliseconds.hour

    static func period(of kind: ChainKind) -> UInt64 {
        switch kind {
        case .development: developmentPeriod
        case .test, .main: period
        }
    }

    static func sweep(at block: BlockContext, rules: Rules, in state: inout State) {
        let period = period(of: rules.parameters.rulesKind)
        guard block.headerTime.value >= period else { return }
        let due = StateKeyRange.ended(before: block.headerTime.lowered(by: period).advanced(by: 1))
        var left = recordsPerBlock
        // What is removed is gone, so that the first one is the cursor.
        while left > 0, let entry = state.firstEntry(in: due) {
            prune(State.decode(entry.value), &left, in: &state)
        }
    }

    private static func prune(_ id: ProposalID, _ left: inout Int, in state: inout State) {
        guard let old: Proposal = state.read(.proposal(id)) else {
            left = 0
            return state.violate("a proposal that ended has a record: \(id)")
        }
        for range in ranges(of: old) {
            for entry in state.entries(in: range, limit: left) {
                state.remove(key: entry.key)
                left -= 1
            }
            guard left > 0 else { return }
        }
        left -= 1
        leaveReceipt(of: old, in: &state)
    }

    /// - Precondition: the proposal has ended and has no ballots left.
    static func leaveReceipt(of old: Proposal, in state: inout State) {
        var proposal = old
        if proposal.deposit.refund == .none { proposal.deposit.depositors = 0 }
        proposal.shrink()
        Governance.removeContent(of: old.id, in: &state)
        Governance.store(proposal, replacing: old, in: &state)
    }

    /// The records of a proposal that a receipt does without.
    private static func ranges(of proposal: Proposal) -> [StateKeyRange] {
        let id = proposal.id
        let counted = [
            StateKeyRange.ballots(of: id), .retracted(of: id), .delegatedPowerCaps(of: id),
            .petitions(of: id),
        ]
        return proposal.deposit.refund == .none ? counted + [.deposits(of: id)] : counted
    }
}
