import Cryptography
import Testing

@testable import Node

@Suite struct SignaturePathTests {
    @Test func `a node uses the lanes by default wherever they are supported`() {
        let path = SignaturePath(NodeConfiguration())
        let usesLanes = path.lanes != nil
        #expect(usesLanes == SignatureLanes.isSupported)
        #expect(!path.isFault)
    }

    @Test func `the setting turns the lanes off, and survives the settings file`() throws {
        var configuration = NodeConfiguration()
        #expect(configuration.set("node.avx512", to: "maybe") != nil)
        #expect(configuration.set("node.avx512", to: "false") == nil)
        let (loaded, _) = try NodeConfiguration.load(toml: configuration.toml, environment: [:])
        let usesLanes = SignaturePath(loaded).lanes != nil
        #expect(!usesLanes)
    }
}
