import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension ProposeCommand {
    struct SeatingOptions: ParsableArguments {
        @Argument(help: "The committee's name. The proposal creates the committee if needed.")
        var name: String

        @Option(help: "The approvals that a motion needs (default: the present number if it fits).")
        var threshold: UInt8?

        @Option(
            help: """
                The term of office from the seating, like 365d (default: no limit, or the rest of \
                the present term when you fill a vacancy).
                """)
        var term: String?

        func validate() throws {
            guard Committee.isValid(name: name) else {
                throw ValidationError(
                    "a committee's name has up to \(Committee.nameBytesMax) lowercase letters, "
                        + "digits or hyphens, and starts with a letter")
            }
        }

        func sitting(_ builder: TransactionBuilder) async throws -> CommitteeJSON? {
            guard builder.chain.revision.hasCommittees else { return nil }
            let address = builder.chain.text(Committee.address(electedAs: name))
            return try await builder.client.find(Routes.committee, address)
        }

        /// - Parameter fits: whether the sitting threshold suits the new number of seats.
        func threshold(of seats: Int, _ sitting: CommitteeJSON?, fits: (UInt8) -> Bool) -> UInt8 {
            threshold ?? sitting.flatMap { fits($0.threshold) ? $0.threshold : nil }
                ?? UInt8(clamping: seats / 2 + 1)
        }

        func termMilliseconds() throws -> UInt64 {
            try term.map { try PeriodText.parse($0, "--term") } ?? 0
        }

        func warnIfTermIsDropped(of sitting: CommitteeJSON?, _ builder: TransactionBuilder) {
            guard term == nil, sitting?.termEndMs != nil else { return }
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
                Candidates join with `gov stand`. Voters name everyone they accept, and each \
                winner must pass as in a yes/no vote. The winners replace all sitting members.

                Example:
                  althing gov propose election board --seats 5 --threshold 3 --term 365d \\
                    --nominations 7d --from alice
                """)

        static let defaultNominations = 7 * Milliseconds.day

        @OptionGroup var seating: SeatingOptions

        @Option(help: "The number of seats, from 1 to 16 (default: the present number).")
        var seats: UInt8?

        @Option(help: "How long candidates can stand, from 1d to 14d (default: 7d).")
        var nominations: String?

        @OptionGroup var options: Options

        func validate() throws {
            guard options.discuss == nil else {
                throw ValidationError("for an election, use --nominations instead of --discuss")
            }
            if seats != nil { _ = try plan(for: nil, term: 0) }
        }

        func run() async throws {
            let term = try seating.termMilliseconds()
            let proposer = try await Proposer(options)
            let sitting = try await seating.sitting(proposer.builder)
            let plan = try plan(for: sitting, term: term)
            seating.warnIfTermIsDropped(of: sitting, proposer.builder)
            try await proposer.submit(
                [.committee(.elect(plan))], title: "Elect the committee \(plan.name)",
                nominations: nominations.map { try DurationHint.parse($0, "--nominations") })
        }

        private func plan(for sitting: CommitteeJSON?, term: UInt64) throws -> ElectionPlan {
            // Without a recorded number, resignations may have left fewer members than seats.
            let present = sitting.map {
                $0.seats ?? max($0.threshold, UInt8(clamping: $0.members.count))
            }
            guard let seats = seats ?? present else {
                throw ValidationError("\(seating.name) is a new committee, so pass --seats")
            }
            func plan(_ threshold: UInt8) -> ElectionPlan {
                ElectionPlan(name: seating.name, seats: seats, threshold: threshold, term: term)
            }
            let chosen = plan(seating.threshold(of: Int(seats), sitting) { plan($0).hasValidSeats })
            guard chosen.hasValidSeats else {
                throw ValidationError(
                    "--seats must be 1 to \(Roster.membersMax), and --threshold a majority of them")
            }
            return chosen
        }
    }

    struct Appoint: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "appoint", abstract: "Seat named members on an elected committee.",
            discussion: """
                The members replace all sitting members. To fill a vacancy, list those who stay too.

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
            let sitting = try await seating.sitting(proposer.builder)
            // A threshold that was a majority must not become a minority of a larger committee.
            let threshold = seating.threshold(of: accounts.count, sitting) {
                $0 <= accounts.count
                    && (accounts.count <= sitting?.members.count ?? 0 || $0 > accounts.count / 2)
            }
            let roster = try Roster.checked(accounts, threshold: threshold)
            let rest = try await restOfTerm(of: sitting, filledBy: roster, proposer.builder)
            if rest == nil { seating.warnIfTermIsDropped(of: sitting, proposer.builder) }
            let appointment = Appointment(
                name: seating.name, roster: roster, term: try rest ?? seating.termMilliseconds())
            try await proposer.submit(
                [.committee(.appoint(appointment))], title: "Appoint the committee \(seating.name)",
                effects: rest == nil
                    ? [] : ["this fills a vacancy, so the term ends at about the same time as now"])
        }

        /// What is left of the present term at the seating; nil unless this fills a vacancy.
        private func restOfTerm(
            of sitting: CommitteeJSON?, filledBy roster: Roster, _ builder: TransactionBuilder
        ) async throws -> UInt64? {
            let chain = builder.chain
            guard seating.term == nil, let sitting, let end = sitting.termEndMs,
                try sitting.structure(chain).hasVacancyFilled(by: roster)
            else { return nil }
            let row = sitting.tracks.compactMap(\.value).reduce(chain.parameters.row(.people)) {
                $0.strictest(chain.parameters.row($1))
            }
            let discussion = try options.discuss.map { try DurationHint.parse($0, "--discuss") }
            let start = try await chain.now(builder.client).advanced(by: discussion ?? 0)
                .advanced(by: row.period).advanced(by: row.delay)
            guard start < end else { return nil }
            return ((end.value - start.value) / Milliseconds.minute + 1) * Milliseconds.minute
        }
    }
}
