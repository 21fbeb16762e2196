import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

/// `althing committee`: accounts whose signers are other accounts (<doc:Committees>).
package struct CommitteeCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "committee",
        abstract: "Manage committees and their shared queue of pending transactions (motions).",
        discussion: "To open a motion, add --as COMMITTEE to a command that sends a transaction.",
        subcommands: [
            Create.self, List.self, Show.self, Queue.self, ShowMotion.self, Approve.self,
            Reject.self, Execute.self, ExecuteDue.self, Withdraw.self, Resign.self, SetMembers.self,
            Waiting.self, Object.self,
        ])

    package init() {}

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List committees.",
            discussion: "Example:\n  althing committee list --member bob")

        @Option(help: "Only the committees that list this account.") var member: String?
        @Flag(help: "Only elected committees.") var elected = false
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            var query = elected ? [("elected", "1")] : []
            if let member {
                query = [("member", chain.text(try chain.address(member, home: options.home)))]
            }
            let all = try await client.list(
                Routes.committees, query: query, limit: CommitteeLookup.listMax)
            options.output.show(
                list: all.filter { $0.elected || !elected }, id: { printable($0.address) },
                header: ["name", "threshold", "motions", "address"]
            ) {
                let state =
                    $0.frozen
                    ? "frozen"
                    : $0.termEnded
                        ? "term ended"
                        : $0.suspendedUntilMs != nil ? "suspended" : "\($0.queue.count) open"
                return [
                    $0.value.markedName, "\($0.threshold) of \($0.members.count)", state,
                    printable($0.address),
                ]
            }
            if all.count == CommitteeLookup.listMax {
                Console.note("there may be more; narrow the list with --member or --elected")
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show a committee's members, balances and open motions.",
            discussion: "Example:\n  althing committee show crew")

        @Argument(help: "The committee's name or address.") var committee: String
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            // A script might use the address from -q as a recipient.
            let found = try await CommitteeLookup(client, chain, home: options.home)
                .find(committee, requiresActive: options.quiet)
            let account = try await client.get(Routes.account, found.address.text)
            let names = await options.names(in: found.value, client, chain)
            options.output.show(found, id: printable(found.address)) {
                [Line.field("address", printable(found.address))]
                    + CommitteeText(chain: chain, names: names).lines(found.value)
                    + chain.texts(account.balances).map { Line.field("balance", $0) }
                    + names.warnings(about: found.address.text)
            }
        }
    }

    struct Queue: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "queue", abstract: "List a committee's open motions.",
            discussion: "Example:\n  althing committee queue crew")

        @Argument(help: "The committee's name or address.") var committee: String
        @Flag(help: "Include ended motions.") var all = false
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let found = try await CommitteeLookup(client, chain, home: options.home).find(committee)
            let motions = try await client.motions(of: found.value, includingEnded: all)
            let names = await options.names(in: motions.map(\.author), client, chain)
            if options.showsNames {
                Console.note([.text("\(found.value.markedName), \(printable(found.address))")])
            }
            let shown = options.showsNames ? motions.suffix(50).map(\.value) : []
            let outlooks = await client.outlooks(of: shown)
            let totals = try await client.outflowTotals(of: shown, chain)
            options.output.show(
                list: motions, id: { "\($0.id)" },
                header: ["motion", "title", "pays", "status", "approvals", "deadline", "author"]
            ) {
                let facts = outlooks[$0.id]?.first
                let limits = [facts?.deadline?.time ?? $0.expires, $0.value.wait?.lapse]
                // The format sorts by time.
                let deadline = limits.compactMap { $0.map(WhenText.time) }.min() ?? ""
                return [
                    "\($0.id)", printable($0.title), totals[$0.id] ?? "-",
                    $0.value.statusText(outlooks[$0.id]), $0.value.approvalsText,
                    $0.status == .open ? String(deadline.prefix(10)) : "-",
                    names.short($0.author.text),
                ]
            }
        }
    }

    struct ShowMotion: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "motion", abstract: "Review a motion's actions, votes and dry run.",
            discussion: "Example:\n  althing committee motion 1")

        @Argument(help: "The motion's number.") var id: UInt64
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let motion = try await client.motion(MotionID(id))
            var review = MotionReview(
                NameBook(chain, home: options.home), client, chain, home: options.home)
            try await review.add(motion.value, executor: nil)
            options.output.show(motion, id: "\(id)") { review.lines }
            for warning in review.warnings { Console.note("warning: " + warning) }
            guard motion.wait?.ended == false, options.showsNames else { return }
            Console.note(
                "to object: " + NextCommand.text(["committee", "object", "\(id)"], from: ["NAME"]))
        }
    }
}

extension Client {
    /// Oldest first.
    func motions(of committee: CommitteeJSON, includingEnded: Bool = false) async throws
        -> [Answered<MotionJSON>]
    {
        let query = includingEnded ? [("archived", "1")] : [("status", "open")]
        return try await list(
            Routes.committeeMotions, committee.address.text, query: query, limit: 10_000
        ).reversed()
    }

    /// What each open motion pays, from its proven actions.
    fileprivate func outflowTotals(of motions: [MotionJSON], _ chain: ChainInfo) async throws
        -> [MotionID: String]
    {
        var book = AssetBook(chain)
        var texts: [MotionID: String] = [:]
        for motion in motions where motion.status == .open {
            guard let content = try await find(Routes.motion, motion.id)?.checkedContent(chain)
            else { continue }
            let totals = content.outflows.map(\.funds).totals
            book = try await book.adding(totals.map(\.asset), self)
            texts[motion.id] =
                totals.isEmpty
                ? chain.text(.zero)
                : totals.map { book.text($0.amount, of: $0.asset) }.joined(separator: ", ")
        }
        return texts
    }

    /// For display: a motion that left the state before version 5 has no proof.
    fileprivate func motion(_ id: MotionID) async throws -> Answered<MotionJSON> {
        do {
            return try await get(Routes.motion, id)
        } catch let error as CommandError where error.exit == .notFound && isChecked {
            guard let found = try? await unverified(Routes.motion, id),
                found.unmarked(.checkedLocally).endedHeight != nil
            else { throw error }
            return found.marked
        }
    }
}

extension ClientOptions {
    /// An account that a command only displays, so it may also be one of the user's committees.
    func account(toInspect text: String, _ client: Client, _ chain: ChainInfo) async throws
        -> Address
    {
        do {
            return try chain.address(text, home: home)
        } catch let error as CommandError where error.exit == .notFound && showsNames {
            // Only in a table: a script might use the address as a recipient.
            guard let found = try? await CommitteeLookup(client, chain, home: home).find(text)
            else { throw error }
            Console.note("showing the committee \(found.value.markedName)")
            return try chain.address(found.address)
        }
    }
}
