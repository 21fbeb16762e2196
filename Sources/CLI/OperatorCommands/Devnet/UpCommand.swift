import API
import ArgumentParser
import Chain
import CommandSupport
import Foundation
import GenesisTool
import KeyTool
import Node
import Terminal
import Texts

extension DevnetCommand {
    struct Up: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "up",
            abstract: "Start a network with four validators and ten funded accounts.",
            discussion: """
                A stopped devnet resumes with its previous state and clock. In a running one, \
                this starts each validator that is stopped, paused or on another build.

                Examples:
                  althing devnet up
                  althing devnet up --new --demo
                  althing devnet up --new --validators 7 --set gov.paramPeriod=7d
                  althing devnet up --new --rules mainnet
                """)

        @Option(help: "The number of validators, from 1 to 32 (default: 4).")
        var validators: Int?

        @Option(help: "dev: votes take seconds (default). mainnet: real periods and limits.")
        var rules: RulesOption?

        @Option(
            help: ArgumentHelp(
                "Rehearse the parameters of this genesis file; implies --rules mainnet.",
                valueName: "genesis"))
        var parametersFrom: String?

        @Option(help: "NAME=VALUE for a parameter of a new chain.")
        var set: [String] = []

        @Option(help: "The first peer port to try; API ports start 100 higher.")
        var ports: Int?

        @Flag(
            help: "Start with a sample community: members, votes, a board and months of payments.")
        var demo = false

        @Flag(help: "Delete the existing devnet and create a new one.")
        var new = false

        @Flag(help: "Create the devnet and leave it stopped.")
        var noStart = false

        @Option(
            help: ArgumentHelp(
                "Serve the API and web app on this IPv4 address, or 0.0.0.0 for all, until the "
                    + "next `up` or `down`.", valueName: "address"))
        var listen: String?

        @Option(
            help: """
                The devnet's directory (default: $ALTHING_HOME if it is a devnet, otherwise \
                ~/.althing/devnet).
                """)
        var home: String?

        @OptionGroup var output: OutputOptions

        func validate() throws {
            guard (1...32).contains(validators ?? 4) else {
                throw ValidationError("--validators must be 1 to 32")
            }
            guard rules != .dev || parametersFrom == nil else {
                throw ValidationError("--parameters-from needs --rules mainnet")
            }
            guard !demo || rules != .mainnet && parametersFrom == nil else {
                throw ValidationError("--demo needs --rules dev")
            }
            let fixed = demo ? DemoStory.settings.map { $0.prefix { $0 != "=" } + "=" } : []
            if let clash = set.first(where: { setting in fixed.contains { setting.hasPrefix($0) } })
            {
                throw ValidationError("--demo has its own value, so omit --set \(clash)")
            }
            try DevnetFounder.check(firstPort: ports)
            guard let listen else { return }
            guard !noStart else { throw ValidationError("pass --listen or --no-start, not both") }
            guard LocalPort.canListen(on: listen) else {
                throw ValidationError(
                    "cannot listen on `\(printable(listen))`; --listen takes 0.0.0.0 or one of "
                        + "this machine's IPv4 addresses, without a port")
            }
        }

        func run() async throws {
            let start = ContinuousClock.now
            let path = DevnetOptions.path(home) ?? DevnetOptions.usual
            let founder = try founder(at: path)
            if new || !DevnetDirectory.exists(path), let file = Devnet.foreignFile(in: path) {
                throw CommandError(
                    "devnet.folder",
                    "\(path) contains files that do not belong to a devnet, such as \(file)",
                    hint: "move them away, or choose another --home", exit: .refused)
            }
            if new, DevnetDirectory.exists(path) {
                // Invalid options must not cost the existing devnet and its saves.
                try founder.dryRun()
                try await Devnet.erase(path)
            }
            let isNew = !DevnetDirectory.exists(path)
            if !isNew { try check(Devnet(path)) }
            guard !noStart else { return try await create(founder) }
            let (devnet, lifeline) = try await Devnet.begin(founder, listen: listen)
            do {
                if demo, isNew { try await devnet.playDemo() }
            } catch {
                lifeline?.cut()
                throw error
            }
            try devnet.becomeDefault()
            lifeline?.release()
            let seconds = (ContinuousClock.now - start).components.seconds
            try await show(devnet, after: "\(max(1, seconds)) s")
        }

        private func create(_ founder: DevnetFounder) async throws {
            if demo {
                // Only a running chain can make the sample community's history.
                let (devnet, lifeline) = try await Devnet.begin(founder)
                defer { lifeline?.cut() }
                try await devnet.playDemo()
                try await devnet.alone { try devnet.stop() }
                lifeline?.release()
            } else {
                try await Devnet.inTurn { try founder.found() }
            }
            let devnet = try Devnet(founder.path)
            Console.note("created a devnet in \(devnet.path); to start it: " + devnet.command("up"))
        }

        private func founder(at path: String) throws -> DevnetFounder {
            var founder = DevnetFounder(
                path: path, validators: validators ?? 4, settings: set, firstPort: ports)
            founder.isDemo = demo
            guard rules == .mainnet || parametersFrom != nil else { return founder }
            try founder.useMainnetRules(from: parametersFrom)
            let minimum = Int(founder.parameters.minValidators)
            founder.validators = validators ?? min(minimum, 32)
            guard founder.validators >= minimum else {
                throw CommandError(
                    "devnet.validators", "staking.minValidators requires \(minimum) validators",
                    hint: "raise --validators (32 at most); mainnet rules allow no fewer than 4",
                    exit: .usage)
            }
            return founder
        }

        /// - Throws: if the existing devnet is not what the options ask for.
        private func check(_ devnet: Devnet) throws {
            let genesis = try devnet.genesis()
            var wanted = genesis
            for setting in set { try wanted.set(setting) }
            let current: RulesOption = genesis.parameters.isRehearsal ? .mainnet : .dev
            let port = devnet.nodes[0].settings.listen.port
            guard (0..<FreePorts.searched).contains(port - (ports ?? port)), !noStart,
                wanted.hash == genesis.hash, parametersFrom == nil,
                rules ?? current == current,
                validators ?? devnet.nodes.count == devnet.nodes.count, try !demo || devnet.isDemo
            else {
                throw CommandError(
                    "devnet.exists",
                    "a devnet already exists in \(devnet.path)"
                        + (noStart ? "" : ", with other options"),
                    hint: "`\(devnet.command("up"))` resumes it; add --new to replace it",
                    exit: .refused)
            }
        }

        /// Says what can be done next, in lines that can be pasted as they are.
        private func show(_ devnet: Devnet, after time: String) async throws {
            let first = devnet.nodes[0].api
            let client = try Client(base: first)
            let last = try await client.list(Routes.proposals, limit: 1).first?.id.value ?? 0
            let environment = ProcessInfo.processInfo.environment
            let isNamed = environment["ALTHING_NODE"] != nil || environment["ALTHING_HOME"] != nil
            let json = JSON.object([
                "home": .string(devnet.path), "node": .string(first),
                "validators": .number(devnet.nodes.count), "testWallet": .string(first + "/#/try"),
            ])
            let parameters = try await ChainInfo(client).parameters
            let decision =
                try devnet.isDemo ? Self.visit : Self.decision("\(last + 1)", parameters)
            output.show(json, id: devnet.path) {
                let count = devnet.nodes.count
                // A partition needs somebody on its other side.
                let faults =
                    count > 2 ? [["partition", "1,2"], ["ps"], ["heal"]] : [["ps"]]
                // Browsers refuse passkeys on an IP address.
                let page = first.replacing("127.0.0.1:", with: "localhost:")
                let started =
                    "# \(count) validator\(count == 1 ? "" : "s") started in \(time); web app and "
                    + "API: " + page
                let commands =
                    [["send", "bob", "12.5alt", "--from", "alice"]] + decision
                    + (faults + [["down"]]).map { ["devnet"] + $0 }
                let lines =
                    [started, "# Funded test wallet: \(page)/#/try"]
                    + (isNamed ? ["unset ALTHING_HOME ALTHING_NODE"] : [])
                    + commands.map(Shell.command)
                return lines.map(Line.verbatim)
            }
        }

        /// Commands that show the sample community.
        private static let visit = [
            ["gov", "list"], ["gov", "show", DemoStory.openVote], ["committee", "waiting"],
            ["query", "report"],
        ]

        /// Commands that take a proposal to its execution.
        private static func decision(_ id: String, _ parameters: Parameters) -> [[String]] {
            let vote = ["gov", "vote", id, "yes", "--from", "@validators"]
            guard parameters.isRehearsal else {
                let propose = [
                    "gov", "propose", "param", "gov.depositPeriod=1h", "--from", "alice",
                ]
                return [propose, vote, ["gov", "watch", id]]
            }
            let row = parameters.row(.text)
            let days = (row.period + row.delay) / Milliseconds.day + 1
            return [
                ["gov", "propose", "text", "Rehearsal", "--from", "alice"], vote,
                ["devnet", "warp", "\(days)d"], ["gov", "show", id],
            ]
        }
    }

    struct Down: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "down", abstract: "Stop the network; `up` resumes it.",
            discussion: "Example:\n  althing devnet down")

        @Flag(help: "Also delete its data and test keys.")
        var erase = false

        @OptionGroup var options: DevnetOptions

        func run() async throws {
            let devnet = try Devnet(options.path, readsNodes: false)
            let count = devnet.processes().count
            if erase {
                try await Devnet.erase(devnet.path)
            } else {
                try await devnet.alone { try devnet.stop() }
                DevnetLinks().remove(devnet.path)
            }
            let end =
                erase
                ? "stopped, and the devnet in \(devnet.path) is deleted"
                : "stopped; to resume: " + devnet.command("up")
            Console.note(
                count == 0
                    ? "no validator was running in \(devnet.path)"
                        + (erase ? "; the devnet is deleted" : "")
                    : "\(count) \(count == 1 ? "validator is" : "validators are") \(end)")
        }
    }
}

extension DevnetFounder {
    static func check(firstPort: Int?) throws {
        guard (1_024...64_000).contains(firstPort ?? 1_024) else {
            throw ValidationError("--ports must be 1024 to 64000")
        }
    }
}
