import API
import AlthingClient
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension CommitteeCommand {
    /// An objection (<doc:Committees#Objections>).
    struct Object: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "object", abstract: "Object to an elected committee's waiting motion.",
            discussion: """
                Votes Yes on the committee's open suspensions, and proposes another if needed. \
                With 3% of the voting power, its waiting motions are held until that vote has ended.

                Example:
                  althing committee object 4 --from carol
                """)

        @Argument(help: "The motion's number.") var id: UInt64
        @Option(help: "A public reason, at most 280 characters.") var reason = ""
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard reason.unicodeScalars.count <= 280 else {
                throw ValidationError("--reason is limited to 280 characters")
            }
        }

        func run() async throws {
            try options.refuseCommittee()
            let builder = try await TransactionBuilder(options)
            let motion = try await builder.client.get(Routes.motion, id).value
            let wait = try motion.objectionableWait()
            // Ballots come first and alone, so that a refused proposal cannot undo them.
            let backed = try await support(wait.suspensions, against: motion, builder)
            if let joined = wait.suspension, backed.contains(where: { $0 >= joined }) { return }
            guard !wait.ended else { return try requireAny(backed) }
            do {
                guard let own = try await propose(against: motion, builder) else { return }
                try requireAny(try await support([own], against: motion, builder))
            } catch let error as CommandError where error.code == "suspension.too_soon" {
                // Another objector may have been first.
                let now = try await builder.client.get(Routes.motion, id).value.wait
                let new = (now?.suspensions ?? []).filter { !wait.suspensions.contains($0) }
                let more = try await support(new, against: motion, builder)
                guard more.isEmpty, backed.isEmpty else { return }
                throw CommandError(
                    error.code,
                    "you have no voting power in the open suspensions, and the last one opened "
                        + "less than a day ago", hint: error.hint, exit: .refused)
            }
        }

        private func requireAny(_ backed: [ProposalID]) throws {
            guard backed.isEmpty else { return }
            throw CommandError(
                "gov.no_power", "no suspension in which you have voting power is open for votes",
                hint: "see what holds the motion: "
                    + NextCommand.text(["committee", "motion", "\(id)"]), exit: .refused)
        }

        /// Votes Yes on those suspensions that are open, and in which every sender has power.
        ///
        /// - Returns: their numbers.
        private func support(
            _ suspensions: [ProposalID], against motion: MotionJSON, _ builder: TransactionBuilder
        ) async throws -> [ProposalID] {
            var open: [ProposalJSON] = []
            for id in suspensions {
                let proposal = try await opened(id, builder)
                // An older snapshot may lack the voter's stake, and that ballot would fail all.
                guard proposal.status == .voting,
                    proposal.suspension?.committee == motion.committee,
                    try await hasPower(in: id, builder)
                else { continue }
                open.append(proposal)
            }
            guard let shown = open.last else { return [] }
            let numbers = open.map { "\($0.id)" }.joined(separator: ", ")
            let results = try await builder.send(
                open.map { .vote(BallotWeights(yes: 10_000), on: $0, reason: reason) },
                summary:
                    "vote yes on proposal\(open.count == 1 ? "" : "s") \(numbers): suspend the "
                    + "committee \(printable(motion.committeeName)) for 60 days",
                effects: try await judged(motion, builder))
            if !results.isEmpty, !options.client.quiet {
                let now = try await builder.client.get(Routes.proposal, shown.id).value
                now.holdText(builder.chain).map(Console.note)
            }
            return open.map(\.id)
        }

        /// The motion's payments and the reason, for the review.
        private func judged(_ motion: MotionJSON, _ builder: TransactionBuilder) async throws
            -> [Line]
        {
            var view = ProposalView(builder.chain, home: options.client.home)
            view.heldMotions = try await WaitingMotions()
                .read(of: motion.committee, builder.client, builder.chain)
                .map(\.value).filter { $0.first.id == motion.id }
            view.names = await view.names.adding(
                in: view.heldMotions.flatMap { $0.second.payees.prefix(3) }, builder.client,
                builder.chain)
            return view.heldMotionLines
                + (reason.isEmpty ? [] : [.field("reason", printable(reason))])
        }

        /// Under protocol version 6, a suspension opens in the block after its submission.
        private func opened(_ suspension: ProposalID, _ builder: TransactionBuilder) async throws
            -> ProposalJSON
        {
            var proposal = try await builder.client.get(Routes.proposal, suspension).value
            for _ in 0..<150 where proposal.status == .deposit {
                try await Task.sleep(for: .milliseconds(200))
                proposal = try await builder.client.get(Routes.proposal, suspension).value
            }
            return proposal
        }

        private func hasPower(in proposal: ProposalID, _ builder: TransactionBuilder) async throws
            -> Bool
        {
            for sender in builder.senders {
                let weight = try await builder.client.get(
                    Routes.weight, proposal, try builder.address(of: sender))
                if weight.power == .zero { return false }
            }
            return true
        }

        /// - Returns: nil if nothing was sent.
        private func propose(against motion: MotionJSON, _ builder: TransactionBuilder) async throws
            -> ProposalID?
        {
            let sender = try builder.onlySender(orElse: "suspension.one_proposer")
            let (name, chain) = (motion.committeeName, builder.chain)
            try await requirePower(of: sender, against: name, builder)
            let decisions = [Decision.committee(.suspend(name: name))]
            let deposit = RequiredDeposit.of(
                decisions, parameters: chain.parameters, treasury: .zero)
            let draft = ProposalDraft(
                title: "Suspend the committee \(name) (motion \(id))",
                body: "An objection to motion \(id)." + (reason.isEmpty ? "" : "\n\n" + reason),
                decisions: decisions, deposit: deposit)
            let results = try await builder.send(
                [.submitProposal(draft)],
                summary: "propose to suspend \(printable(name)) for 60 days, deposit "
                    + chain.text(deposit),
                effects: try await judged(motion, builder) + [
                    .field(
                        "deposit",
                        "you cannot withdraw it; you lose a fifth without a quorum, and "
                            + "all if a third of the voting power is against"),
                    .field("then", "a second transaction votes Yes on it"),
                ])
            for case .proposalSubmitted(let proposal, _) in results.flatMap(\.events) {
                builder.isReviewed = true
                Console.note("submitted the suspension as proposal \(proposal)")
                return proposal
            }
            if !options.dryRun {
                Console.note(
                    "once the suspension is open, vote for it: "
                        + NextCommand.text(["committee", "object", "\(id)"], from: [sender]))
            }
            return nil
        }

        /// The vote would otherwise fail after the deposit has been paid.
        private func requirePower(
            of sender: String, against committee: String, _ builder: TransactionBuilder
        ) async throws {
            let address = builder.chain.text(try builder.account(of: sender))
            let topics = try await builder.client.unverified(Routes.representatives, address)
                .unmarked(.advice).topics.filter { $0.topic == .people }
            guard topics.allSatisfy({ $0.own == .zero && $0.received == .zero }) else { return }
            let suspend = ["gov", "propose", "suspend", printable(committee)]
            throw CommandError(
                "gov.no_power", "\(sender) has no voting power; nothing was sent",
                hint: "unless one opened within a day, you can open the vote for others: "
                    + NextCommand.text(suspend, from: [sender]))
        }
    }
}

extension MotionJSON {
    fileprivate func objectionableWait() throws -> MotionWaitJSON {
        if let wait, !wait.ended || wait.heldBy != nil { return wait }
        guard elected else {
            throw CommandError(
                "motion.not_waiting", "motion \(id) belongs to a self-governed committee",
                hint: "only its members can reject it; nothing was sent", exit: .refused)
        }
        let suspend = NextCommand.text(
            ["gov", "propose", "suspend", printable(committeeName)], from: ["NAME"])
        let reason =
            wait.map { "its wait ended at \(WhenText.print(at: $0.endMs))" }
            ?? (delay == nil
                ? "its status is \(statusText)" : "its wait begins once it is approved")
        throw CommandError(
            "motion.not_waiting", "motion \(id) is not waiting for objections: \(reason)",
            hint: "you can still propose to suspend its committee: \(suspend)", exit: .refused)
    }
}
