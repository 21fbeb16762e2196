import ArgumentParser
import Cryptography
import Foundation
import KeyTool
import Terminal
import Testing

@Suite struct KeysCommandTests {
    private func run(_ arguments: String..., home: TemporaryHome) throws {
        var command = try KeysCommand.parseAsRoot(arguments + ["--home", home.path])
        try command.run()
    }

    private func code(_ body: () throws -> Void) -> String? {
        do {
            try body()
            return nil
        } catch {
            return (error as? CommandError)?.code ?? "\(error)"
        }
    }

    @Test func `an imported seed signs what verify accepts`() throws {
        let home = try TemporaryHome()
        let seed = [UInt8](repeating: 4, count: 32)
        let file = home.path + "/bob.seed"
        try seed.hex.write(toFile: file, atomically: true, encoding: .utf8)
        try run("import", "bob", "--file", file, "--unencrypted", "-q", home: home)
        let key = SigningKey(seed: seed)
        #expect(try home.store.entry("bob").publicKey == key.publicKey)

        let signature = key.sign(SignedMessage.bytes(Array("hello".utf8))).hex
        let address = Address(key.publicKey).text()
        for signer in ["bob", key.publicKey.hex, address] {
            try run("verify", signer, signature, "hello", "-q", home: home)
            #expect(
                code { try run("verify", signer, signature, "hullo", home: home) }
                    == "keys.signature_invalid")
        }
        #expect(code { try run("verify", "bob", "00", "hello", home: home) } == "keys.signature")
        #expect(
            code { try run("verify", "nobody", signature, "hello", home: home) }
                == "keys.not_found")
    }

    @Test func `words in a file bring a key back`() throws {
        let home = try TemporaryHome()
        let mnemonic = Mnemonic(entropy: [UInt8](repeating: 5, count: 32))
        let file = home.path + "/words.txt"
        try (mnemonic.text + "\n").write(toFile: file, atomically: true, encoding: .utf8)
        try run("import", "first", "--file", file, "--unencrypted", "-q", home: home)
        try run(
            "import", "second", "--file", file, "--account", "1", "--unencrypted", "-q",
            home: home)
        #expect(
            try home.store.entry("first").publicKey == SigningKey(mnemonic: mnemonic).publicKey)
        #expect(
            try home.store.entry("second").publicKey
                == SigningKey(mnemonic: mnemonic, account: 1).publicKey)
    }

    @Test func `only a command with --unencrypted suggests that flag`() throws {
        let home = try TemporaryHome()
        let empty = ["--password-file", "/dev/null"]
        let shared = #expect(throws: CommandError.self) {
            _ = try PasswordOptions.parse(empty).newPassword(for: "bob")
        }
        #expect(shared?.hint == "enter a password")
        let own = #expect(throws: CommandError.self) {
            try run("new", "bob", empty[0], empty[1], home: home)
        }
        #expect(own?.hint?.contains("--unencrypted") == true)
    }

    @Test func `a password comes from the first line of a file`() throws {
        let home = try TemporaryHome()
        let file = home.path + "/password"
        try "secret\r\nnot this\n".write(toFile: file, atomically: true, encoding: .utf8)
        try run("new", "alice", "--password-file", file, "-q", home: home)
        _ = try home.store.load("alice", password: Array("secret".utf8))
        try "\n".write(toFile: file, atomically: true, encoding: .utf8)
        #expect(
            code { try run("new", "bob", "--password-file", file, home: home) }
                == "keys.password_empty")
        #expect(
            code { try run("new", "bob", "--password-file", file + "x", home: home) }
                == "keys.password_file")
        #expect(try home.store.names() == ["alice"])
    }

    @Test func `words are read as they are shown, saved and written down`() throws {
        let home = try TemporaryHome()
        let mnemonic = Mnemonic(entropy: [UInt8](repeating: 5, count: 32))
        let numbered = mnemonic.words.enumerated()
        let publicKey = "public key  " + SigningKey(mnemonic: mnemonic).publicKey.hex
        let seed = "seed        " + SigningKey(mnemonic: mnemonic).withSeed(\.hex)
        let texts: [String] = [
            numbered.map { " \($0 + 1) \($1)" }.joined(),
            numbered.map { "\($0 + 1). \($1.capitalized)" }.joined(separator: "\r\n"),
            numbered.map { "\($0 + 1).\($1)," }.joined(separator: " "),
            mnemonic.words.joined(separator: ", "), "\u{FEFF}" + mnemonic.text,
            "{\"name\": \"old\", \"mnemonic\": \"\(mnemonic.text)\"}",
            // All that `keys new` shows, and `keys export`.
            "name        1\naddress     alth1q\n\(publicKey)\nencrypted   no\n\nWrite:\n\n"
                + numbered.map { " \($0 + 1) \($1)  " }.joined(),
            "name        old\r\n\(publicKey)\r\n\(seed)\r\n",
        ]
        let file = home.path + "/words.txt"
        for (index, text) in texts.enumerated() {
            try text.write(toFile: file, atomically: true, encoding: .utf8)
            try run("import", "k\(index)", "--file", file, "--unencrypted", "-q", home: home)
            #expect(
                try home.store.entry("k\(index)").publicKey
                    == SigningKey(mnemonic: mnemonic).publicKey)
        }
        let two = "\(publicKey)\n\(seed)\n\(publicKey)\n\(seed)\n"
        for text in ["1 zoo 2 zo0 3 zoo", two] {
            try text.write(toFile: file, atomically: true, encoding: .utf8)
            #expect(
                code { try run("import", "bad", "--file", file, "--unencrypted", home: home) }
                    == "keys.mnemonic")
        }
    }

    @Test func `a password of a Windows file opens what the same password sealed`() throws {
        let home = try TemporaryHome()
        let file = home.path + "/password"
        // What release 0.1 made of the file, and what a person types.
        for (name, password) in [("old", "\u{FEFF}caf\u{E9} "), ("typed", "caf\u{E9}")] {
            try home.store.create(
                name, key: SigningKey(seed: Array(1...32)), password: Array(password.utf8),
                cost: .least)
        }
        try "\u{FEFF}caf\u{E9} \r\n".write(toFile: file, atomically: true, encoding: .utf8)
        try run("export", "old", "--password-file", file, "-q", home: home)
        try run("export", "typed", "--password-file", file, "-q", home: home)
        try "other".write(toFile: file, atomically: true, encoding: .utf8)
        #expect(
            code { try run("export", "old", "--password-file", file, "-q", home: home) }
                == "keys.password_wrong")
        let utf16: [UInt8] = [0xFF, 0xFE, 0x63, 0, 0x61, 0, 0x66, 0, 0xE9, 0]
        try Data(utf16).write(to: URL(fileURLWithPath: file))
        try run("export", "typed", "--password-file", file, "-q", home: home)
        #expect(
            code { try run("new", "bob", "--password-file", file, home: home) }
                == "keys.password_encoding")
    }

    @Test(arguments: ["treasury", "alth1bob"])
    func `no key gets a name that means another account`(_ name: String) throws {
        let home = try TemporaryHome()
        #expect(
            code { try run("new", name, "--unencrypted", home: home) } == "keys.name_reserved")
        #expect(try home.store.names() == [])
    }

    @Test func `an account is named by its address in either form, its key or a name`() throws {
        let home = try TemporaryHome()
        let key = SigningKey(seed: Array(1...32)).publicKey
        try home.store.create("oak1", key: SigningKey(seed: Array(1...32)), password: nil)
        let address = Address(key)
        let texts = [
            address.text(), address.text(prefix: "oak"), key.hex, "oak1", " \(address.text()) \n",
            address.text().uppercased(), "\u{200B}" + address.text(prefix: "oak"),
        ]
        for text in texts {
            #expect(try home.store.account(text, prefix: "oak").address == address, "\(text)")
        }
        let wrong = address.text().dropLast() + "b"
        #expect(code { _ = try home.store.account(String(wrong)) } == "address.invalid")
        // Text of another chain is no address of this one.
        let other = address.text(prefix: "oak")
        #expect(code { _ = try home.store.account(other) } == "address.invalid")
        #expect(code { _ = try home.store.account("bob") } == "keys.not_found")
        let nobody = String(repeating: "0", count: 64)
        #expect(code { _ = try home.store.account(nobody) } == "address.invalid")
    }

    @Test func `a wrong seed or wrong words make no key`() throws {
        let home = try TemporaryHome()
        let file = home.path + "/words.txt"
        try "00".write(toFile: file, atomically: true, encoding: .utf8)
        #expect(
            code { try run("import", "bob", "--file", file, "--unencrypted", home: home) }
                == "keys.seed")
        try "zoo zoo".write(toFile: file, atomically: true, encoding: .utf8)
        #expect(
            code { try run("import", "bob", "--file", file, "--unencrypted", home: home) }
                == "keys.mnemonic")
        #expect(try home.store.names() == [])
    }

    @Test func `a key is deleted only after a yes`() throws {
        let home = try TemporaryHome()
        try run("new", "bob", "--unencrypted", "-q", home: home)
        try run("delete", "bob", "--yes", home: home)
        #expect(try home.store.names() == [])
        #expect(code { try run("delete", "bob", "--yes", home: home) } == "keys.not_found")
    }

    @Test func `the home is the option, the environment, the default`() {
        let environment = ["ALTHING_HOME": "/env"]
        #expect(Home.path("/option", environment: environment) == "/option")
        #expect(Home.path(nil, environment: environment) == "/env")
        #expect(Home.path("", environment: [:]) == NSHomeDirectory() + "/.althing/default")
    }

    @Test func `a key whose words cannot be written is not kept`() async throws {
        let home = try TemporaryHome()
        await #expect(processExitsWith: .exitCode(3)) { [path = home.path as String] in
            #expect(dup2(open("/dev/full", O_WRONLY), STDOUT_FILENO) == STDOUT_FILENO)
            var command = try KeysCommand.parseAsRoot([
                "new", "bob", "--unencrypted", "--home", path,
            ])
            do {
                try command.run()
            } catch let error as CommandError where error.code == "output.write" {
                exit(3)
            }
        }
        #expect(try home.store.names() == [])
    }
}
