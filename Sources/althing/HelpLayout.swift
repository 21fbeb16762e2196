import ArgumentParser
import ClientCommands
import CommandSupport
import Foundation
import KeyTool
import ListReader
import Terminal

/// Rearranges the parser's help: a command's own options first, then the shared ones in groups.
///
/// The parser cannot do this. It prints titled groups first, and omits hidden options from shell
/// completions too.
struct HelpLayout {
    /// A command's help only names these shared options; `topic` explains them.
    private static let rare: Set = [
        "--home", "--verify/--no-verify", "--checkpoint", "--witness", "--motion-title",
        "--motion-lifetime", "--key", "--fee-payer", "--write-to", "--valid", "--wait", "--timeout",
        "--fee", "--fee-limit", "--password-file", "--password-fd",
    ]

    /// An entry includes its description, so a command's own `--timeout` is not the shared one.
    private var groups: [(title: String, entries: [String])] = []
    /// The entries of `--help` and `--version`, which only the top-level help keeps.
    private let builtIn: [String]
    private let columns: Int

    init(columns: Int) {
        self.columns = columns
        builtIn = Self.options(in: Althing.helpMessage(columns: columns))
        // A group claims its options before any group that embeds it, and is printed after it.
        let shared: [(String, any ParsableArguments.Type)] = [
            ("GENERAL", ClientOptions.self), ("PASSWORD", PasswordOptions.self),
            ("TRANSACTION", WriteOptions.self), ("PROPOSAL", GovernanceCommand.proposalOptions),
            ("LIST FILE", ListOptions.self),
        ]
        var claimed = Set(builtIn)
        for (title, type) in shared {
            let entries = Self.options(in: type.helpMessage(columns: columns))
            groups.insert(
                ("\(title) OPTIONS", entries.filter { claimed.insert($0).inserted }), at: 0)
        }
    }

    /// The text of `althing help options`.
    var topic: String {
        (["OVERVIEW: Shared options. Each command's help lists those that it accepts."]
            + groups.reversed().flatMap { Self.section($0.title, $0.entries) })
            .joined(separator: "\n\n")
    }

    /// - Parameter message: from the parser. Anything but a subcommand's help is left unchanged.
    func arrange(_ message: String) -> String {
        var blocks = Self.blocks(of: message)
        guard message.hasPrefix("OVERVIEW:"), message != Althing.helpMessage(columns: columns),
            let usage = blocks.firstIndex(where: { $0.hasPrefix("USAGE:") })
        else { return message }
        blocks[usage] = Self.shorten(usage: blocks[usage])
        blocks.removeAll { $0.hasPrefix("OPTIONS:") }

        let all = Self.options(in: message)
        let shared = groups.flatMap(\.entries).filter { all.contains($0) }
        let own = all.filter { !shared.contains($0) && !builtIn.contains($0) }
        let arguments = blocks.firstIndex { $0.hasPrefix("ARGUMENTS:") } ?? usage
        blocks.insert(contentsOf: Self.section("OPTIONS", own), at: arguments + 1)

        let rare = shared.filter { Self.rare.contains(Self.name(of: $0)) }
        for (title, entries) in groups {
            blocks += Self.section(title, entries.filter { all.contains($0) && !rare.contains($0) })
        }
        if !rare.isEmpty {
            let names = "  " + rare.map(Self.name).joined(separator: ", ")
            blocks += Self.section(
                "MORE OPTIONS (see `althing help options`)", FittedText.lines(names, width: columns)
            )
        }
        return blocks.joined(separator: "\n\n")
    }

    private static func blocks(of help: String) -> [String] {
        help.trimmingCharacters(in: .newlines).components(separatedBy: "\n\n")
    }

    /// The entries of the untitled section, each with its continuation lines.
    private static func options(in help: String) -> [String] {
        let section = blocks(of: help).first { $0.hasPrefix("OPTIONS:") } ?? ""
        return section.components(separatedBy: "\n  -").dropFirst().map { "  -" + $0 }
    }

    private static func name(of entry: String) -> String {
        String(entry.dropFirst(2).prefix { !$0.isWhitespace })
    }

    private static func section(_ title: String, _ entries: [String]) -> [String] {
        entries.isEmpty ? [] : [([title + ":"] + entries).joined(separator: "\n")]
    }

    /// The parser spells out up to twelve options on this one line.
    private static func shorten(usage: String) -> String {
        let required = usage.replacing(#/ \[-[^\]]*\]| \[?<options>\]?/#, with: "")
        return required == usage ? usage : required + " [<options>]"
    }
}
