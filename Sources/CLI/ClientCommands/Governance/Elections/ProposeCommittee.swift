import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension ProposeCommand {
    struct SeatingOptions: ParsableArguments {
        @Argument(help: "The committee's name. The proposal creates the committee if needed.")
        var name: String

        @Option(help: "The approvals that a motion needs (default: a simple majority).")
        var threshold: UInt8?

        @Option(help: "The term of office from the seating, like 365d (default: no limit).")
        var term: String?

        func validate() throws {
            guard Committee.isValid(name: name) else {
                throw ValidationError(
                    "a committee's name has up to \(Committee.nameBytesMax) lowercase letters, "
                        + "digits or hyphens, and starts with a letter")
            }
        }

        func threshold(of seats: Int) -> UInt8 { threshold ?? UInt8(clamping: seats / 2 + 1) }

        func termMilliseconds() throws -> UInt64 {
            try term.map { try PeriodText.parse($0, "--term") } ?? 0
        }

        func warnIfTermIsDropped(_ builder: TransactionBuilder) async throws {
            let address = builder.chain.text(Committee.address(electedAs: name))
            guard term == nil, builder.chain.revision.hasCommittees,
                try await builder.client.find(Routes.committee, address)?.termEndMs != nil
            else { return }
            builder.warn([
                "\(name) has a limited term, but this proposal makes it unlimited; "
                    + "add --term to keep a limit"
            ])
        }
    }

    struct Elect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "election", abstract: "Elect a committee from self-nominated candidates.",
            discussion: """
                Candidates join with `gov stand`. The winners replace all sitting members.

                Example:
                  althing gov propose election board --seats 5 --threshold 3 --term 365d \\
                    --nominations 7d --from alice
                """)

        static let defaultNominations = 7 * Milliseconds.day

        @OptionGroup var seating: SeatingOptions

        @Option(help: "The number of seats, from 1 to 16.")
        var seats: UInt8

        @Option(help: "How long candidates can stand, from 1d to 14d (default: 7d).")
        var nominations: String?

        @OptionGroup var options: Options

        func validate() throws {
            guard options.discuss == nil else {
                throw ValidationError("for an election, use --nominations instead of --discuss")
            }
            guard plan(term: 0).hasValidSeats else {
                throw ValidationError(
                    "--seats must be 1 to \(Roster.membersMax), and --threshold a majority of them")
            }
        }

        func run() async throws {
            let plan = plan(term: try seating.termMilliseconds())
            let proposer = try await Proposer(options)
            try await seating.warnIfTermIsDropped(proposer.builder)
            try await proposer.submit(
                [.committee(.elect(plan))], title: "Elect the committee \(plan.name)",
                nominations: nominations.map { try DurationHint.parse($0, "--nominations") })
        }

        private func plan(term: UInt64) -> ElectionPlan {
            ElectionPlan(
                name: seating.name, seats: seats, threshold: seating.threshold(of: Int(seats)),
                term: term)
        }
    }

    struct Appoint: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "appoint", abstract: "Seat named members on an elected committee.",
            discussion: """
                The members replace all sitting members, and start a new term.

                Example:
                  althing gov propose appoint audit --members bob,carol,dave --threshold 2 \\
                    --from alice
                """)

        @OptionGroup var seating: SeatingOptions

        @Option(help: "1 to 16 comma-separated accounts.")
        var members: String

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let accounts = try members.split(separator: ",").map {
                try proposer.builder.address(named: String($0))
            }
            let roster = try Roster.checked(
                accounts, threshold: seating.threshold(of: accounts.count))
            try await seating.warnIfTermIsDropped(proposer.builder)
            let appointment = Appointment(
                name: seating.name, roster: roster, term: try seating.termMilliseconds())
            try await proposer.submit(
                [.committee(.appoint(appointment))], title: "Appoint the committee \(seating.name)")
        }
    }
}
