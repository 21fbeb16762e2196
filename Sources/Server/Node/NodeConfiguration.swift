import API
import APIServer
import Chain
import Cryptography
import Foundation
import Glibc
import Networking
import SettingsFormat
import Texts

/// What belongs to this process alone, and what all nodes need not share (that is in `Parameters`).
public struct NodeConfiguration: Equatable, Sendable {
    public enum LogFormat: String, Sendable {
        case text, json
    }

    public var moniker = "node"
    /// Where peers connect.
    public var listen = Endpoint(host: "127.0.0.1", port: 26_656)
    /// The peers to keep connected.
    public var peers: [Peer] = []
    public var discovery = DiscoverySettings()
    public var documents = DocumentSettings()
    /// How many strangers may be connected from one address, and from one network of addresses
    /// (`NetworkLimits`).
    public var connectionsPerHost = NetworkLimits().connectionsPerHostMax
    public var connectionsPerSubnet = NetworkLimits().connectionsPerSubnetMax
    /// Where the API listens.
    public var api = Endpoint(host: "127.0.0.1", port: 7_070)
    /// Host names besides loopback under which the API may be asked.
    public var apiHosts: [String] = []
    /// As `CrossOrigins` reads them.
    public var corsOrigins: [String] = []
    /// The proxies whose word is taken for who asks the API, as `TrustedProxies` reads them.
    public var apiProxies: [String] = [TrustedProxies.thisMachine]
    /// What the names of all metrics begin with: dashboards that were made for another program may
    /// want its name.
    public var metricsNamespace = "althing"
    public var disk = DiskSettings()
    public var operations = OperationsSettings()
    public var logLevel = "info"
    public var logFormat: LogFormat = .text
    /// How long a validator listens after its start whether somebody else votes with its key; nil
    /// leaves it to the kind of the chain.
    public var watchMilliseconds: UInt64?
    /// What is added to the wall clock; not 0 on development chains only, where it shows what a
    /// wrong clock does.
    public var clockOffsetMilliseconds: Int64 = 0
    /// The file of `DevelopmentConditions` that the node follows; empty for none. On development
    /// chains only.
    public var conditions = ""
    /// Hashes of versions that this program follows besides those of its table: on development
    /// chains only, where they show how an upgrade goes.
    public var knownVersions: [Digest] = []
    /// Whether the node says in its blocks that it is ready for an upgrade that it knows.
    public var signalsReadiness = true

    /// A host and a port; port 0 asks the system for a free one.
    public struct Endpoint: Equatable, Sendable, CustomStringConvertible {
        /// A name or an address; an IPv6 address without its brackets, as sockets take it.
        public var host: String
        public var port: Int

        public init(host: String, port: Int) {
            self.host = host
            self.port = port
        }

        /// nil unless the text is `HOST:PORT` with a port of at most 65,535. An IPv6 address stands
        /// in brackets (RFC 3986, 3.2.2); endpoints of early chains may have one without.
        public init?(_ text: String) {
            guard let colon = text.lastIndex(of: ":") else { return nil }
            var host = String(text[..<colon])
            guard !host.isEmpty, let port = UInt16(text[text.index(after: colon)...]) else {
                return nil
            }
            let isBracketed = host.hasPrefix("[") && host.hasSuffix("]")
            if isBracketed { host = String(host.dropFirst().dropLast()) }
            guard !(isBracketed || host.contains(":")) || Endpoint.isIPv6(host) else { return nil }
            self.init(host: host, port: Int(port))
        }

        /// Whether a host is an IPv6 address, maybe with a zone such as `%eth0`.
        private static func isIPv6(_ host: String) -> Bool {
            var address = in6_addr()
            return inet_pton(AF_INET6, String(host.prefix { $0 != "%" }), &address) == 1
        }

        public var description: String { PeerAddress(host: host, port: port).description }
    }

    /// `NODEID@HOST:PORT`, where the node id is the hexadecimal network key.
    public struct Peer: Equatable, Sendable, CustomStringConvertible {
        public var id: PublicKey
        public var endpoint: Endpoint

        public init(id: PublicKey, endpoint: Endpoint) {
            self.id = id
            self.endpoint = endpoint
        }

        public init?(_ text: String) {
            let parts = text.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, let id = PublicKey(hex: String(parts[0])),
                let endpoint = Endpoint(String(parts[1]))
            else { return nil }
            self.init(id: id, endpoint: endpoint)
        }

        public var description: String { "\(id.hex)@\(endpoint)" }
    }

    public init() {}
}

extension NodeConfiguration {
    /// Where a value comes from, later ones preferred.
    public enum Origin: String, Sendable {
        case preset, file, environment, flag
    }

    /// The keys in the order in which they are shown.
    public static let keys =
        ["node.moniker", "p2p.listen", "p2p.peers"] + DiscoverySettings.keys + [
            hostKey, subnetKey, "api.listen", "api.hosts", "api.proxies", "api.corsOrigins",
            metricsKey, "log.level",
            "log.format", watchKey, knownKey, readyKey, clockKey, conditionsKey,
        ] + DiskSettings.keys + [DocumentSettings.roomKey] + OperationsSettings.keys

    private static let metricsKey = "metrics.namespace"
    private static let hostKey = "p2p.connectionsPerHost"
    private static let subnetKey = "p2p.connectionsPerSubnet"
    /// More than there are slots for strangers bounds nothing.
    private static let connectionsMax = 1_000

    private static let watchKey = "signer.watchMilliseconds"
    /// Ten seconds: votes and blocks of everybody else pass many times.
    private static let watchDefault: UInt64 = 10_000
    private static let watchMax: UInt64 = 600_000

    /// How long a validator listens before it votes: not at all on a development chain, whose
    /// nodes are started often and on purpose.
    public func watch(of kind: ChainKind) -> UInt64 {
        watchMilliseconds ?? (kind == .development ? 0 : NodeConfiguration.watchDefault)
    }

    static let knownKey = "upgrade.known"
    private static let readyKey = "upgrade.ready"
    static let clockKey = "development.clockOffsetMilliseconds"
    static let conditionsKey = "development.conditions"
    /// A year: far more than any test needs, and no sum overflows.
    private static let clockOffsetMax: Int64 = 31_536_000_000

    /// The variable that overrides `key`: `p2p.listen` is `ALTHING_P2P_LISTEN`.
    public static func environmentVariable(for key: String) -> String {
        "ALTHING_" + key.uppercased().replacingOccurrences(of: ".", with: "_")
    }

    /// The variables that name a section of the settings, but none of its keys.
    public static func unknownVariables(in environment: [String: String]) -> [String] {
        let known = keys.map(environmentVariable)
        let sections = keys.map { environmentVariable(for: $0.prefix { $0 != "." } + ".") }
        return environment.keys.filter { name in
            sections.contains { name.hasPrefix($0) } && !known.contains(name)
        }.sorted()
    }

    /// The value of `key` as text; lists are separated by commas.
    public func value(of key: String) -> String? {
        switch key {
        case "node.moniker": moniker
        case "p2p.listen": listen.description
        case "p2p.peers": peers.map(\.description).joined(separator: ",")
        case NodeConfiguration.hostKey: String(connectionsPerHost)
        case NodeConfiguration.subnetKey: String(connectionsPerSubnet)
        case "api.listen": api.description
        case "api.corsOrigins": corsOrigins.joined(separator: ",")
        case "api.hosts": apiHosts.joined(separator: ",")
        case "api.proxies": apiProxies.joined(separator: ",")
        case NodeConfiguration.metricsKey: metricsNamespace
        case "log.level": logLevel
        case "log.format": logFormat.rawValue
        case NodeConfiguration.watchKey: watchMilliseconds.map { String($0) } ?? "auto"
        case NodeConfiguration.knownKey: knownVersions.map(\.hex).joined(separator: ",")
        case NodeConfiguration.readyKey: String(signalsReadiness)
        case NodeConfiguration.clockKey: String(clockOffsetMilliseconds)
        case NodeConfiguration.conditionsKey: conditions
        case DocumentSettings.roomKey: documents.roomText
        default: discovery.value(of: key) ?? disk.value(of: key) ?? operations.value(of: key)
        }
    }

    /// Sets `key` from text. Returns what is wrong with it, or nil.
    public mutating func set(_ key: String, to text: String) -> String? {
        // What comes out of a file, above all one from Windows, has the end of its line with it.
        let text = text.trimmingCharacters(in: .newlines)
        let items = text.split(separator: ",").map {
            $0.trimmingCharacters(in: .whitespaces)
        }.filter { !$0.isEmpty }
        switch key {
        case "node.moniker":
            // A control character is not seen, so nobody could mend the name.
            let name = text.split { $0.isNewline || !isPlainText(String($0), bytesMax: .max) }
                .joined(separator: " ")
            guard (1...64).contains(name.utf8.count) else {
                return "\(key): a moniker must have 1 to 64 bytes"
            }
            moniker = name
        case "p2p.listen": return setListener(\.listen, key, to: text)
        case "p2p.peers": return setPeers(items, key)
        case NodeConfiguration.hostKey: return setCount(\.connectionsPerHost, key, to: text)
        case NodeConfiguration.subnetKey: return setCount(\.connectionsPerSubnet, key, to: text)
        case "api.listen": return setListener(\.api, key, to: text)
        case "api.hosts": apiHosts = items
        case "api.corsOrigins": return setOrigins(items, key)
        case "api.proxies": return setProxies(items, key)
        case NodeConfiguration.metricsKey:
            guard text.wholeMatch(of: /[a-zA-Z_][a-zA-Z0-9_]{0,63}/) != nil else {
                return "\(key): expected letters, digits and _, not \(text)"
            }
            metricsNamespace = text
        case "log.level":
            let levels = ["trace", "debug", "info", "notice", "warning", "error", "critical"]
            guard levels.contains(text) else {
                return "\(key): expected one of \(levels.joined(separator: ", ")), not \(text)"
            }
            logLevel = text
        case "log.format":
            guard let format = LogFormat(rawValue: text) else {
                return "\(key): expected text or json, not \(text)"
            }
            logFormat = format
        case NodeConfiguration.watchKey:
            let milliseconds = UInt64(text)
            guard text == "auto" || milliseconds ?? .max <= NodeConfiguration.watchMax else {
                return "\(key): expected auto, or milliseconds up to ten minutes, not \(text)"
            }
            watchMilliseconds = milliseconds
        case NodeConfiguration.knownKey: return setKnownVersions(items, key)
        case NodeConfiguration.readyKey:
            guard let isReady = Bool(text) else { return "\(key): \(text) is not true or false" }
            signalsReadiness = isReady
        case NodeConfiguration.clockKey:
            let range = -NodeConfiguration.clockOffsetMax...NodeConfiguration.clockOffsetMax
            guard let offset = Int64(text), range.contains(offset) else {
                return "\(key): expected milliseconds up to one year, not \(text)"
            }
            clockOffsetMilliseconds = offset
        case NodeConfiguration.conditionsKey: conditions = text
        // Retired, but settings files and service units may still name it.
        case "node.avx512": break
        case _ where DiskSettings.keys.contains(key): return disk.set(key, to: text)
        case _ where OperationsSettings.keys.contains(key): return operations.set(key, to: text)
        case DocumentSettings.roomKey: return documents.setRoom(to: text)
        default: return discovery.set(key, to: text, items: items)
        }
        return nil
    }

    private mutating func setKnownVersions(_ items: [String], _ key: String) -> String? {
        if let index = items.firstIndex(where: { Digest(hex: $0) == nil }) {
            return "\(key)[\(index)]: not 64 hexadecimal digits: \(items[index])"
        }
        knownVersions = items.compactMap { Digest(hex: $0) }
        return nil
    }

    private mutating func setOrigins(_ items: [String], _ key: String) -> String? {
        guard CrossOrigins(items) != nil else {
            return "\(key): expected * or origins such as https://app.example.org, without a path "
                + "or default port"
        }
        corsOrigins = items
        return nil
    }

    private mutating func setListener(
        _ path: WritableKeyPath<NodeConfiguration, Endpoint>, _ key: String, to text: String
    ) -> String? {
        if let problem = EndpointText.problem(text, isListener: true) {
            return "\(key) `\(text)`: \(problem)"
        }
        guard let endpoint = Endpoint(text) else { return "\(key): not HOST:PORT: \(text)" }
        self[keyPath: path] = endpoint
        return nil
    }

    private mutating func setPeers(_ items: [String], _ key: String) -> String? {
        var peers: [Peer] = []
        for (index, item) in items.enumerated() {
            guard let peer = Peer(item) else {
                let other =
                    item.contains("@") ? "" : "; use p2p.known for an address without a node ID"
                return "\(key)[\(index)]: not NODEID@HOST:PORT: \(item)" + other
            }
            if let problem = EndpointText.problem(String(item.drop { $0 != "@" }.dropFirst())) {
                return "\(key)[\(index)] `\(item)`: \(problem)"
            }
            peers.append(peer)
        }
        self.peers = peers
        return nil
    }

    private mutating func setProxies(_ items: [String], _ key: String) -> String? {
        guard TrustedProxies(items) != nil else {
            let text = items.joined(separator: ", ")
            return "\(key): expected addresses, networks such as 10.0.0.0/8, or local, not \(text)"
        }
        apiProxies = items
        return nil
    }

    private mutating func setCount(
        _ path: WritableKeyPath<NodeConfiguration, Int>, _ key: String, to text: String
    ) -> String? {
        let most = NodeConfiguration.connectionsMax
        guard let count = Int(text), (1...most).contains(count) else {
            return "\(key): expected 1 to \(most) connections, not \(text)"
        }
        self[keyPath: path] = count
        return nil
    }

    /// Reads `althing.toml` and then the environment. All problems are reported at once.
    public static func load(
        toml: String, environment: [String: String]
    ) throws(ConfigurationError) -> (NodeConfiguration, origins: [String: Origin]) {
        var configuration = NodeConfiguration()
        var origins: [String: Origin] = [:]
        var problems: [String] = []
        for (key, text) in try SettingsFile.entries(of: toml) {
            if let problem = configuration.set(key, to: known(text, of: key)) {
                problems.append(problem)
            }
            origins[key] = .file
        }
        for key in keys {
            guard let text = environment[environmentVariable(for: key)] else { continue }
            if let problem = configuration.set(key, to: known(text, of: key)) {
                problems.append("\(environmentVariable(for: key)): \(problem)")
            }
            origins[key] = .environment
        }
        guard problems.isEmpty else { throw ConfigurationError(problems: problems) }
        return (configuration, origins)
    }

    /// A value in the form of today.
    private static func known(_ text: String, of key: String) -> String {
        ["p2p.listen", "p2p.peers", "api.listen"].contains(key)
            ? SettingsFile.bracketed(text) : text
    }

    /// The keys whose values are lists.
    static let lists = [
        "p2p.peers", DiscoverySettings.knownKey, DiscoverySettings.privateKey, "api.hosts",
        "api.corsOrigins",
        "api.proxies", knownKey, ClientLimits.exemptKey, OperationsSettings.relaysKey,
    ]

    /// The text of `althing.toml` with one value changed, and with all else as the operator wrote
    /// it.
    public static func changing(
        toml: String, _ key: String, to text: String
    ) throws(ConfigurationError) -> String {
        var wanted = try loadToChange(toml, key, to: text)
        if let problem = wanted.set(key, to: text) { throw ConfigurationError(problems: [problem]) }
        let value = wanted.value(of: key) ?? text
        let changed = SettingsFile.changing(toml, key) { old in
            guard lists.contains(key) else { return SettingsFile.quoted(value) }
            return SettingsFile.list(value.split(separator: ",").map(String.init), after: old)
        }
        // A table in braces, or a key with points, is found by nobody but the parser.
        guard let (result, _) = try? load(toml: changed, environment: [:]), result == wanted else {
            throw ConfigurationError(problems: [
                "\(key): cannot update this TOML syntax automatically; edit the file yourself. "
                    + "Nothing was changed"
            ])
        }
        return changed
    }

    /// The value that is about to go may be the file's one mistake.
    private static func loadToChange(
        _ toml: String, _ key: String, to text: String
    ) throws(ConfigurationError) -> NodeConfiguration {
        do {
            return try load(toml: toml, environment: [:]).0
        } catch {
            let mended = SettingsFile.changing(toml, key) { _ in
                lists.contains(key) ? "[]" : SettingsFile.quoted(text)
            }
            guard let (loaded, _) = try? load(toml: mended, environment: [:]) else { throw error }
            return loaded
        }
    }

    /// The file's text, with a comment on each key.
    public var toml: String { operations.added(to: template) }

    private var template: String {
        let quoted = SettingsFile.quoted
        func list(_ items: [String]) -> String {
            items.isEmpty
                ? "[]" : "[\n" + items.map { "    \(quoted($0)),\n" }.joined() + "]"
        }
        let finding = discovery.toml { key in
            let text = value(of: key) ?? ""
            let items = text.split(separator: ",").map(String.init)
            return key.dropFirst("p2p.".count) + " = "
                + (NodeConfiguration.lists.contains(key) ? list(items) : quoted(text))
        }
        return """
            # Node settings. Flags override ALTHING_* environment variables, which override
            # this file.

            [node]
            # The name in logs and in `node status`.
            moniker = \(quoted(moniker))

            [p2p]
            # The address for incoming peer connections; port 0 picks a free port.
            listen = \(quoted(listen.description))
            # Persistent peers, each NODEID@HOST:PORT.
            peers = \(list(peers.map(\.description)))
            \(finding)
            # Connection limits per host (IPv6: /64) and per subnet (IPv4: /24, IPv6: /48).
            # Persistent peers and validators of the current and next epoch are exempt.
            connectionsPerHost = \(quoted(String(connectionsPerHost)))
            connectionsPerSubnet = \(quoted(String(connectionsPerSubnet)))

            [api]
            # REST, events and metrics. Keep this on loopback unless it is behind a reverse proxy.
            listen = \(quoted(api.description))
            # Allowed host names, in addition to loopback.
            hosts = \(list(apiHosts))
            # Trusted reverse proxies, whose X-Forwarded-For header identifies clients for rate
            # limits: addresses, networks such as 10.0.0.0/8, or local for this machine. Each
            # proxy must set the header itself. An empty list trusts none.
            proxies = \(list(apiProxies))
            # Web origins that may call the API, such as https://app.example.org, or * for all.
            corsOrigins = \(list(corsOrigins))

            \(disk.toml)

            \(documents.toml)

            [log]
            # trace, debug, info, notice, warning, error or critical
            level = \(quoted(logLevel))
            # text or json
            format = \(quoted(logFormat.rawValue))

            [signer]
            # Double-signing protection: the least time to watch for another host with the same
            # key before voting. auto is ten seconds, or 0 on a development chain.
            watchMilliseconds = \(quoted(value(of: NodeConfiguration.watchKey) ?? "auto"))

            [upgrade]
            # Signal readiness for scheduled upgrades that this binary supports.
            ready = \(quoted(String(signalsReadiness)))

            """ + known + development
    }

    /// Only where it says something; it belongs to the section before it.
    private var known: String {
        guard !knownVersions.isEmpty else { return "" }
        let items = knownVersions.map { "\"\($0.hex)\"" }.joined(separator: ", ")
        return """
            # Extra protocol versions to accept. Development chains only.
            known = [\(items)]

            """
    }

    /// Only where it says something: nobody needs it to run a chain.
    private var development: String {
        let clock =
            clockOffsetMilliseconds == 0
            ? ""
            : """
            # Added to the wall clock.
            clockOffsetMilliseconds = "\(clockOffsetMilliseconds)"

            """
        let conditions =
            conditions.isEmpty
            ? ""
            : """
            # The file through which `althing devnet` controls clocks and partitions.
            conditions = \(SettingsFile.quoted(conditions))

            """
        guard !(clock + conditions).isEmpty else { return "" }
        return "\n[development]\n# These settings are only allowed on development chains.\n" + clock
            + conditions
    }
}
