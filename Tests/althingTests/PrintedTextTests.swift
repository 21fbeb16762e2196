import ArgumentParser
import Chain
import Foundation
import Node
import Testing

@testable import ClientCommands
@testable import althing

/// What the program tells people to do can be done: every command, flag, setting and variable that
/// a text names exists.
@Suite struct PrintedTextTests {
    /// All texts of the programs, with the place of each.
    private static let texts = Result { try sources() }

    private static func sources() throws -> [(place: String, text: String)] {
        var texts: [(place: String, text: String)] = []
        for (place, source) in try files(".swift") {
            var reader = LiteralReader(source)
            texts += reader.literals().map { (place, $0) }
        }
        return texts
    }

    private static func files(_ suffix: String) throws -> [(place: String, text: String)] {
        let root = DocumentedExample.root
        var files: [(place: String, text: String)] = []
        for folder in ["Sources", "Tools/keys", "Tools/genesis"] {
            let names = FileManager.default.enumerator(
                atPath: root.appendingPathComponent(folder).path)
            while let name = names?.nextObject() as? String {
                // What the simulator prints is for its own program.
                guard name.hasSuffix(suffix), !name.hasPrefix("Simulator/") else { continue }
                let file = root.appendingPathComponent(folder).appendingPathComponent(name)
                files.append(("\(folder)/\(name)", try String(contentsOf: file, encoding: .utf8)))
            }
        }
        return files
    }

    @Test func `every command that a text names exists, with its flags`() throws {
        let texts = try Self.texts.get() + DocumentedExample.pages()
        var count = 0
        for (place, text) in texts {
            for found in text.matches(of: /(?:^|[\s`(])althing ([a-z][^`\n;,]*)/) {
                let problem = CommandTree.problem(in: String(found.output.1))
                #expect(problem == nil, "\(place): \(found.output.1)")
                count += 1
            }
        }
        #expect(count > 100)
        #expect(CommandTree.problem(in: "gov voto 1") == "voto")
        #expect(CommandTree.problem(in: "gov vote 1 yes --form alice") == "--form")
    }

    @Test func `so does every command that is named without the program`() throws {
        var named: [(place: String, words: String)] = []
        // The changelog names what was removed.
        let pages = try DocumentedExample.pages().filter { !$0.place.hasSuffix("CHANGELOG.md") }
        for (place, text) in try Self.texts.get() + pages {
            for found in text.matches(of: /`([a-z]+ [^`\n]*)/) {
                named.append((place, String(found.output.1)))
            }
        }
        // In a script, only a flag tells a command from a sentence.
        for (place, text) in try Self.files(".js") where text.contains(" --") {
            for found in text.matches(of: /[`'](?:althing )?([a-z]+ [^`'\n]*--[^`'\n]*)/) {
                named.append((place, String(found.output.1)))
            }
        }
        let groups = Althing.configuration.subcommands.map { $0._commandName + " " }
        named.removeAll { entry in !groups.contains { entry.words.hasPrefix($0) } }
        #expect(named.count > 200)
        for (place, words) in named {
            #expect(CommandTree.problem(in: words) == nil, "\(place): \(words)")
        }
    }

    @Test func `so does every command that is built from words`() throws {
        let call = /(?:Shell\.command|NextCommand\.text)\(\s*\[([^\]]*)\]/
        var count = 0
        for (place, text) in try Self.files(".swift") where text.contains("import Terminal") {
            for found in text.matches(of: call) {
                let words: [String] = found.output.1.split(separator: ",").map { element in
                    let word = element.trimmingCharacters(in: .whitespacesAndNewlines)
                    return word.hasPrefix("\"") ? word.replacing("\"", with: "") : "X"
                }
                let command = words.joined(separator: " ")
                #expect(CommandTree.problem(in: command) == nil, "\(place): \(command)")
                count += 1
            }
        }
        #expect(count > 100)
    }

    /// What is built of words runs in `ExampleTests`, and so do examples.
    @Test func `every command that a text tells people to run can be pasted`() throws {
        var seen: Set<String> = []
        for (place, text) in try Self.texts.get() where !text.contains("Example") {
            let joined = text.replacing(/\\\n\s*/, with: "")
            for command in PrintedCommand.all(in: joined) where seen.insert(command).inserted {
                // An interpolated value appears as X.
                let problem = PrintedCommand.problem(
                    of: command.replacing("--height X", with: "--height 1"))
                #expect(problem == nil, "\(place): \(command)")
            }
        }
        #expect(PrintedCommand.problem(of: "althing validator switch-key") != nil)
        #expect(PrintedCommand.problem(of: "althing keys new 'a b' > words") == nil)
    }

    /// A terminal has 80 columns at least, and help breaks what is wider. A command that was broken
    /// cannot be pasted, and neither is text read well that breaks twice.
    @Test func `no line of help is too long`() {
        for command in CommandTree.all {
            let lines = command.configuration.discussion.split(
                separator: "\n", omittingEmptySubsequences: false)
            for (index, line) in lines.enumerated() where line.count > 80 {
                let isParagraph = [index - 1, index + 1].allSatisfy {
                    !lines.indices.contains($0) || lines[$0].isEmpty
                }
                #expect(isParagraph && !line.hasPrefix(" "), "\(line)")
            }
        }
    }

    @Test func `every flag that a text names exists`() throws {
        // The parser adds this one to every program.
        let all = CommandTree.allFlags.union(["--generate-completion-script"])
        #expect(all.count > 50)
        for (place, text) in try Self.texts.get() where text.contains(" ") {
            for found in text.matches(of: /(?:^|[\s`(])(--[a-z][a-zA-Z-]+)/) {
                #expect(all.contains(String(found.output.1)), "\(place): \(text)")
            }
        }
    }

    /// A name like `api.hosts` within a sentence; alone it may be an error's code.
    @Test func `every setting and parameter that a text names exists`() throws {
        let names = Set(NodeConfiguration.keys + ParameterID.allCases.map(\.name))
        let groups = Set(names.compactMap { $0.split(separator: ".").first.map(String.init) })
        var count = 0
        let lines = try Self.texts.get().flatMap { place, text in
            text.split(separator: "\n").map { (place, $0.trimmingCharacters(in: .whitespaces)) }
        }
        // Tables of sentences have codes in lines of their own, some with facts that they are for.
        for (place, text) in lines
        where text.contains(" ") && !text.contains(/^[a-z.]+( [a-z]+=\w+)+$/) {
            for found in text.matches(of: /\b([a-z0-9]+)\.([a-z][a-zA-Z]+)\b(?![_.(\/])/) {
                guard groups.contains(String(found.output.1)) else { continue }
                #expect(names.contains(String(found.output.0)), "\(place): \(text)")
                count += 1
            }
        }
        #expect(count > 5)
    }

    @Test func `every variable that a text names exists`() throws {
        let names = Set(
            NodeConfiguration.keys.map(NodeConfiguration.environmentVariable)
                + ["ALTHING_HOME", "ALTHING_NODE", "ALTHING_PASSWORD"])
        for (place, text) in try Self.texts.get() {
            for found in text.matches(of: /ALTHING_[A-Z0-9_]+/) {
                #expect(names.contains(String(found.output)), "\(place): \(text)")
            }
        }
    }
}

/// The commands of the program, by their words.
enum CommandTree {
    /// The first word that is no command where only one can stand, or the first flag that the
    /// command does not have; nil if all is right.
    static func problem(in words: String) -> String? {
        guard words != "help options" else { return nil }
        var command: any ParsableCommand.Type = Althing.self
        var rest = words.split(separator: " ").map(String.init)[...]
        while !command.configuration.subcommands.isEmpty, let word = rest.first {
            // The end of a sentence, or a name in capitals that stands for something.
            let name = word.trimmingCharacters(in: CharacterSet(charactersIn: ".:?)…\"'"))
            let child = command.configuration.subcommands.first {
                $0._commandName == name || $0.configuration.aliases.contains(name)
            }
            guard let child else {
                let isName = !name.isEmpty && name.allSatisfy { $0.isLowercase || $0 == "-" }
                return isName && !name.hasPrefix("-") ? name : nil
            }
            command = child
            rest = rest.dropFirst()
        }
        let flags = flags(of: command)
        return rest.map { String($0.prefix { $0 != "=" }) }.first { word in
            word.hasPrefix("--") && word.count > 2 && !flags.contains(word)
        }
    }

    static let allFlags = Set(all.flatMap(flags))

    /// Every command, groups of commands too.
    static var all: [any ParsableCommand.Type] {
        var all: [any ParsableCommand.Type] = [Althing.self]
        var index = 0
        while index < all.count {
            all += all[index].configuration.subcommands
            index += 1
        }
        return all
    }

    /// The commands that help lists, from the root on, each with its words.
    static var listed: [(path: [String], command: any ParsableCommand.Type)] {
        var listed: [(path: [String], command: any ParsableCommand.Type)] = [([], Althing.self)]
        var index = 0
        while index < listed.count {
            let (path, command) = listed[index]
            for child in command.configuration.subcommands where child.configuration.shouldDisplay {
                listed.append((path + [child._commandName], child))
            }
            index += 1
        }
        return listed
    }

    private static func flags(of command: any ParsableCommand.Type) -> Set<String> {
        let help = Althing.helpMessage(for: command)
        let options = help.range(of: "OPTIONS:").map { String(help[$0.lowerBound...]) } ?? ""
        return Set(options.matches(of: /--[a-z][a-zA-Z-]*/).map { String($0.output) })
    }
}

/// Reads the string literals of Swift source as people see them: joined where `+` joins them, and
/// with `X` for every value that is filled in.
struct LiteralReader {
    private let source: [Character]
    private var index = 0

    init(_ text: String) {
        source = Array(text)
    }

    mutating func literals() -> [String] {
        var found: [(text: String, start: Int, end: Int)] = []
        while index < source.count {
            if matches("//") {
                while index < source.count, source[index] != "\n" { index += 1 }
            } else if source[index] == "\"" {
                let start = index
                found.append((literal(), start, index))
            } else {
                index += 1
            }
        }
        return found.reduce(into: [(text: String, end: Int)]()) { joined, next in
            let gap = joined.last.map { source[$0.end..<next.start] }
            let isJoined = gap.map { gap in
                gap.contains("+") && gap.allSatisfy { $0.isWhitespace || $0 == "+" }
            }
            if isJoined == true, let last = joined.popLast() {
                joined.append((last.text + next.text, next.end))
            } else {
                joined.append((next.text, next.end))
            }
        }.map(\.text)
    }

    private func matches(_ text: String) -> Bool {
        source[index...].starts(with: text)
    }

    private mutating func literal() -> String {
        let quotes = matches("\"\"\"") ? "\"\"\"" : "\""
        index += quotes.count
        var text = ""
        while index < source.count, !matches(quotes) {
            guard source[index] == "\\", index + 1 < source.count else {
                text.append(source[index])
                index += 1
                continue
            }
            let next = source[index + 1]
            index += 2
            switch next {
            case "(":
                text.append("X")
                interpolation()
            case "n": text.append("\n")
            case "\n": while index < source.count, source[index] == " " { index += 1 }
            default: text.append(next)
            }
        }
        index += quotes.count
        return text
    }

    private mutating func interpolation() {
        var depth = 1
        while index < source.count, depth > 0 {
            if source[index] == "\"" {
                _ = literal()
                continue
            }
            if source[index] == "(" { depth += 1 }
            if source[index] == ")" { depth -= 1 }
            index += 1
        }
    }
}
