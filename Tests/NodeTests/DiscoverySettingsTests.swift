import Chain
import Discovery
import Foundation
import Networking
import Testing

@testable import Node

@Suite struct DiscoverySettingsTests {
    @Test(arguments: [
        ("p2p.known", "seed.example.org:26656,[2001:db8::1]:26656"), ("p2p.discovery", "false"),
        ("p2p.address", "none"), ("p2p.address", "node.example.org:26656"),
        ("p2p.privateNetworks", "auto,10.0.0.0/8,fd00::/8"), ("p2p.privateNetworks", ""),
        ("p2p.outboundConnections", "0"),
    ])
    func `a setting is read as it was written, also in an older file`(key: String, text: String)
        throws
    {
        var configuration = NodeConfiguration()
        #expect(configuration.set(key, to: text) == nil && configuration != NodeConfiguration())
        #expect(configuration.value(of: key) == text)
        let changed = try NodeConfiguration.changing(toml: "[p2p]\npeers = []\n", key, to: text)
        for toml in [configuration.toml, changed] {
            #expect(try NodeConfiguration.load(toml: toml, environment: [:]).0 == configuration)
        }
    }

    @Test(arguments: [
        ("p2p.known", "seed.example.org"), ("p2p.known", "ab@seed.example.org:26656"),
        ("p2p.address", "0.0.0.0:26656"), ("p2p.privateNetworks", "10.0.0.0"),
        ("p2p.discovery", "yes"), ("p2p.address", "on"), ("p2p.address", "example.org:443"),
        ("p2p.privateNetworks", "10.0.0.0/40"), ("p2p.outboundConnections", "17"),
    ])
    func `a wrong value names its setting and changes nothing`(key: String, text: String) {
        var configuration = NodeConfiguration()
        #expect(configuration.set(key, to: text)?.hasPrefix(key) == true)
        #expect(configuration == NodeConfiguration())
    }

    @Test func `a variable that looks like a setting of peers and is none is found`() {
        let environment = ["ALTHING_P2P_ADRESS": "", "ALTHING_P2P_ADDRESS": "", "ALTHING_HOME": ""]
        #expect(NodeConfiguration.unknownVariables(in: environment) == ["ALTHING_P2P_ADRESS"])
    }

    @Test func `a chain is private if most of its founders are`() {
        #expect(DiscoverySettings.arePrivate(["localhost", "10.0.0.1", "example.org"]))
        #expect(!DiscoverySettings.arePrivate(["10.0.0.1", "5.5.5.5"]))
        #expect(!DiscoverySettings.arePrivate([]))
    }

    @Test func `private addresses are taken on a development chain unless the list is empty`()
        throws
    {
        let network = try TestNetwork(validators: 1)
        defer { network.remove() }
        var configuration = NodeConfiguration()
        func allowsLoopback() -> Bool {
            let rules = configuration.discovery.configuration(for: network.genesis).rules
            return rules.allows(IPAddress([127, 0, 0, 1]))
        }
        #expect(allowsLoopback())
        #expect(configuration.set("p2p.privateNetworks", to: "") == nil && !allowsLoopback())
    }

    @Test func `a new file says by its name which list a node without own calls keeps`() {
        #expect(NodeConfiguration().toml.contains("With 0, the node dials only `peers`"))
    }

    @Test func `a damaged file of peers is an empty one`() throws {
        let file = PeersFile(path: NSTemporaryDirectory() + "althing-peers-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(atPath: file.path) }
        #expect(file.read().entries.isEmpty)
        try Data([3, 1, 4]).write(to: URL(fileURLWithPath: file.path))
        #expect(file.read().entries.isEmpty)
    }
}
