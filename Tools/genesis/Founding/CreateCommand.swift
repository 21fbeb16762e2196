import ArgumentParser
import Chain
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import ListReader
import Terminal
import Texts

extension GenesisCommand {
    /// Every run rebuilds the genesis from the answers, the list and the entries, so an interrupted
    /// run leaves no progress to recover.
    struct Create: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create", abstract: "Found a chain from a member list. Start here.",
            discussion: """
                Asks for any missing option, derives deposits, self-bonds and quorums, and writes \
                instructions for the validator operators to the current directory. Run it again \
                to collect their entries and finish the genesis. It remembers your answers; pass \
                a flag to change one.

                The list's columns are name, email, address and amount. Members get an address \
                from `althing keys new`; rows without one get an invitation link.

                Example:
                  althing genesis create
                """)

        private static let draft = "draft.json"
        private static let instructions = "operators.txt"
        private static let entries = "entries"
        private static let genesis = "genesis.json"
        private static let links = GenesisLinks.defaultPath(beside: genesis)

        @Flag(help: "Change a finished genesis. Use this only before launch.")
        var replace = false

        @OptionGroup var flags: FoundingAnswers

        func run() throws {
            var saved = try FoundingAnswers.saved()
            // A newer binary must not change the rules of a founding that is under way.
            if let old = try? GenesisFile.read(Self.draft), old.revision != .newest {
                let version = saved?.protocolVersion ?? "\(old.revision.rawValue)"
                saved?.protocolVersion = version
            }
            let outputs = [
                Self.genesis, Self.links, Self.draft, Self.instructions, WebHost.instructionsFile,
                WebHost.proxyFile,
            ]
            if saved == nil, let file = outputs.first(where: exists) {
                throw CommandError(
                    "file.exists", "\(file) already exists; nothing was changed",
                    hint: "run this command in a new directory", exit: .refused)
            }
            var interview = try FoundingInterview(flags: flags, saved: saved)
            let plan = try interview.plan(issuedBond: issuedBond)
            var genesis = plan.draft
            let names = (try? FileManager.default.contentsOfDirectory(atPath: Self.entries)) ?? []
            let files = Collect.files(of: names)
            if let old = plan.replacedBond {
                Console.note(
                    "warning: the self-bond of \(genesis.print(old)) no longer fits the list and "
                        + "the parameters, and is now \(genesis.print(plan.selfBond)); send the "
                        + "operators the new \(Self.instructions), and ask for new entries")
            }
            let usable = files.entries.filter { fits($0, plan) }
            if !usable.isEmpty {
                var collect = try Collect.parse([Self.entries])
                collect.balance = genesis.print(plan.operatorBalance)
                genesis = try collect.adding(usable, to: genesis)
            }
            for name in files.others { Console.note("skipped \(Self.entries)/\(name): not .json") }
            if genesis.validators.count < plan.validators {
                try wait(with: genesis, plan, interview.answers)
            } else {
                try finish(genesis, plan, interview.answers)
            }
        }

        /// The instructions are the record of what the operators were told to sign.
        private var issuedBond: String? {
            let text = try? GivenText.read(file: Self.instructions)
            return text?.firstMatch(of: /--self-bond (\S+)/).map { String($0.1) }
        }

        /// A self-bond is new tokens, and members' stake is assigned to the validators unasked.
        private func fits(_ name: String, _ plan: FoundingPlan) -> Bool {
            let (path, draft) = ("\(Self.entries)/\(name)", plan.draft)
            // Collecting reports an unreadable entry.
            guard let entry = try? GenesisFile.readEntry(path) else { return true }
            let problem: String
            if entry.selfBond < draft.parameters.minSelfBond {
                let minimum = draft.print(draft.parameters.minSelfBond)
                problem = "its self-bond is below the \(minimum) that this list needs"
            } else if entry.selfBond > plan.selfBond {
                problem =
                    "its self-bond of \(draft.print(entry.selfBond)) exceeds the planned "
                    + draft.print(plan.selfBond)
            } else if entry.commission > GenesisAdvice.usualCommissionMax {
                problem = "its commission of \(entry.commissionText) exceeds 20%"
            } else {
                return true
            }
            Console.note(
                "skipped \(printable(path)): \(problem); ask for a new entry from "
                    + "\(Self.instructions), with the same key")
            return false
        }

        private func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: path) }

        private func wait(with genesis: Genesis, _ plan: FoundingPlan, _ answers: FoundingAnswers)
            throws
        {
            try save(plan, answers)
            plan.list.summary.forEach(Console.note)
            Console.write(plan.explanation)
            review(genesis, plan)
            plan.majorityWarning.map(Console.note)
            let advice = GenesisAdvice(genesis)
            Console.note(advice.lines(for: advice.treasuryWarnings))
            if exists(Self.genesis) { Console.note("warning: \(Self.genesis) was not updated") }
            show(
                [
                    "", "Next: send \(Self.draft) and \(Self.instructions) to the operators.",
                    "Put their entries in \(Self.entries)/, then run: "
                        + Shell.command(["genesis", "create"]),
                ] + hosting(answers))
        }

        private func finish(_ collected: Genesis, _ plan: FoundingPlan, _ answers: FoundingAnswers)
            throws
        {
            let lock = FileLock.editing(Self.genesis)
            defer { lock.release() }
            var genesis = collected
            let old = exists(Self.genesis) ? try GenesisFile.read(Self.genesis) : nil
            // The importer refuses other links, so a rehearsal's secrets never get real funds.
            if let old, old.chainID == genesis.chainID, old.kind == genesis.kind {
                guard replace || old.invitations.isEmpty || exists(Self.links) else {
                    throw CommandError(
                        "genesis.links_missing", "the links file \(Self.links) is missing",
                        hint: "restore it. Before launch, --replace creates new secrets and a new "
                            + "genesis, which invalidates the earlier links", exit: .notFound)
                }
                (genesis.invitations, genesis.committees) = (old.invitations, old.committees)
                let committees = old.committees.map(\.committee)
                genesis.accounts += old.accounts.filter { committees.contains($0.address) }
            }
            let links = try AddAccounts(founding: answers).add(plan.list, to: &genesis).links
            let problems = genesis.check().map(ProblemText(genesis).line)
            guard problems.isEmpty else { throw GenesisFile.invalid("the genesis", problems) }
            if let old, old.hash != genesis.hash, !replace {
                throw CommandError(
                    "genesis.finished",
                    "this would change the finished \(Self.genesis):\n  "
                        + GenesisFile.list(differences(old.json, genesis.json)),
                    hint: "if the chain has not launched, add --replace and send the new genesis "
                        + "to the operators; nothing was changed", exit: .refused)
            }
            try save(plan, answers)
            // Secrets come before the genesis that funds them, and complete links only after it.
            try links?.save(for: genesis)
            try GenesisFile.write(genesis, to: Self.genesis)
            try links?.save(for: genesis, page: answers.page)
            plan.list.summary.forEach(Console.note)
            review(genesis, plan)
            try Check.parse([]).run()
            links?.warnings(for: genesis).forEach(Console.note)
            show(
                ["", "Next: send \(Self.genesis) to the operators, and tell them its hash."]
                    + hosting(answers))
            guard !genesis.invitations.isEmpty else { return }
            show(["At launch, send each invited member their link from \(Self.links)."])
        }

        private func save(_ plan: FoundingPlan, _ answers: FoundingAnswers) throws {
            try answers.save()
            try GenesisFile.write(plan.draft, to: Self.draft)
            try GenesisFile.write(plan.instructions, to: Self.instructions)
            try? DurableFile.createDirectory(Self.entries, access: .shared)
            guard let host = answers.page.flatMap(WebHost.init) else { return }
            try GenesisFile.write(host.instructions, to: WebHost.instructionsFile)
            try GenesisFile.write(host.proxyConfiguration, to: WebHost.proxyFile)
        }

        private func hosting(_ answers: FoundingAnswers) -> [String] {
            guard let page = answers.page.map(printable) else {
                return ["For instructions on serving the web app, add --page URL."]
            }
            let who = answers.webHost.map(printable) ?? "You"
            let task = "\(who) must serve the web app at \(page)"
            guard WebHost(page: page) != nil else {
                return ["\(task); see \"Serve a public API\" in the manual."]
            }
            return [
                "\(task); the steps are in \(WebHost.instructionsFile) and \(WebHost.proxyFile)."
            ]
        }

        private func review(_ genesis: Genesis, _ plan: FoundingPlan) {
            let names = genesis.validators.map {
                ", \(printable($0.moniker)) (\($0.commissionText) commission)"
            }.sorted()
            Console.write([
                .field("entries", "\(names.count) of \(plan.validators)" + names.joined())
            ])
            for entry in genesis.validators where entry.selfBond != plan.selfBond {
                let warning =
                    "warning: \(printable(entry.moniker)) takes a self-bond of "
                    + "\(genesis.print(entry.selfBond)) instead of the planned "
                    + genesis.print(plan.selfBond)
                Console.note([.text(warning)])
            }
            if genesis.hasMainnetRules, genesis.time.advanced(by: Milliseconds.hour) < .now {
                Console.note("warning: the launch time has passed; --time changes it")
            }
            GenesisAdvice(genesis).draftWarning.map(Console.note)
        }

        private func show(_ lines: [String]) {
            Console.write(lines.map { Line.text($0).hint })
        }
    }
}

extension GenesisCommand.AddAccounts {
    init(founding answers: FoundingAnswers, list path: String = "") throws {
        self = try .parse(["list", "--replace", "--remove-unlisted"])
        file = Home.expanded(path)
        stake = answers.stakeShare
        listOptions = answers.list
    }
}
