import ArgumentParser
import Testing

@testable import ClientCommands
@testable import althing

@Suite struct HelpLayoutTests {
    private let layout = HelpLayout(columns: 80)

    private func help(_ command: any ParsableCommand.Type) -> String {
        layout.arrange(Althing.helpMessage(for: command, columns: 80))
    }

    @Test func `the help for voting fits a screen, with its own options first`() {
        let lines = help(GovernanceCommand.Vote.self)
            .split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.count <= 45)
        #expect(lines.allSatisfy { $0.count <= 80 })
        #expect(
            lines.filter { $0.contains("OPTIONS") } == [
                "OPTIONS:", "TRANSACTION OPTIONS:", "GENERAL OPTIONS:",
                "MORE OPTIONS (see `althing help options`):",
            ])
    }

    @Test func `every line of the parser's help is in the command's help or a shared page`() {
        let shared = Set((help(Althing.self) + "\n" + layout.topic).split(separator: "\n"))
        for command in CommandTree.all {
            let original = Althing.helpMessage(for: command, columns: 80)
            let lost = Set(original.split(separator: "\n")).subtracting(shared)
                .subtracting(layout.arrange(original).split(separator: "\n"))
            #expect(lost.allSatisfy { $0.hasPrefix("USAGE:") }, "\(command)")
        }
    }

    @Test func `a command's own option is not mistaken for a shared one of the same name`() {
        #expect(help(GovernanceCommand.Watch.self).contains("--timeout <timeout>"))
        #expect(help(GovernanceCommand.Vote.self).contains("--timeout,"))
    }

    @Test func `completions pass through unchanged, with the rare options`() {
        let script = SendCommand.completionScript(for: .bash)
        #expect(layout.arrange(script) == script)
        #expect(script.contains("--fee-payer"))
    }
}
