import API
import AlthingClient
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

extension CommitteeCommand {
    struct Approve: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "approve",
            abstract:
                "Review and approve a motion; the last approval executes it or starts its wait.",
            discussion: "Example:\n  althing committee approve 1 --from bob")

        @Argument(help: "The motion's number.") var id: UInt64
        @Flag(help: "Only approve, and leave the execution for later.") var noExecute = false
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await MotionDesk(id, options)
            try await desk.requireMembership()
            let (content, succeeds) = try await desk.review(toApprove: true)
            let approval = Action.approve(desk.motion)
            let both = [approval, .execute(desk.motion)]
            if !noExecute, succeeds, desk.isDecisive, desk.isDue, try await desk.canSend(both) {
                try await desk.send(both, "approve and execute", executing: content)
            } else if desk.hasApproved, !desk.motion.needsWait, options.save == nil, !options.dryRun
            {
                desk.reportStandingApproval()
            } else {
                try await desk.send([approval], "approve")
            }
        }
    }

    struct Reject: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "reject", abstract: "Vote against a motion, or take back your approval.",
            discussion: "Example:\n  althing committee reject 2 --from carol")

        @Argument(help: "The motion's number.") var id: UInt64
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await MotionDesk(id, options)
            try await desk.requireMembership()
            _ = try await desk.review()
            try await desk.send([.reject(desk.motion)], "reject")
        }
    }

    struct Execute: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "execute", abstract: "Execute a motion that has enough approvals.",
            discussion: "Example:\n  althing committee execute 3 --from carol")

        @Argument(help: "The motion's number.") var id: UInt64
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await MotionDesk(id, options)
            try desk.refuseIfOnlyOwnApprovalIsMissing()
            try await desk.execute()
        }
    }

    struct ExecuteDue: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "execute-due",
            abstract: "Execute all of a committee's motions that are ready, oldest first.",
            discussion: """
                Safe to repeat, and succeeds if nothing is ready. For cron, add --yes.

                Example:
                  althing committee execute-due board --from bob
                """)

        @Argument(help: "The committee's name or address.") var committee: String
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard options.file == nil else {
                throw ValidationError("to save an execution, use `committee execute`")
            }
        }

        func run() async throws {
            try options.refuseCommittee()
            let builder = try await TransactionBuilder(options)
            let member = try builder.account(of: builder.onlySender(orElse: "motion.one_member"))
            let found = try await CommitteeLookup(
                builder.client, builder.chain, home: options.client.home
            ).find(committee, of: member, requiresActive: true)
            let motions = try await builder.client.motions(of: found.value).map(\.value)
            for motion in motions where motion.needsWait {
                Console.note("warning: motion \(motion.id) is \(motion.statusText)")
            }
            let due = motions.filter(\.isReady).map(\.id)
            if due.isEmpty {
                let waiting = motions.filter { $0.wait != nil }.map {
                    "motion \($0.id) is \($0.statusText)"
                }
                Console.note((["no motion is ready to execute"] + waiting).joined(separator: "; "))
            }
            var failed: [MotionID] = []
            for id in due {
                do {
                    let desk = try await MotionDesk(id.value, options)
                    // Another member may have run it meanwhile.
                    guard desk.motion.isReady else { continue }
                    try await desk.execute()
                } catch let error as CommandError where error.exit == .failed {
                    Console.note("warning: motion \(id) was not executed: \(error.message)")
                    failed.append(id)
                }
            }
            guard !failed.isEmpty else { return }
            throw CommandError(
                "motion.not_executed", "some motions could not be executed: \(failed.listed)",
                hint: "see why: " + NextCommand.text(["committee", "motion", "\(failed[0])"]))
        }
    }

    struct Withdraw: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "withdraw",
            abstract: "Withdraw your open or voided motion, which refunds its deposit.",
            discussion: "Example:\n  althing committee withdraw 2 --from alice")

        @Argument(help: "The motion's number.") var id: UInt64
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await MotionDesk(id, options)
            try desk.refuseIfEnded()
            try await desk.send([.committee(.withdraw(desk.id))], "withdraw")
        }
    }
}

/// What the commands share with which a member acts on a motion.
private struct MotionDesk {
    let id: MotionID
    private let builder: TransactionBuilder
    /// `review` checks that its content hash is that of the actions which it shows.
    let motion: MotionJSON
    private let sender: String
    private let member: Address

    init(_ id: UInt64, _ options: WriteOptions) async throws {
        try options.refuseCommittee()
        self.id = MotionID(id)
        builder = try await TransactionBuilder(options)
        sender = try builder.onlySender(orElse: "motion.one_member")
        member = try builder.account(of: sender)
        motion = try await builder.client.get(Routes.motion, id).value
    }

    /// Whether the threshold is met once this member approves.
    var isDecisive: Bool {
        Set(motion.approvals.map(\.text) + [builder.chain.text(member)]).count >= motion.threshold
            ?? .max
    }

    /// Whether nothing but approvals can be missing.
    var isDue: Bool { motion.wait.map { $0.ended && $0.heldBy == nil } ?? (motion.delay == nil) }

    /// The node lists only the approvals that are still valid.
    var hasApproved: Bool { isListed(in: motion.approvals) }

    private func isListed(in accounts: [AddressJSON]) -> Bool {
        accounts.map(\.text).contains(builder.chain.text(member))
    }

    func reportStandingApproval() {
        Console.note("you have already approved motion \(id); nothing was sent")
        if motion.wait != nil { Console.note("motion \(id) is \(motion.statusText)") }
        // Scripts still get a result.
        let client = builder.options.client
        guard !client.showsNames, !client.quiet else { return }
        client.output.show(JSON(sent: motion)) { [] }
    }

    func requireMembership() async throws {
        guard motion.status == .open else { return }
        let committee = try await builder.client.get(Routes.committee, motion.committee.text).value
        guard isListed(in: committee.members.map(\.account)) else {
            throw CommandError(
                "committee.not_member", "\(sender) is not a member of \(committee.markedName)",
                hint: "name a member with --from; nothing was sent")
        }
    }

    func refuseIfOnlyOwnApprovalIsMissing() throws {
        guard motion.status == .open, motion.approvals.count + 1 == Int(motion.threshold ?? 0),
            isListed(in: motion.awaiting + motion.rejections)
        else { return }
        throw CommandError(
            "motion.below_threshold", "motion \(id) needs one more approval",
            hint: (isDue ? "to approve and execute it: " : "to approve it: ")
                + NextCommand.text(["committee", "approve", "\(id)"], from: [sender]))
    }

    func refuseIfEnded() throws {
        guard motion.endedHeight != nil else { return }
        throw CommandError(
            "motion.not_open", "motion \(id) has already ended: its status is \(motion.statusText)",
            hint: "its deposit was refunded; nothing was sent")
    }

    /// Shows the motion.
    ///
    /// - Returns: the content that was shown, and whether its dry run succeeds.
    func review(toApprove: Bool = false) async throws -> (content: MotionContent, succeeds: Bool) {
        guard motion.status == .open, let content = try motion.checkedContent(builder.chain) else {
            throw CommandError(
                "motion.not_open",
                "motion \(id) is no longer open: its status is \(motion.statusText)",
                hint: "nothing was sent")
        }
        var review = MotionReview(
            builder.names, builder.client, builder.chain, home: builder.options.client.home)
        try await review.add(motion, executor: member)
        builder.options.note(review.lines)
        if toApprove { try LookAlikes.refuse(review.lookAlikes) }
        builder.warn(review.warnings)
        return (content, review.dryRun?.code == "ok")
    }

    /// The motion's dry run does not show whether the member can pay for its gas.
    func canSend(_ actions: [Action]) async throws -> Bool {
        do {
            _ = try await builder.planner.plan({ _, _ in actions }, of: member, named: sender)
            return true
        } catch let error as CommandError where error.exit == .failed {
            builder.warn(["you cannot execute the motion now: " + error.message])
            return false
        }
    }

    func execute() async throws {
        try await send([.execute(motion)], "execute", executing: try await review().content)
    }

    func send(_ actions: [Action], _ verb: String, executing content: MotionContent? = nil)
        async throws
    {
        builder.planner.memo = content?.title
        let results = try await builder.send(
            actions, summary: "\(verb) motion \(id) “\(printable(motion.title))”")
        guard let events = results.first?.events, !builder.options.client.quiet else { return }
        for case .contractCreated(let contract, _, _) in events {
            builder.report("contract", printable(contract))
        }
        for case .tokenCreated(_, let symbol, _, _) in events {
            builder.report("token", printable(symbol))
        }
        if content?.actions.contains(where: { $0.proposalDraft != nil }) == true {
            for proposal in Set(JSON(sent: events).values(named: "proposal").compactMap(\.integer))
                .sorted()
            {
                builder.report("proposal", "\(proposal)")
            }
        }
        for case .motionEnded(id, _, let status) in events {
            return Console.note("motion \(id) was \(printable(status.text))")
        }
        // Another member may have approved at the same time.
        guard let now = try? await builder.client.get(Routes.motion, id).value else { return }
        Console.note("motion \(id) is \(now.statusText), with \(now.approvalsText) approvals")
        let run = try? await builder.client.unverified(Routes.motionDryRun, id).unmarked(.advice)
        guard now.isReady || now.wait != nil && now.isApproved,
            run?.first.deadline?.passed != true
        else { return }
        Console.note(
            (now.isReady ? "to execute it: " : "to execute it afterwards: ")
                + NextCommand.text(["committee", "execute", "\(id)"], from: [sender]))
    }
}
