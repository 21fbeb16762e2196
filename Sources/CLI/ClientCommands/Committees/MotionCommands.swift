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
            abstract: "Review and approve a motion; the last approval executes it.",
            discussion: "Example:\n  althing committee approve 1 --from bob")

        @Argument(help: "The motion's number.") var id: UInt64
        @Flag(help: "Only approve, and leave the execution for later.") var noExecute = false
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await MotionDesk(id, options)
            try await desk.requireMembership()
            let (content, succeeds) = try await desk.review()
            let approval = Action.approve(desk.motion)
            let both = [approval, .execute(desk.motion)]
            if !noExecute, succeeds, desk.isDecisive, try await desk.canSend(both) {
                try await desk.send(both, "approve and execute", executing: content)
            } else if desk.hasApproved, options.save == nil, !options.dryRun {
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
            let content = try await desk.review().content
            try await desk.send([.execute(desk.motion)], "execute", executing: content)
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

    /// The node lists only the approvals that are still valid.
    var hasApproved: Bool { isListed(in: motion.approvals) }

    private func isListed(in accounts: [AddressJSON]) -> Bool {
        accounts.map(\.text).contains(builder.chain.text(member))
    }

    func reportStandingApproval() {
        Console.note("you have already approved motion \(id); nothing was sent")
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
            hint: "to approve and execute it: "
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
    func review() async throws -> (content: MotionContent, succeeds: Bool) {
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
        guard now.executable, run?.first.deadline?.passed != true else { return }
        Console.note(
            "to execute it: " + NextCommand.text(["committee", "execute", "\(id)"], from: [sender]))
    }
}
