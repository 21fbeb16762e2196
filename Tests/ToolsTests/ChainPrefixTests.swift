import Cryptography
import Foundation
import Testing

@testable import KeyTool

/// Keys know no chain, and their addresses are printed as the home's chain has them.
@Suite struct ChainPrefixTests {
    private func prefix(_ files: [String: String]) throws -> String {
        let home = try TemporaryHome()
        for (name, text) in files {
            try text.write(toFile: "\(home.path)/\(name)", atomically: true, encoding: .utf8)
        }
        return ChainPrefix.of(home: home.path)
    }

    @Test func `the profile says it, else the genesis, else it is the usual one`() throws {
        let genesis = "{\n  \"chainID\": \"oak-1\",\n  \"prefix\": \"oak\",\n  \"accounts\": []\n}"
        #expect(try prefix([:]) == "alth")
        #expect(try prefix(["genesis.json": genesis]) == "oak")
        for line in ["prefix = \"elm\"", "from = 'a'\r\n prefix='elm' # mine\r\n", "prefix = elm"] {
            #expect(try prefix(["genesis.json": genesis, "client.toml": line]) == "elm", "\(line)")
        }
        #expect(try prefix(["client.toml": "# prefix = \"elm\"\nfrom = \"prefix\""]) == "alth")
    }

    @Test func `damaged files keep nobody from his keys`() throws {
        #expect(
            try prefix(["genesis.json": "{\"prefix\": 5", "client.toml": "prefix ="]) == "alth")
        #expect(try prefix(["genesis.json": "{\"prefix\": \"\u{1B}[2J\"}"]) == "alth")
    }

    @Test func `a key is shown with the prefix, and is the same key`() throws {
        let home = try TemporaryHome()
        let key = SigningKey(seed: Array(1...32))
        let entry = try home.store.create("bob", key: key, password: nil)
        let view = KeyView(entry, prefix: "oak")
        #expect(view.id.hasPrefix("oak1"))
        #expect(Address(given: view.id, prefix: "oak") == Address(key.publicKey))
        #expect(try home.text("bob").contains("\"alth1"))
    }
}
