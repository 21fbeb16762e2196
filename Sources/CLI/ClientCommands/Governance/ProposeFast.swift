import API
import ArgumentParser
import Chain
import Codec
import CommandSupport
import Cryptography
import Terminal
import Texts

extension ProposeCommand {
    struct Pause: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "pause", abstract: "Pause a module for up to 7 days.",
            discussion: """
                Modules are transfers, staking, assets, streams and contracts. Pausing transfers \
                or assets also pauses contracts.

                Example:
                  althing gov propose pause transfers 2d --from alice
                """)

        @Argument(help: "The module.")
        var module: String

        @Argument(help: "The duration, like 2d.")
        var duration: String

        @OptionGroup var options: Options

        func run() async throws {
            let module = try PausableModule(argument: module)
            guard let milliseconds = try? DurationText.parse(duration),
                (1...ModulePause.durationMax).contains(milliseconds)
            else {
                throw CommandError(
                    "pause.duration", "`\(duration)` is not a duration of at most 7 days",
                    hint: DurationHint.of(duration) ?? "use a duration such as 2d or 12h",
                    exit: .usage)
            }
            try await Proposer(options).submit(
                [.pause(ModulePause(module: module, duration: milliseconds))],
                title: "Pause \(module.name) for \(DurationText.print(milliseconds))")
        }
    }

    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume", abstract: "Resume a paused module early.",
            discussion: "Example:\n  althing gov propose resume transfers --from alice")

        @Argument(help: "The module.")
        var module: String

        @OptionGroup var options: Options

        func run() async throws {
            let module = try PausableModule(argument: module)
            try await Proposer(options).submit([.resume(module)], title: "Unpause \(module.name)")
        }
    }

    struct CancelQueued: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel", abstract: "Cancel a passed proposal during its timelock.",
            discussion: """
                To cancel several proposals in one vote, use `gov propose custom`. From protocol \
                version 4, targets that have ended by then are skipped.

                Example:
                  althing gov propose cancel 1 --from alice
                """)

        @Argument(help: "The number of the proposal to cancel.")
        var id: UInt64

        @OptionGroup var options: Options

        func run() async throws {
            try await Proposer(options).submit(
                [.cancelQueued(ProposalID(id))], title: "Cancel proposal \(id)")
        }
    }

    struct Custom: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "custom", abstract: "Propose any actions, from a file.",
            discussion: """
                Write the file by hand, or start from the output of `--dry-run -o json`. `althing \
                gov kinds` lists the action types and their fields. Amounts include their unit. An \
                account can be a name, and a recipient can be a @group. For an election, a \
                top-level "nominations" sets the period, like "7d".

                Examples:
                  althing gov propose spend bob 5alt --from alice --dry-run -o json > p.json
                  althing gov propose custom --file p.json --from alice

                  {"title": "Pay the gardeners", "body": "They did well.",
                   "actions": [{"type": "spend",
                                "payments": [{"recipient": "carol", "amount": "5alt"}]}],
                   "conditions": [{"type": "treasuryAtLeast", "amount": "100alt"}]}
                """)

        @OptionGroup var options: Options

        func validate() throws {
            guard options.file != nil else { throw ValidationError("--file is required") }
        }

        func run() async throws {
            let proposer = try await Proposer(options)
            let path = options.file ?? ""
            let draft = try await proposer.read(file: path)
            guard let title = options.title ?? draft.title else {
                throw CommandError(
                    "proposal.file", "\(path): title: the field is missing",
                    hint: "add it, or pass --title", exit: .usage)
            }
            let own = options.body != nil || options.bodyFile != nil
            try await proposer.submit(
                draft.decisions, conditions: draft.conditions, title: title,
                body: own ? try options.bodyText(isFileBody: false) : draft.body ?? "",
                deposit: draft.deposit, nominations: draft.nominations)
        }
    }
}

/// A draft from what a dry run printed.
enum PrintedDraft {
    /// Only the encoded transaction is read, so an edit to the readable copy would be ignored.
    static func checkUnedited(
        _ json: JSON, _ draft: ProposalDraft, name: String, _ chain: ChainInfo
    ) throws {
        let simulation = json["motionSimulation"] ?? json["simulation"]
        guard let printed = simulation?["proposals"]?.items?.first else { return }
        let encoded = JSON(sent: ActionJSON(.submitProposal(draft), chain.description))
        let shown = ["title", "body", "actions", "conditions"].filter { printed[$0] != nil }
        guard shown.allSatisfy({ agrees(printed[$0], with: encoded[$0] ?? .null) }),
            agrees(printed.addingStreamDates(), with: printed)
        else {
            throw CommandError(
                "proposal.file",
                "\(name) is edited dry-run output, which cannot be submitted",
                hint: "repeat the dry run with the new values, or write a proposal file: "
                    + "`althing gov kinds` shows its fields", exit: .usage)
        }
    }

    /// Null stands for a guard that the chain fills in.
    private static func agrees(_ printed: JSON?, with encoded: JSON) -> Bool {
        if case .object(let members) = encoded {
            return members.allSatisfy { agrees(printed?[$0.name], with: $0.value) }
        }
        guard let items = encoded.items else {
            return encoded.isNull || printed?.compact == encoded.compact
        }
        let others = printed?.items ?? []
        return others.count == items.count && zip(others, items).allSatisfy { agrees($0, with: $1) }
    }

    static func parse(_ bytes: [UInt8], name: String) throws -> (
        draft: ProposalDraft, nominations: UInt64?
    ) {
        let malformed = CommandError(
            "proposal.file", "\(name) is not a proposal's `--dry-run -o json` output",
            exit: .usage)
        guard let json = try? JSON(parsing: bytes),
            let unsigned = json["unsigned"]?.text.flatMap({ [UInt8](hex: $0) }),
            let transaction = try? Transaction(decoding: unsigned)
        else { throw malformed }
        var actions = transaction.actions
        if case .committee(.open(let motion, _)) = actions.first { actions = motion.actions }
        for case .submitProposal(let draft) in actions { return (draft, nil) }
        for case .community(.propose(let submission, let period)) in actions
        where submission.draft.decisions.election != nil && submission.documents.isEmpty {
            return (submission.draft, period)
        }
        for case .community(let action) in actions where action.submission != nil {
            throw CommandError(
                "proposal.file", "\(name) is the dry run of a draft, revision or ranked proposal",
                hint: "create the file from an ordinary proposal, without --discuss or --revises",
                exit: .usage)
        }
        guard actions.contains(where: { $0.proposalDraft != nil }) else {
            throw malformed
        }
        throw CommandError(
            "proposal.file", "\(name) refers to documents that it does not contain",
            hint: "create the file without --attach, and pass --attach to this command",
            exit: .usage)
    }
}
