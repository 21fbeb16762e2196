import Chain
import Cryptography
import StateTree

/// The edits of a restart of format 2 or 3, made once before its block's steps
/// (<doc:StateAndEncoding#Restarts>).
enum Amendments {
    static func apply(
        _ terms: Continuation.Terms, excluding absent: [Address], at block: BlockContext,
        rules: Rules, in state: inout State
    ) throws(ContinuationProblem) {
        if terms.deactivatesMovedStake {
            MovedStake(from: absent + terms.retired, in: state).deactivate(in: &state)
        }
        for account in absent { exclude(account, at: block, rules, in: &state) }
        for (index, amendment) in terms.amendments.enumerated() {
            do throws(Rejection) {
                try apply(amendment, at: block, rules, in: &state)
            } catch {
                throw ContinuationProblem(
                    path: "continues.amendments[\(index)]", rejection: error)
            }
        }
    }

    /// Jails a validator, and makes all of its stake wait for the daily allowance again. A chain
    /// without an allowance would give the power back at once, so there the jail has a term.
    private static func exclude(
        _ account: Address, at block: BlockContext, _ rules: Rules, in state: inout State
    ) {
        guard let record: ValidatorRecord = state.read(.validator(account)) else { return }
        var until = block.now
        if CountedStake.isKept(rules.revision, rules.parameters.rulesKind) {
            CountedStake.slashPool(of: account, to: 0, in: &state)
            CountedStake.write(0, of: account, in: &state)
        } else {
            until = until.advanced(by: rules.parameters.unbonding)
        }
        Staking.jail(
            record, for: record.jail?.reason ?? .downtime,
            until: max(until, record.jail?.until ?? until), in: &state)
    }

    private static func apply(
        _ amendment: Amendment, at block: BlockContext, _ rules: Rules, in state: inout State
    ) throws(Rejection) {
        switch amendment {
        case .retire(let account):
            let status = try Staking.record(of: account, in: state).status
            exclude(account, at: block, rules, in: &state)
            guard status != .leaving else { return }
            try Staking.leave(
                ActionContext(sender: account, block: block, rules: rules), in: &state)
        case .replaceKey(let signed):
            let account = signed.transaction.sender
            guard try Signers.check(signed, sender: state.read(.account(account)), in: state) == nil
            else { throw .wrongSigners(account) }
            let context = ActionContext(sender: account, block: block, rules: rules)
            for case .staking(let action) in signed.transaction.actions {
                try Staking.perform(action, context, in: &state)
            }
        case .pause(let pause):
            let context = DecisionContext(
                proposal: ProposalID(0), block: block, parameters: rules.parameters)
            try pause.perform(context, in: &state)
        case .cancel(let id):
            let old = try Governance.proposal(id, in: state)
            // Cancelling an election or its ratification has ended the other one too.
            if old.steps.last?.height == block.height,
                old.steps.last?.reason?.code == Reason.endedWith(id).code
            {
                return
            }
            guard !old.status.isFinal else { throw .governance(.tooLateToCancel(id, old.status)) }
            var proposal = old
            proposal.deposit.refund = .all
            // Version 1 stores sentences from a fixed table.
            let reason: Reason? = block.revision >= .two ? .byRestart : nil
            Governance.move(&proposal, to: .ended(.cancelled), reason, at: block, in: &state)
            Governance.store(proposal, replacing: old, in: &state)
        }
    }
}

extension Continuation {
    /// The operators whose validators the restart retires.
    public var retired: [Address] { terms?.retired ?? [] }
}

extension Continuation.Terms {
    var retired: [Address] {
        amendments.compactMap { if case .retire(let account) = $0 { account } else { nil } }
    }
}
