import ArgumentParser
import Chain
import CommandSupport
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import Node
import SettingsFormat
import Storage
import Terminal

extension NodeCommand {
    /// `althing node config`: the settings of a home.
    struct Config: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "config", abstract: "Show, change and check a node's settings.",
            subcommands: [Show.self, Get.self, SetValue.self, Validate.self])
    }
}

extension NodeCommand.Config {
    struct HomeOptions: ParsableArguments {
        @Option(help: "The node's home directory.")
        var home: String?

        var file: String { NodeHome(Home.nodePath(home)).configuration }
    }

    struct Show: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show all settings.",
            discussion: "Example:\n  althing node config show --home node --origin")

        @Flag(help: "Show the source of each value.")
        var origin = false

        @OptionGroup var options: HomeOptions

        func run() throws {
            let (settings, origins) = try NodeSettings.loadWithOrigins(options.file)
            var table = TextTable()
            for key in NodeConfiguration.keys {
                let value = settings.value(of: key) ?? ""
                let from = (origins[key] ?? .preset).rawValue
                table.add(origin ? [key, value, from] : [key, value])
            }
            for line in table.lines(width: Console.tableWidth) {
                Console.write(line)
            }
        }
    }

    struct Get: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "get", abstract: "Print one setting.",
            discussion: "Example:\n  althing node config get api.listen --home node")

        @Argument(help: "The setting's key.")
        var key: String

        @OptionGroup var options: HomeOptions

        func run() throws {
            let settings = try NodeSettings.load(options.file)
            guard let value = settings.value(of: key) else {
                throw CommandError(
                    "config.unknown", "unknown setting `\(key)`",
                    hint: didYouMean(key, in: NodeConfiguration.keys), exit: .usage)
            }
            Console.write(value)
        }
    }

    struct SetValue: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set", abstract: "Change one setting; takes effect at the next start.",
            discussion: "Example:\n  althing node config set api.listen 127.0.0.1:8080 --home node")

        @Argument(help: "The setting's key.")
        var key: String

        @Argument(help: "The new value; separate list items with commas.")
        var value: String

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = NodeHome(Home.nodePath(options.home))
            if key == OperationsSettings.haltKey { try checkHaltHeight(in: home) }
            try NodeSettings.change(key, to: value, in: home)
            if Console.isOutputTerminal { Console.note("Saved \(key) in \(options.file).") }
            if DatabaseHolder.find(in: home) != nil {
                Console.note("the node is running; restart it to apply the change")
            }
        }

        private func checkHaltHeight(in home: NodeHome) throws {
            guard let halt = UInt64(value), halt > 0,
                let height = try? StoredHome(home).read({ $1.height }), halt < height.value
            else { return }
            throw CommandError(
                "config.invalid",
                "\(key): the node is already at block \(height); nothing was changed",
                hint: "choose a later height, or first go back with `db rollback`", exit: .usage)
        }
    }

    struct Validate: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "validate", abstract: "Report all errors in the settings.",
            discussion: "Example:\n  althing node config validate --home node")

        @OptionGroup var options: HomeOptions

        func run() throws {
            _ = try NodeSettings.load(options.file)
            for (name, advice) in NodeSettings.unknownVariables {
                Console.note("warning: \(name) is not a setting" + (advice.map { "; " + $0 } ?? ""))
            }
            if Console.isOutputTerminal { Console.note("\(options.file) is valid.") }
        }
    }
}

/// A home's `althing.toml`.
enum NodeSettings {
    static func load(
        _ file: String, environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> NodeConfiguration {
        try loadWithOrigins(file, environment: environment).0
    }

    static func loadWithOrigins(
        _ file: String, environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> (NodeConfiguration, [String: NodeConfiguration.Origin]) {
        let text = try text(file)
        do {
            return try NodeConfiguration.load(toml: text, environment: environment)
        } catch {
            throw invalid(error, file)
        }
    }

    static var unknownVariables: [(name: String, advice: String?)] {
        let known = NodeConfiguration.keys.map(NodeConfiguration.environmentVariable)
        return NodeConfiguration.unknownVariables(in: ProcessInfo.processInfo.environment).map {
            ($0, didYouMean($0, in: known))
        }
    }

    static func change(_ key: String, to value: String, in home: NodeHome) throws {
        let file = home.configuration
        let lock = FileLock.editing(file)
        defer { lock.release() }
        let old = try text(file)
        let new: String
        do {
            new = try NodeConfiguration.changing(toml: old, key, to: value)
        } catch {
            throw invalid(error, file)
        }
        try new.save(as: file)
        try home.adopt(file)
    }

    static func text(_ file: String) throws -> String {
        do {
            return try GivenText.read(file: file, missing: "home.missing")
        } catch {
            guard error.code == "home.missing" else { throw error }
            throw CommandError(
                error.code, error.message,
                hint: "create a home directory: "
                    + Shell.command([
                        "init", "--home",
                        URL(fileURLWithPath: file).deletingLastPathComponent().path,
                    ]), exit: .notFound)
        }
    }

    static func invalid(_ error: ConfigurationError, _ file: String) -> CommandError {
        CommandError(
            "config.invalid", "\(file): " + error.problems.joined(separator: "\n  "),
            exit: .usage)
    }
}
