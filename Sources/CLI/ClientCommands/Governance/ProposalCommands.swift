import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal
import Texts

extension GovernanceCommand {
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List proposals, newest first.",
            discussion: "Example:\n  althing gov list --status voting")

        @Option(
            help: "draft, nominations, deposit, voting, queued, executed, expired, rejected …")
        var status: String?

        @Option(help: "The maximum number of results.")
        var limit = 50

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let list = try await proposals(client)
            let view = ProposalView(
                chain, await options.names(in: list.map(\.value.proposer), client, chain))
            options.output.show(
                list: list, id: { "\($0.id)" },
                header: ["id", "title", "status", "yes", "turnout"],
                verboseHeader: ["proposer", "track", "submitted"]
            ) { proposal in
                let shares = view.shares(proposal.value)
                // With options or candidates, one share of Yes would say nothing.
                let hasYes = proposal.labels.isEmpty && !proposal.value.takesList
                let winners = proposal.tally.approval.map {
                    "\($0.winners.count) of \($0.votes.count) win"
                }
                return [
                    "\(proposal.id)", printable(proposal.title),
                    view.line(proposal.value, isFixed: true),
                    (hasYes ? shares?.yes : winners) ?? "",
                    shares?.turnout ?? "",
                    view.names.brief(proposal.proposer.text), printable(proposal.track),
                    proposal.submittedAtMs.map { String($0.minuteText.prefix(10)) } ?? "",
                ]
            }
        }

        private func proposals(_ client: Client) async throws -> [Answered<ProposalJSON>] {
            guard status == "nominations" else {
                let query = status.map { [("status", $0)] } ?? []
                return try await client.list(Routes.proposals, query: query, limit: limit)
            }
            let drafts = try await client.list(
                Routes.proposals, query: [("status", "draft")], limit: 10_000)
            return Array(drafts.filter { $0.election != nil }.prefix(max(limit, 0)))
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show a proposal, its tally and what it needs to pass.",
            discussion: "Example:\n  althing gov show 1 --account alice")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Option(help: "Show the voting power of these accounts (default: the profile's).")
        var account: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let answer = try await ProposalView.present(id, client)
            let proposal = answer.value
            var view = try await ProposalView(chain, home: options.home).knowing(proposal, client)
            let accounts = try await options.selectedAccounts(account, client, chain)
            let weights = try await OwnWeights(
                proposal, accounts, client, chain, home: options.home)
            view.roundsAmounts = options.output.roundsAmounts
            view.isReview = options.verbose
            let isTable = options.format == .table
            if isTable { view.firstPreferences = await client.firstPreferences(in: proposal) }
            let depositors =
                proposal.isOver && isTable
                ? try await client.list(Routes.deposits, id, limit: 100).map(\.value) : nil
            view.names = await view.names.adding(in: depositors ?? [], client, chain)
            let outage = isTable ? try await OutageText.line(proposal, client, chain) : nil
            let earliest = isTable ? try await EarliestVote(client, chain, for: proposal) : .none
            let documents = try await DocumentList(proposal, client)
            options.output.show(documents.adding(to: answer.json), id: String(id)) {
                let own = weights.lines(view, isDetailed: account != nil || options.verbose)
                let next = NextText(
                    view: view, voters: weights.voters, hasVoted: weights.hasVoted,
                    earliest: earliest)
                return view.lines(
                    proposal, documents: documents.lines, own: own, outage: outage, earliest)
                    + next.lines(proposal, depositors: depositors)
            }
        }
    }

    struct Watch: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "watch",
            abstract: "Follow a proposal until it ends; the exit code is 0 if it was executed.",
            discussion: "Example:\n  althing gov watch 1")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @Option(help: "Stop at this status, such as voting or queued.")
        var until: String?

        @Option(help: "Stop after this time with exit code 4, like 5m.")
        var timeout: String?

        @OptionGroup var options: ClientOptions

        func validate() throws {
            let names = ProposalStatus.allCases.map(\.name)
            guard let until, !names.contains(until) else { return }
            let near = didYouMean(until, in: names).map { ": " + $0 } ?? ""
            throw ValidationError("--until `\(until)` is not a proposal status\(near)")
        }

        func run() async throws {
            let (client, chain) = try await options.connect()
            var view = ProposalView(chain, home: options.home)
            view.roundsAmounts = options.output.roundsAmounts
            var live = LiveView(options.output)
            async let _ = client.announceWait()
            let clock = ContinuousClock()
            let deadline = try timeout.map { text in
                clock.now
                    + .milliseconds(
                        Int64(
                            clamping: try DurationHint.parse(
                                text, "--timeout", code: "timeout.invalid")))
            }
            var shown: ProposalJSON?
            while true {
                let answer = try await client.get(Routes.proposal, id)
                let proposal = answer.value
                let status = printable(proposal.status)
                if live != nil {
                    live?.draw(try await lines(proposal, view, client))
                } else if view.isNews(proposal, since: shown) {
                    shown = proposal
                    options.output.show(answer, id: status) {
                        proposal.isOver ? [] : [.text(view.progress(proposal))]
                    }
                }
                if proposal.isOver, live == nil, options.showsNames {
                    let outcome = try await view.knowing(proposal, client).outcome(proposal)
                    Console.write(outcome.map(Line.text))
                }
                if status == until { return }
                if proposal.isOver {
                    guard proposal.status == .executed else {
                        throw CommandError(
                            "gov.\(status)",
                            "proposal \(id) \(Watch.end(status))"
                                + (view.why(proposal).map { ": \($0)" } ?? ""))
                    }
                    return
                }
                if let deadline, clock.now >= deadline {
                    throw CommandError(
                        "gov.timeout",
                        "timed out waiting for proposal \(id): " + Watch.state(status),
                        exit: .timedOut)
                }
                Console.checkReader()
                try await Task.sleep(for: .milliseconds(500))
            }
        }

        /// The tally, and in the end what was executed. The error explains any other end.
        private func lines(_ proposal: ProposalJSON, _ view: ProposalView, _ client: Client)
            async throws -> [Line]
        {
            var lines = view.heading(proposal) + view.tallyLines(proposal)
            guard proposal.isOver else { return lines + view.resultLines(proposal) }
            let view = try await view.knowing(proposal, client)
            if proposal.status == .executed {
                lines += view.actionLines(proposal) + view.resultLines(proposal)
            }
            let depositors = try await client.list(Routes.deposits, id, limit: 100).map(\.value)
            return lines + NextText(view: view).lines(proposal, depositors: depositors)
        }

        private static func state(_ status: String) -> String {
            ProposalStatus(name: status)?.standing ?? status
        }

        /// What became of a proposal that was not executed.
        private static func end(_ status: String) -> String {
            ["expired", "failed"].contains(status) ? "has \(status)" : "was \(status)"
        }
    }
}
