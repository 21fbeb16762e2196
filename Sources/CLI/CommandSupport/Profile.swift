import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import SettingsFormat
import Terminal

/// What a home says about the network that it belongs to, so that nobody types it each time:
/// `client.toml` with `node = "http://…"`, `from = "alice"` and `prefix = "oak"`, all optional.
package struct Profile: Equatable {
    /// The address of a node's API.
    package var node: String?
    /// The key that signs where no command names one.
    package var from: String?
    /// What the chain's addresses begin with (`ChainPrefix`).
    package var prefix: String?

    package init(node: String? = nil, from: String? = nil, prefix: String? = nil) {
        self.node = node
        self.from = from
        self.prefix = prefix
    }

    static let keys = ["node", "from", "prefix"]
    static let defaultNode = "http://127.0.0.1:7070"

    package static func file(home: String?) -> String {
        HomeEntry.profile.path(in: Home.path(home))
    }

    /// The profile of a home; an empty one if it has none.
    ///
    /// - Throws: for a file that says something else: another network may be asked otherwise, in
    ///   silence.
    package static func read(home: String?) throws -> Profile {
        let file = file(home: home)
        guard FileManager.default.fileExists(atPath: file) else { return Profile() }
        let text = try GivenText.read(file: file)
        do {
            return try Profile(text)
        } catch {
            throw CommandError(
                "profile.invalid", "\(file), line \(error.line): \(error.problem)",
                hint: "expected lines such as from = \"alice\", as written by "
                    + "`\(NextCommand.text(["profile", "set", "--from", "NAME"], isOfHome: true))`",
                exit: .usage)
        }
    }

    /// However the editor ends them, and without the mark that some put before a text.
    private static func lines(of text: String) -> [Substring] {
        let text = text.unicodeScalars.first == "\u{FEFF}" ? String(text.dropFirst()) : text
        return text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    }

    /// A key and its value; nil for a line without one.
    private static func entry(
        _ line: Substring, number: Int
    ) throws(LineError) -> (key: String, value: String)? {
        let line = line.trimmingCharacters(in: .whitespaces)
        guard !line.isEmpty, !line.hasPrefix("#") else { return nil }
        let parts = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            .map { $0.trimmingCharacters(in: .whitespaces) }
        guard parts.count == 2, let quote = parts[1].first else {
            throw LineError(line: number, problem: "expected a key and a quoted value")
        }
        let value: Substring
        var rest: Substring
        if quote == "\"" || quote == "'" {
            value = parts[1].dropFirst().prefix { $0 != quote }
            rest = parts[1].dropFirst(value.count + 1)
            guard rest.popFirst() == quote else {
                throw LineError(line: number, problem: "the closing quote is missing")
            }
        } else {
            // Release 0.1 took values without quotes.
            value = parts[1].prefix { !$0.isWhitespace }
            rest = parts[1].dropFirst(value.count)
        }
        rest = rest.drop(while: \.isWhitespace)
        guard rest.isEmpty || rest.hasPrefix("#") else {
            throw LineError(line: number, problem: "unexpected text after the value")
        }
        return (parts[0], String(value))
    }

    /// A file's text with this profile in it; comments stay.
    package func written(into text: String) -> String {
        var values = ["node": node, "from": from, "prefix": prefix]
        var lines: [String] = []
        for (index, line) in Profile.lines(of: text).enumerated() {
            let entry = try? Profile.entry(line, number: index + 1)
            guard let key = entry?.key, let value = values.removeValue(forKey: key) else {
                lines.append(String(line))
                continue
            }
            if let value { lines.append("\(key) = \"\(value)\"") }
        }
        while lines.last?.isEmpty == true { lines.removeLast() }
        lines += Profile.keys.compactMap { key in
            (values[key] ?? nil).map { "\(key) = \"\($0)\"" }
        }
        return lines.joined(separator: "\n") + "\n"
    }

    /// Where the API of the node is whose home this is.
    package static func ownNode(home: String?) -> String? {
        let file = NodeHome(Home.path(home)).configuration
        guard let text = try? GivenText.read(file: file),
            let settings = try? SettingsFile.entries(of: text)
        else { return nil }
        let stored = settings.first { $0.0 == "api.listen" }?.1
        guard let listen = ProcessInfo.processInfo.environment["ALTHING_API_LISTEN"] ?? stored
        else { return defaultNode }
        let endpoint = SettingsFile.bracketed(listen.trimmingCharacters(in: .newlines))
        guard let colon = endpoint.lastIndex(of: ":") else { return nil }
        let isEverywhere = ["0.0.0.0", "[::]"].contains(endpoint[..<colon])
        return "http://" + (isEverywhere ? "127.0.0.1" + endpoint[colon...] : endpoint)
    }
}

extension Profile {
    init(_ text: String) throws(LineError) {
        for (index, line) in Profile.lines(of: text).enumerated() {
            guard let (key, value) = try Profile.entry(line, number: index + 1) else { continue }
            switch key {
            case "node": node = value
            case "from": from = value
            case "prefix": prefix = value
            default:
                let near = didYouMean(key, in: Profile.keys).map { "; " + $0 }
                throw LineError(
                    line: index + 1, problem: "unknown setting `\(key)`" + (near ?? ""))
            }
        }
    }
}
