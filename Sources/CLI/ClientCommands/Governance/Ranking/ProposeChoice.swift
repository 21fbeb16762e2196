import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension ProposeCommand {
    struct Choice: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "choice",
            abstract: "Hold a ranked vote; only the winning option executes.",
            discussion: """
                An option's file is the output of another `gov propose` command with `--dry-run \
                -o json`, or a file for `gov propose custom`. Its title and body are ignored. \
                Voters can always choose `none`.

                Examples:
                  althing gov propose choice "Which logo?" --option raven --option oak \\
                    --from alice
                  althing gov propose spend bob 40alt --from alice --dry-run -o json > a.json
                  althing gov propose spend carol 60alt --from alice --dry-run -o json > b.json
                  althing gov propose choice Audit --option a=a.json --option b=b.json \\
                    --from alice
                """)

        @Argument(help: "The question.")
        var question: String

        @Option(name: .customLong("option"), help: "LABEL or LABEL=FILE; repeat 2 to 8 times.")
        var choices: [String] = []

        @OptionGroup var options: Options

        func validate() throws {
            guard options.title == nil else {
                throw ValidationError("pass the question or --title, not both")
            }
            if let file = choices.first(where: { !$0.contains("=") && $0.hasSuffix(".json") }) {
                throw ValidationError(
                    "`\(printable(file))` needs a label; write --option LABEL=FILE"
                )
            }
            do {
                try choices.map { ProposalOption(Self.label(of: $0)) }.check(actionCount: 0)
            } catch {
                guard case .optionLabel(let number) = error else {
                    throw ValidationError("pass --option 2 to 8 times")
                }
                throw ValidationError(
                    "option \(number) needs a unique label of up to 64 bytes, without commas or "
                        + "outer spaces; `none`, `rest` and #1 to #8 are reserved")
            }
        }

        func run() async throws {
            let proposer = try await Proposer(options)
            var (files, list) = ([DraftFile](), [ProposalOption]())
            for choice in choices {
                let file =
                    choice.contains("=")
                    ? try await proposer.read(file: choice.afterEqualSign) : nil
                let count = UInt8(clamping: file?.decisions.count ?? 0)
                list.append(ProposalOption(Self.label(of: choice), actionCount: count))
                if let file { files.append(file) }
            }
            let decisions = files.flatMap(\.decisions)
            guard decisions.count <= ProposalDraft.decisionsMax else {
                throw CommandError(
                    "proposal.file",
                    "all options together can have \(ProposalDraft.decisionsMax) actions, but "
                        + "these have \(decisions.count)", exit: .usage)
            }
            guard Set(files.map(\.conditions)).count <= 1 else {
                throw CommandError(
                    "proposal.file", "the option files have different conditions",
                    hint: "all options share their conditions; remove them and pass --only-if",
                    exit: .usage)
            }
            try await proposer.submit(
                decisions, choices: list, conditions: files.first?.conditions ?? [], title: question
            )
        }

        private static func label(of choice: String) -> String {
            String(choice.prefix { $0 != "=" })
        }
    }
}
