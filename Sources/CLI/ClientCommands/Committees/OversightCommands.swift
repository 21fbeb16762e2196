import API
import AlthingClient
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

// How holders watch elected committees, and stop them (<doc:Committees#Oversight>).
extension CommitteeCommand {
    struct Waiting: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "waiting", abstract: "List the approved motions that wait for objections.",
            discussion: "Example:\n  althing committee waiting")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let all = chain.revision.overseesCommittees ? try await client.waitingMotions() : []
            let names = await options.names(
                in: all.flatMap { $0.second.payees.prefix(1) }, client, chain)
            options.output.show(
                list: all, id: { "\($0.first.id)" },
                header: ["motion", "committee", "title", "pays", "to", "status"]
            ) {
                let (motion, payees) = ($0.first, $0.second.payees)
                let others = payees.count > 1 ? " and \(payees.count - 1) more" : ""
                return [
                    "\(motion.id)", printable(motion.committeeName), printable(motion.title),
                    printable([$0.value].paidText ?? "-"),
                    payees.first.map { names.short($0.text) + others } ?? "-", motion.statusText,
                ]
            }
            guard options.showsNames else { return }
            for item in all where !item.second.unusual.isEmpty {
                let reasons = printable(item.second.unusual.joined(separator: " "))
                Console.note("check motion \(item.first.id): \(reasons)")
            }
            guard all.contains(where: { $0.first.wait?.ended == false }) else { return }
            Console.note(
                "to object: " + NextCommand.text(["committee", "object", "MOTION"], from: ["NAME"]))
        }
    }

    struct Object: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "object", abstract: "Object to an elected committee's waiting motion.",
            discussion: """
                Votes Yes on the committee's open suspensions, and first proposes one if needed. \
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
            var wait = try motion.objectionableWait()
            if wait.suspension == nil, !wait.ended {
                guard let joined = try await propose(against: motion, builder) else { return }
                wait = joined
            }
            try await support(wait, against: motion, builder)
        }

        /// - Returns: the wait with its suspension; nil if nothing was sent.
        private func propose(against motion: MotionJSON, _ builder: TransactionBuilder) async throws
            -> MotionWaitJSON?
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
            let older = (motion.wait?.suspensions ?? []).map { "\($0)" }.joined(separator: ", ")
            let results = try await builder.send(
                [.submitProposal(draft)],
                summary: "propose to suspend \(printable(name)) for 60 days, deposit "
                    + chain.text(deposit),
                effects: [
                    .field("objects to", "motion \(id) “\(printable(motion.title))”"),
                    .field(
                        "deposit",
                        "you cannot withdraw it; you lose a fifth without a quorum, and "
                            + "all if a third of the voting power is against"),
                    .field(
                        "then",
                        "a second transaction votes Yes on it"
                            + (older.isEmpty
                                ? ""
                                : ", and on the older suspensions (\(older)), which may end sooner")
                    ),
                ])
            for case .proposalSubmitted(let proposal, _) in results.flatMap(\.events) {
                builder.isReviewed = true
                Console.note("submitted the suspension as proposal \(proposal)")
                _ = try await opened(proposal, builder)
                // Another objector may have been first.
                let wait = try await builder.client.get(Routes.motion, id).value.wait
                if let wait, wait.suspension != nil { return wait }
                throw CommandError(
                    "motion.not_waiting",
                    "proposal \(proposal) did not open while motion \(id) was waiting, so it "
                        + "cannot hold the motion",
                    hint: "you can still vote to suspend the committee: "
                        + NextCommand.text(["gov", "vote", "\(proposal)", "yes"], from: [sender]),
                    exit: .refused)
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
                hint: "you can still open the vote for others: "
                    + NextCommand.text(suspend, from: [sender]))
        }

        /// A suspension opens in the block after its submission.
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

        private func support(
            _ wait: MotionWaitJSON, against motion: MotionJSON, _ builder: TransactionBuilder
        ) async throws {
            let main = wait.suspension ?? wait.heldBy
            var open: [ProposalJSON] = []
            for id in wait.suspensions {
                let proposal = try await builder.client.get(Routes.proposal, id).value
                guard proposal.status == .voting, proposal.suspension?.committee == motion.committee
                else { continue }
                // An older snapshot may lack the voter's stake, and that ballot would fail all.
                let canVote = id == main ? true : try await hasPower(in: id, builder)
                if canVote { open.append(proposal) }
            }
            guard let shown = open.first(where: { $0.id == main }) ?? open.first else {
                let number = main.map { "\($0)" } ?? "NUMBER"
                throw CommandError(
                    "gov.not_voting", "the suspension, proposal \(number), is not open for votes",
                    hint: "see its status: " + NextCommand.text(["gov", "show", number]))
            }
            let numbers = open.map { "\($0.id)" }.joined(separator: ", ")
            let results = try await builder.send(
                open.map { .vote(BallotWeights(yes: 10_000), on: $0, reason: reason) },
                summary:
                    "vote yes on proposal\(open.count == 1 ? "" : "s") \(numbers): suspend the "
                    + "committee \(printable(motion.committeeName)) for 60 days")
            guard !results.isEmpty, !options.client.quiet else { return }
            let now = try await builder.client.get(Routes.proposal, shown.id).value
            now.holdText(builder.chain).map(Console.note)
        }

        private func hasPower(in proposal: ProposalID, _ builder: TransactionBuilder) async throws
            -> Bool
        {
            for sender in builder.senders {
                let weight = try await builder.client.unverified(
                    Routes.weight, proposal, try builder.address(of: sender))
                if weight.unmarked(.advice).power == .zero { return false }
            }
            return true
        }
    }
}

extension ProposeCommand {
    struct Suspend: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "suspend", abstract: "Suspend an elected committee for 60 days.",
            discussion: """
                Yes votes of 3% hold its waiting motions until the vote has ended. To propose and \
                vote in one step, use `committee object`.

                Example:
                  althing gov propose suspend board --from carol
                """)

        @Argument(help: "The committee's name.") var name: String
        @OptionGroup var options: Options

        func run() async throws {
            try await Proposer(options).submit(
                [.committee(.suspend(name: name))], title: "Suspend the committee \(name)")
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

extension ProposalJSON {
    /// Unlike `suspension`, this is known before the vote opens.
    var suspends: Bool { group == .people && track == .spendSmall }

    /// Nil unless this is an unfinished suspension.
    func holdText(_ chain: ChainInfo) -> String? {
        guard let suspension, !isOver else { return nil }
        guard !suspension.holding else {
            return "the committee's waiting motions are held until proposal \(id) ends"
        }
        let missing = suspension.needed.lowered(by: tally.yes.value)
        return missing == .zero
            ? "nothing is held, because the committee was seated after this vote opened"
            : "\(chain.text(missing)) more in Yes votes will hold the committee's waiting motions"
    }
}

extension Client {
    /// Newest first.
    func waitingMotions() async throws -> [Answered<WaitingMotionJSON>] {
        try await unverifiedList(Routes.waitingMotions, limit: 100_000).marked
    }
}
