import Chain
import Codec
import Cryptography
import Ledger
import StateTree

extension AuditedChain {
    /// Recomputes what the ledger keeps as running totals, and looks for stranded tokens.
    func auditRecords() throws(AuditFailure) {
        try auditVotes()
        try auditProposalDeposits()
        try auditCommittees()
        try auditOversight()
        // Earlier versions accept payments that nobody can take out again.
        guard genesis.revision >= .three else { return }
        try auditBalances()
        try auditStateDeposits()
    }

    private func auditProposalDeposits() throws(AuditFailure) {
        let (records, last) = (State(over: state), GovernanceQueries.lastProposal(over: state))
        for id in (0..<UInt64(30)).map({ last.lowered(by: $0) }) {
            guard let proposal: Proposal = records.read(.proposal(id)),
                proposal.deposit.refund != .none
            else { continue }
            let (deposit, parts) = (
                proposal.deposit,
                GovernanceQueries.deposits(of: id, over: state).map(\.amount.value)
            )
            try require(
                parts.count == deposit.depositors, "proposal \(id) miscounts its depositors")
            let sum = parts.reduce(0, +)
            let isCovered =
                deposit.refund == .fourFifths
                ? (sum * 4 / 5).distance(to: deposit.escrowed.value).magnitude <= 64
                : sum == deposit.escrowed.value
            try require(
                isCovered, "proposal \(id) holds \(deposit.escrowed) for deposits of \(sum)")
        }
        let total = records.read(.depositsTotal, as: Amount.self) ?? .zero
        try require(
            total == records.balance(of: ModuleAccounts.depositEscrow),
            "the total of deposits is wrong")
    }

    /// Only the treasury, streams and contracts can pay out assets other than the native one.
    private func auditBalances() throws(AuditFailure) {
        for account in ModuleAccounts.all + [ModuleAccounts.deposits]
        where account != ModuleAccounts.treasury {
            let others = Queries.balances(of: account, after: .native, limit: 1, over: state)
            try require(others.isEmpty, "\(others) are stranded in a module account")
        }
        let records = State(over: state)
        for entry in records.entries(in: .balanceDeposits, limit: .max) {
            let id = BalanceID(key: entry.key)
            try require(
                records.balance(of: id.account, asset: id.asset) > .zero,
                "a deposit outlives its balance")
        }
    }

    /// A deposit ends with the last record that it pays for.
    private func auditStateDeposits() throws(AuditFailure) {
        let records = State(over: state)
        for account in Community.accounts + Community.newcomers {
            let exists = [
                records.firstEntry(in: .sessions(of: account)) != nil,
                records.contains(.representation(.representatives(account))),
                Queries.profile(of: account, over: state) != PublicProfile(),
            ]
            for (kind, exists) in exists.enumerated() where !exists {
                try require(
                    !records.contains(.recordDeposit(account, kind: UInt8(kind))),
                    "deposit \(kind) outlives its record")
            }
        }
    }

    /// When a stream or invitation ends, nothing stays in its account.
    func auditEndings(in executed: ExecutedBlock) throws(AuditFailure) {
        let movements = executed.execution.movements
        for write in executed.execution.changes.writes
        where write.value == nil && write.key.count >= 8 {
            let (stream, invitation) = (StreamID(endOf: write.key), InvitationID(endOf: write.key))
            let account =
                write.key == StateKey.streams(.stream(stream)).bytes
                ? stream.account
                : write.key == StateKey.community(.invitation(invitation)).bytes
                    ? invitation.account : nil
            // Somebody may have paid into the account again.
            guard let account, !movements.contains(where: { $0.to == account }),
                let asset = movements.first(where: { $0.from == account })?.asset
            else { continue }
            try require(
                Queries.balance(of: account, asset: asset, over: state) == .zero,
                "tokens are stranded in \(account)")
        }
    }

    /// Recounts every open vote from its ballots.
    private func auditVotes() throws(AuditFailure) {
        let open = GovernanceQueries.proposals(status: .voting, limit: 1_000, over: state).map(
            \.proposal)
        for track in Track.allCases {
            let count = State(over: state).read(.openCount(track), as: UInt64.self) ?? 0
            try require(
                count == open.count { $0.track == track && $0.vote?.takesSlot == true },
                "the slots of \(track) are miscounted")
        }
        for proposal in open {
            guard let vote = proposal.vote else { continue }
            let ballots = GovernanceQueries.ballots(of: proposal.id, limit: 1_000, over: state).map(
                \.ballot)
            let power = ballots.reduce(0) { $0 + $1.own + $1.received }
            try require(ballots.count == vote.ballots, "vote \(proposal.id) miscounts its ballots")
            try require(power <= vote.totalPower, "vote \(proposal.id) counts stake twice")
            try auditCounters(of: vote, ballots)
            guard vote.ranked == nil else { continue }
            try require(vote.tally.cast == power, "vote \(proposal.id) loses or gains power")
            for option in [\BallotAmounts.yes, \.no, \.abstain, \.veto] {
                let sum = ballots.reduce(0) { $0 + $1.amounts[keyPath: option] }
                try require(
                    sum == vote.tally[keyPath: option], "vote \(proposal.id) does not add up")
            }
        }
    }

}
