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
            let profile = try Profile(text)
            // An editor, or release 0.6, may have left a password readable by everyone.
            if let node = profile.node, node != node.withoutPassword { chmod(file, 0o600) }
            return profile
        } catch {
            throw CommandError(
                "profile.invalid", "\(file): \(printable(error.description))",
                hint: "expected lines such as from = \"alice\", as written by "
                    + "`\(NextCommand.text(["profile", "set", "--from", "NAME"], isOfHome: true))`",
                exit: .usage)
        }
    }

    private static func lines(of text: String) -> [String] {
        text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init)
    }

    /// A file's text with this profile in it; comments stay.
    package func written(into text: String) -> String {
        var values = ["node": node, "from": from, "prefix": prefix]
        var lines: [String] = []
        for line in Profile.lines(of: text) {
            let key = String(line.prefix { $0 != "=" }.filter { $0.isLetter || $0 == "#" })
            guard let value = values.removeValue(forKey: key) else {
                lines.append(line)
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
    init(_ text: String) throws(ConfigurationError) {
        // Stored profiles can have values without quotes, and never escape a backslash.
        let entry = /^\s*(\w+)\s*=\s*(?:"([^"]*)"|([^\s"'#]\S*))/
        let lines = Profile.lines(of: text).map { line in
            line.replacing(entry) { "\($0.1) = " + SettingsFile.quoted(String($0.2 ?? $0.3 ?? "")) }
        }
        let values = try SettingsFile.strings(of: lines.joined(separator: "\n"))
        if let key = Set(values.keys).subtracting(Profile.keys).min() {
            let near = didYouMean(key, in: Profile.keys).map { "; " + $0 }
            throw ConfigurationError(problems: ["unknown setting `\(key)`" + (near ?? "")])
        }
        self.init(node: values["node"], from: values["from"], prefix: values["prefix"])
    }
}
