import ArgumentParser
import Foundation

/// A command that the documentation shows as one to be run.
struct DocumentedExample: Hashable {
    /// The command without its comment, on one line.
    let text: String
    /// The file, or the command with whose `--help` it is printed.
    let place: String

    static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent()

    private static let guides: [String] = [
        "BackupsAndRecovery", "CLIReference", "ElectABoard", "ExportRecords", "FoundADAO",
        "FundWorkFromTheTreasury", "HideAValidator", "KeepAKeyInHardware", "ListFiles",
        "NodeReference", "NotifyMembers", "OperateAValidator", "ProposeAndVote", "ProtectAnAccount",
        "RecoverAChain", "RunADevnet", "RunInAContainer", "RunInProduction", "ServeAPublicAPI",
        "StakeTokens", "UseTheCLI", "UseTokensAndSmartContracts", "WorkInACommittee",
    ].map { "/\($0).md" }

    /// The examples in the READMEs, the guides and every command's help.
    static func all() throws -> [DocumentedExample] {
        let pages = try pages().filter { page in
            page.place.hasSuffix("README.md") || guides.contains { page.place.hasSuffix($0) }
        }
        return pages.flatMap { examples(in: $0.text, $0.place) }
            + CommandTree.all.flatMap { command in
                examples(in: command.configuration.discussion, "\(command._commandName) --help")
            }
    }

    /// Every page about the project.
    static func pages() throws -> [(place: String, text: String)] {
        var names = ["README.md"]
        for folder in [".github", "Genesis", "Sources", "Tests", "Tools"] {
            let files = FileManager.default.enumerator(
                atPath: root.appendingPathComponent(folder).path)
            while let name = files?.nextObject() as? String {
                if name.hasSuffix(".md") { names.append("\(folder)/\(name)") }
            }
        }
        return try names.map { name in
            (name, try String(contentsOf: root.appendingPathComponent(name), encoding: .utf8))
        }
    }

    /// Indented lines that run the CLI, a tool or `sudo`, and commands after `Example:`.
    static func examples(in text: String, _ place: String) -> [DocumentedExample] {
        let joined = text.replacing(/[ ]*\\\n[ ]*/, with: " ")
        let command = /^(?:Example:)? +((?:(?:until |\w+=\$\()?althing [a-z]|Tools\/|sudo ).*)/
        return joined.split(separator: "\n").compactMap { line in
            guard let found = line.firstMatch(of: command),
                // An arrow of a drawing.
                !line.contains("─")
            else { return nil }
            return DocumentedExample(text: plain(String(found.output.1)), place: place)
        }
    }

    /// Without a comment and the spaces before it.
    static func plain(_ line: String) -> String {
        line.replacing(/[ ]+# .*$/, with: "").trimmingCharacters(in: .whitespaces)
    }
}
