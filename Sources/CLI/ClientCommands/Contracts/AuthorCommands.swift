import ArgumentParser
import CommandSupport
import ContractKit
import Cryptography
import Foundation
import Machine
import Terminal

// What the author of a contract does in its folder.
extension ContractCommand {
    struct New: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "new",
            abstract: "Create a contract project with an example and a test scenario.",
            discussion: """
                Example:
                  althing contract new vault
                """)

        @Argument(help: "The directory to create.") var folder: String
        @OptionGroup var output: OutputOptions

        func run() throws {
            let created = try CommandError.ofKit { try ContractFolder.create(at: folder) }
            // The first `test` finds the image ready, or says why there can be none.
            _ = try? created.build()
            let path = created.path
            output.show(JSON.object(["folder": .string(path)]), id: path) {
                [.sentence("created \(path)")]
            }
            output.note("to try it: " + Shell.command(["contract", "test", folder]))
        }
    }

    struct Build: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "build",
            abstract: "Compile a contract; show its size, digest and methods.",
            discussion: """
                Example:
                  althing contract build vault
                """)

        @Argument(help: "The contract's directory.") var folder = "."
        @OptionGroup var build: BuildOptions
        @OptionGroup var output: OutputOptions

        func run() throws {
            ContractCode(try build.build(ContractFolder(path: folder)).bytes).show(output)
        }
    }

    struct Test: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "test",
            abstract: """
                Run a contract's scenarios on an in-memory ledger, rebuilding it if needed.
                """,
            discussion: """
                Example:
                  althing contract test vault
                """)

        @Argument(help: "The contract's directory.") var folder = "."
        @Flag(help: "Write the actual results into the scenarios.") var update = false
        @Flag(help: "Show the gas and events of each successful call.") var trace = false
        @OptionGroup var build: BuildOptions
        @OptionGroup var output: OutputOptions

        func run() throws {
            let folder = ContractFolder(path: folder)
            let image = try folder.currentImage ?? build.build(folder)
            guard !folder.scenarioPaths.isEmpty else {
                throw CommandError(
                    "contract.no_scenario", "\(folder.path) has no .scenario file", exit: .notFound)
            }
            var failed: [ContractScenario.Mismatch] = []
            for path in folder.scenarioPaths {
                let text = try GivenText.read(fileOrInput: path)
                let report = ContractScenario(text: text).run(
                    own: (folder, image), anyToolchain: build.anyToolchain)
                if update, report.updatedText != text {
                    try report.updatedText.save(as: path)
                }
                show(report, of: path, isUpdated: update && report.updatedText != text)
                failed += report.mismatches.filter { !update || $0.isUnreadable }
            }
            guard !failed.isEmpty else { return }
            throw CommandError(
                "contract.scenario", "\(failed.count) of the scenario lines failed",
                hint: failed.contains(where: \.isUnreadable)
                    ? "fix the line that cannot be parsed"
                    : "if the actual results are correct, record them with --update")
        }

        private func show(_ report: ContractScenario.Report, of path: String, isUpdated: Bool) {
            let json = JSON.object([
                "scenario": .string(path), "calls": .number(report.callCount),
                "trace": JSON(sent: report.trace),
                "mismatches": .array(
                    report.mismatches.map {
                        .object([
                            "line": .number($0.line), "call": .string($0.call),
                            "expected": .string($0.expected), "found": .string($0.found),
                        ])
                    }),
            ])
            let count = report.mismatches.count { !update || $0.isUnreadable }
            let result = count > 0 ? "\(count) failed" : isUpdated ? "updated" : "ok"
            var lines: [Line] = []
            for step in trace ? report.trace : [] {
                lines.append(.text(printable("\(path):\(step.line): \(step.call)")))
                lines.append(.field("gas", "\(step.gas)"))
                lines += step.events.map { Line.field("event", printable($0)) }
            }
            for step in report.mismatches {
                lines.append(.text(printable("\(path):\(step.line): \(step.call)")))
                lines.append(.field("expected", printable(step.expected)))
                lines.append(.field("found", printable(step.found)))
            }
            output.show(json, id: path) {
                lines + [.text(printable("\(path): \(report.callCount) calls, \(result)"))]
            }
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Verify that a deployed contract matches its source.",
            discussion: """
                Example:
                  althing contract verify $vault vault
                """)

        @Argument(help: "The contract's address, or a code digest from a proposal.") var contract:
            String
        @Argument(help: ContractCode.help) var code: String
        @OptionGroup var build: BuildOptions
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let found = try await codeDigest()
            let built = try await ContractCode(named: code, build, options, isStrict: false).digest
            guard built == found || isFromEarlierRelease(found) else {
                throw CommandError(
                    "contract.differs", "the deployed code is \(found), but \(code) is \(built)",
                    hint: "build with the same sources, SDK and toolchain as the author")
            }
            let modified = ContractFolder(path: code).modifiedSDKFiles
            if !modified.isEmpty {
                Console.note(
                    "warning: the SDK differs from this release's in "
                        + printable(modified.joined(separator: ", "))
                        + ". Review these files too: they can change what the contract does.")
            }
            let json = JSON.object([
                "code": .string(found.hex), "modifiedSDK": .array(modified.map { .string($0) }),
            ])
            options.output.show(json, id: found.hex) {
                [.sentence("the on-chain code matches \(code)"), .field("code", "\(found)")]
            }
        }

        private func isFromEarlierRelease(_ digest: Digest) -> Bool {
            var folder = ContractFolder(path: code)
            folder.isStrict = false
            let earlier =
                StandardContract(rawValue: code)?.earlierCodes
                ?? folder.imageWithEarlierSDK(anyToolchain: build.anyToolchain)
                .map { [Digest(.code, $0.bytes).hex] }
            guard earlier?.contains(digest.hex) == true else { return false }
            Console.note("note: this is \(printable(code)) as an earlier release built it")
            return true
        }

        private func codeDigest() async throws -> Digest {
            if let digest = Digest(hex: contract) { return digest }
            return try await CallDesk(options).contract(contract).code.digest
        }
    }
}
