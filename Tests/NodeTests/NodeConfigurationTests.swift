import Chain
import Cryptography
import Networking
import SettingsFormat
import Testing

@testable import Node

@Suite struct NodeConfigurationTests {
    @Test func `API limits are validated, and survive the settings file`() throws {
        var configuration = try NodeConfiguration.load(toml: "", environment: [:]).0
        #expect(configuration.set("api.rate", to: "0") != nil)
        #expect(configuration.set("api.exempt", to: "10.0.0.0/33") != nil)
        #expect(configuration.set("api.rate", to: "20") == nil)
        #expect(configuration.set("api.exempt", to: "10.0.0.8, 192.0.2.0/24") == nil)
        let loaded = try NodeConfiguration.load(toml: configuration.toml, environment: [:]).0
        #expect(loaded.value(of: "api.rate") == "20")
        #expect(loaded.value(of: "api.exempt") == "10.0.0.8/32,192.0.2.0/24")
    }

    @Test func `the file that a configuration writes is read back`() throws {
        let configuration = NodeConfiguration()
        let (copy, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        #expect(copy == configuration)
    }

    @Test(arguments: ["false", "\"false\"", "true"])
    func `the retired AVX-512 setting still loads, and changes nothing`(value: String) throws {
        var (configuration, _) = try NodeConfiguration.load(
            toml: "[node]\navx512 = \(value)\n", environment: ["ALTHING_NODE_AVX512": "false"])
        // As `node start --set` does.
        #expect(configuration.set("node.avx512", to: "false") == nil)
        #expect(configuration == NodeConfiguration())
    }

    /// Release 0.6 must still load the file after a downgrade.
    @Test func `the retired AVX-512 setting is saved as given`() throws {
        let toml = try NodeConfiguration.changing(toml: "[node]\n", "node.avx512", to: "false")
        #expect(toml == "[node]\navx512 = \"false\"\n")
    }

    @Test func `the versions of an upgrade are hashes, and survive the file`() throws {
        var configuration = NodeConfiguration()
        #expect(configuration.signalsReadiness && configuration.knownVersions.isEmpty)
        let hash = String(repeating: "ab", count: 32)
        #expect(configuration.set("upgrade.known", to: "\(hash), \(hash)") == nil)
        #expect(configuration.knownVersions.map(\.hex) == [hash, hash])
        #expect(configuration.set("upgrade.ready", to: "false") == nil)
        #expect(configuration.set("upgrade.known", to: "\(hash),12") != nil)
        #expect(configuration.set("upgrade.ready", to: "perhaps") != nil)
        let (copy, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        #expect(copy == configuration)
        let variables = ["ALTHING_UPGRADE_KNOWN": hash]
        let (told, _) = try NodeConfiguration.load(toml: "", environment: variables)
        #expect(told.knownVersions.map(\.hex) == [hash])
    }

    @Test func `how many connections an address may have is a setting with its bounds`() throws {
        var configuration = NodeConfiguration()
        #expect(configuration.value(of: "p2p.connectionsPerHost") == "3")
        #expect(configuration.value(of: "p2p.connectionsPerSubnet") == "4")
        #expect(configuration.set("p2p.connectionsPerHost", to: "40") == nil)
        #expect(configuration.set("p2p.connectionsPerSubnet", to: "1000") == nil)
        #expect(configuration.networkLimits.connectionsPerHostMax == 40)
        #expect(configuration.networkLimits.connectionsPerSubnetMax == 1_000)
        let (copy, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        #expect(copy == configuration)
        let variables = ["ALTHING_P2P_CONNECTIONSPERSUBNET": "7"]
        let (told, _) = try NodeConfiguration.load(toml: "", environment: variables)
        #expect(told.connectionsPerSubnet == 7 && told.connectionsPerHost == 3)
        for key in ["p2p.connectionsPerHost", "p2p.connectionsPerSubnet"] {
            for text in ["0", "1001", "-1", "many", ""] {
                #expect(configuration.set(key, to: text)?.hasPrefix("\(key): ") == true)
            }
        }
    }

    @Test func `proxies to trust are a setting, and none of them is one, too`() throws {
        var configuration = NodeConfiguration()
        #expect(configuration.value(of: "api.proxies") == "local")
        #expect(configuration.set("api.proxies", to: "local, 10.0.0.0/8,fd00::7") == nil)
        #expect(configuration.apiProxies == ["local", "10.0.0.0/8", "fd00::7"])
        let (copy, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        #expect(copy == configuration)
        for text in ["proxy.example", "10.0.0.0/40", "local 10.0.0.1"] {
            #expect(configuration.set("api.proxies", to: text)?.hasPrefix("api.proxies: ") == true)
        }
        let (none, _) = try NodeConfiguration.load(
            toml: "[api]\nproxies = []\n", environment: [:])
        #expect(none.apiProxies.isEmpty)
    }

    @Test func `a validator watches as its configuration or the kind of its chain says`() throws {
        var configuration = NodeConfiguration()
        #expect(configuration.watch(of: .development) == 0)
        #expect(configuration.watch(of: .main) == 10_000)
        #expect(configuration.set("signer.watchMilliseconds", to: "2500") == nil)
        #expect(configuration.watch(of: .development) == 2_500)
        #expect(configuration.value(of: "signer.watchMilliseconds") == "2500")
        let (copy, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        #expect(copy == configuration)
        #expect(configuration.set("signer.watchMilliseconds", to: "auto") == nil)
        #expect(configuration.watchMilliseconds == nil)
        for text in ["600001", "-1", "1s", ""] {
            let problem = configuration.set("signer.watchMilliseconds", to: text)
            #expect(problem?.hasPrefix("signer.watchMilliseconds: ") == true, "\(text)")
        }
    }

    @Test(arguments: [
        ("node.example.org:26656", "node.example.org"), ("0.0.0.0:26656", "0.0.0.0"),
        ("[::1]:26656", "::1"), ("[::]:26656", "::"), ("[fe80::1%eth0]:26656", "fe80::1%eth0"),
        ("[2001:db8::192.0.2.1]:26656", "2001:db8::192.0.2.1"),
    ])
    func `an address is written as it is read, and sockets get it without brackets`(
        text: String, host: String
    ) throws {
        let endpoint = try #require(NodeConfiguration.Endpoint(text))
        #expect(endpoint == NodeConfiguration.Endpoint(host: host, port: 26_656))
        #expect(endpoint.description == text)
        let id = String(repeating: "ab", count: 32)
        #expect(NodeConfiguration.Peer("\(id)@\(text)")?.description == "\(id)@\(text)")
    }

    /// The first chains took an IPv6 address without its brackets for an endpoint.
    @Test func `an IPv6 address without brackets is one if a port follows it`() {
        #expect(NodeConfiguration.Endpoint("::1:26656")?.description == "[::1]:26656")
        let others = ["2001:db8::1", "[::1]", "[node]:1", "[1.2.3.4]:1", "[]:1", ":1", "a:b:1"]
        for text in others {
            #expect(NodeConfiguration.Endpoint(text) == nil, "\(text)")
        }
    }

    @Test(arguments: ["[[[", "[p2p", "[]", "[[api]]"])
    func `a header that is none is an error with its line`(header: String) {
        #expect(throws: ConfigurationError.self) {
            _ = try NodeConfiguration.load(toml: "\n" + header + "\n", environment: [:])
        }
    }

    @Test func `numbers and booleans need no quotes`() throws {
        let toml = """
            [p2p]
            connectionsPerHost = 40
            [upgrade]
            ready = false
            [signer]
            watchMilliseconds = 2500 # a while
            """
        let (configuration, _) = try NodeConfiguration.load(toml: toml, environment: [:])
        #expect(configuration.connectionsPerHost == 40)
        #expect(!configuration.signalsReadiness)
        #expect(configuration.watchMilliseconds == 2_500)
        for value in ["1.5", "2026-12-22", "[1, 2]", "{a = 1}"] {
            #expect(throws: ConfigurationError.self) {
                _ = try NodeConfiguration.load(
                    toml: "[p2p]\nconnectionsPerHost = \(value)", environment: [:])
            }
        }
    }

    @Test(arguments: ["olga\r", "olga\r\n", "\nolga"])
    func `a moniker out of a file has no end of line, and its home can be read`(
        _ text: String
    ) throws {
        var configuration = NodeConfiguration()
        #expect(configuration.set("node.moniker", to: text) == nil)
        #expect(configuration.moniker == "olga")
        #expect(configuration.set("node.moniker", to: "ol\u{1B}ga \"x\"") == nil)
        #expect(configuration.set("api.hosts", to: "a\tb, c\\") == nil)
        let (copy, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        #expect(copy == configuration)
        #expect(configuration.set("node.moniker", to: "\r\n") != nil)
    }

    @Test(arguments: [
        "tcp://0.0.0.0:26656", "::1", " example.org:26656", "exam ple.org:26656", "example.org",
        "example.org:70000", ":26656", "example.org:+80", "256.1.1.1:80",
    ])
    func `a place where nobody can listen is refused with the cause`(_ text: String) {
        var configuration = NodeConfiguration()
        let peer = "\(String(repeating: "ab", count: 32))@\(text)"
        for (key, value) in [("p2p.listen", text), ("api.listen", text), ("p2p.peers", peer)] {
            #expect(configuration.set(key, to: value)?.hasPrefix(key) == true)
        }
        #expect(configuration == NodeConfiguration())
    }

    @Test func `an IPv6 address that release 0.1 took without brackets is read on`() throws {
        let toml = "[p2p]\nlisten = \":::26656\"\n[api]\nlisten = \"::1:7070\""
        let (configuration, _) = try NodeConfiguration.load(toml: toml, environment: [:])
        #expect(configuration.listen == NodeConfiguration.Endpoint("[::]:26656"))
        #expect(configuration.api == NodeConfiguration.Endpoint("[::1]:7070"))
    }
}

/// Changes of `althing.toml` that leave alone what an operator wrote.
@Suite struct SettingsFileTests {
    private static let peers = [UInt8(1), 2, 3].map {
        "\(String(repeating: "0\($0)", count: 32))@10.0.0.\($0):26656"
    }

    private static let toml = """
        # Olga's node. Do not touch [p2p] without asking her.
        [node]
        moniker = 'olga' # "the" name

        [p2p]
        listen = "0.0.0.0:26656"   # behind the router
        peers = [
            # bert's
            "\(peers[0])", # up at night only
            "\(peers[1])",
        ]

        [log]
        level = "info"
        """

    private func change(_ key: String, _ text: String, in toml: String = Self.toml) throws -> String
    {
        try NodeConfiguration.changing(toml: toml, key, to: text)
    }

    @Test func `one value changes, and no other byte of the file`() throws {
        #expect(
            try change("node.moniker", "bert")
                == Self.toml.replacing("'olga'", with: "\"bert\""))
        #expect(
            try change("p2p.listen", "0.0.0.0:1")
                == Self.toml.replacing("0.0.0.0:26656", with: "0.0.0.0:1"))
        let windows = Self.toml.replacing("\n", with: "\r\n")
        #expect(
            try change("log.level", "debug", in: windows)
                == windows.replacing("\"info\"", with: "\"debug\""))
    }

    @Test func `a value that is wrong can be changed, and no other beside it`() throws {
        let wrong = Self.toml.replacing("\"info\"", with: "\"loud\"")
        #expect(try change("log.level", "info", in: wrong) == Self.toml)
        #expect(throws: ConfigurationError.self) { try change("node.moniker", "bert", in: wrong) }
        #expect(throws: ConfigurationError.self) { try change("log.level", "louder", in: wrong) }
    }

    @Test func `a missing key joins its section, and a missing section the end`() throws {
        #expect(
            try change("log.format", "json") == Self.toml + "\nformat = \"json\"")
        #expect(
            try change("api.listen", "127.0.0.1:1")
                == Self.toml + "\n\n[api]\nlisten = \"127.0.0.1:1\"\n")
        #expect(
            try change("p2p.connectionsPerHost", "4")
                == Self.toml.replacing("]\n\n[log]", with: "]\nconnectionsPerHost = \"4\"\n\n[log]")
        )
    }

    @Test func `a list keeps the comments of the items that stay`() throws {
        let changed = try change(
            "p2p.peers", [Self.peers[0], Self.peers[2]].joined(separator: ","))
        #expect(
            changed
                == Self.toml.replacing("\"\(Self.peers[1])\"", with: "\"\(Self.peers[2])\""))
        #expect(try change("p2p.peers", "").contains("peers = []\n"))
    }

    @Test func `what is wrong, or written in an unusual way, changes nothing`() {
        #expect(throws: ConfigurationError.self) { try change("log.level", "loud") }
        #expect(throws: ConfigurationError.self) { try change("log.colour", "red") }
        #expect(throws: ConfigurationError.self) {
            try change("log.level", "debug", in: "log = {level = \"info\"}")
        }
    }
}
