import Foundation
import GenesisTool
import Node
import Terminal
import Testing

@testable import CommandSupport
@testable import OperatorCommands

/// `client.toml` as editors leave it behind.
@Suite struct ProfileTests {
    private let expected = Profile(node: "http://127.0.0.1:7071", from: "alice")

    private func read(_ text: String) throws -> Profile {
        let folder = try ScratchFolder()
        defer { withExtendedLifetime(folder) {} }
        try Data(text.utf8).write(to: URL(fileURLWithPath: Profile.file(home: folder.path)))
        return try Profile.read(home: folder.path)
    }

    @Test(arguments: [
        "node = \"http://127.0.0.1:7071\"\nfrom = \"alice\"\n",
        "# mine\r\nnode = \"http://127.0.0.1:7071\"\r\nfrom = \"alice\"\r\n",
        "node = http://127.0.0.1:7071 # mine\nfrom = alice",
        "\u{FEFF}node='http://127.0.0.1:7071' # the second\n\n  from  =  'alice'",
    ])
    func `a profile is read however its lines end`(_ text: String) throws {
        #expect(try read(text) == expected)
    }

    @Test func `the profiles that releases stored load`() throws {
        let node = "http://127.0.0.1:21800"
        #expect(try read("node = \"\(node)\"\n") == Profile(node: node))
        #expect(
            try read("node = \"\(node)\"\nfrom = \"@validators\"\nprefix = \"alth\"\n")
                == Profile(node: node, from: "@validators", prefix: "alth"))
        let login = #"https://zoë:a\tb'#=@[::1]:7070"#
        #expect(try read("node = \"\(login)\"\n").node == login)
    }

    @Test(
        arguments: [
            ("", "http://\(NodeConfiguration().api)"),
            ("[api]\nlisten = '0.0.0.0:81'", "http://127.0.0.1:81"),
            ("[api]\nlisten = '[::]:82'", "http://127.0.0.1:82"),
            ("[api]\nlisten = '[::1]:83'", "http://[::1]:83"),
            ("[api]\nlisten = '::1:84'", "http://[::1]:84"),
            ("[api]\nlisten = '10.0.0.1:85'\nunknown = 1", "http://10.0.0.1:85"),
            ("[api]\nlisten = '86'", nil), ("[[[", nil),
        ] as [(String, String?)])
    func `a node's home directory names its API`(_ settings: String, _ api: String?) throws {
        let folder = try ScratchFolder()
        try settings.write(
            toFile: NodeHome(folder.path).configuration, atomically: true, encoding: .utf8)
        #expect(Profile.ownNode(home: folder.path) == api)
    }

    @Test(
        arguments: [
            ("\nnod = \"x\"", "did you mean `node`?"), ("\nnode =", "line 2"),
            ("node = \"x", "line 1"), ("node = \"x\" y", "line 1"), ("[[[", "line 1"),
            ("[node]", "quoted string"), ("from = 'a'\nfrom = 'b'", "line 2"),
        ])
    func `a mistake in a profile is named`(_ text: String, _ part: String) {
        let error = #expect(throws: CommandError.self) { _ = try read(text) }
        #expect(error?.code == "profile.invalid")
        #expect(error?.message.contains(part) == true)
    }

    @Test func `writing a profile keeps the comments`() throws {
        let before = "# mine\r\nnode = \"http://old\"  # the first\r\n\r\n# end\r\n"
        let text = expected.written(into: before)
        #expect(
            text == "# mine\nnode = \"http://127.0.0.1:7071\"\n\n# end\nfrom = \"alice\"\n")
        #expect(try read(text) == expected)
        #expect(Profile(from: "alice").written(into: text) == "# mine\n\n# end\nfrom = \"alice\"\n")
        let oak = Profile(from: "alice", prefix: "oak")
        #expect(oak.written(into: "") == "from = \"alice\"\nprefix = \"oak\"\n")
        #expect(try read(oak.written(into: text)) == oak)
    }
}

@Suite struct NextCommandTests {
    @Test func `a taken port is answered with the command that takes a free one`() {
        struct Taken: Error, CustomStringConvertible {
            let description: String
        }
        func hint(_ text: String) -> String? {
            PortAdvice.hint(
                for: Taken(description: text), NodeConfiguration(), home: NodeHome("/a b"),
                isFree: { $0 % 10 == 4 })
        }
        #expect(
            hint("Port 7070 on 127.0.0.1 is in use by another process.")
                == "choose another port: "
                + "althing node config set api.listen 127.0.0.1:7074 --home '/a b'"
        )
        #expect(
            hint("The peer port 26656 on 127.0.0.1 is in use by another process.")
                == "choose another port: "
                + "althing node config set p2p.listen 127.0.0.1:26664 --home '/a b'"
        )
        #expect(hint("The disk is full.") == nil)
    }

    @Test func `a suggested command reaches the same home and node`() {
        let arguments = ["gov", "show", "1", "--home", "/a b", "--node=http://127.0.0.1:1"]
        #expect(
            NextCommand.text(
                ["gov", "vote", "1", "yes"], from: ["alice", "bob"], arguments: arguments)
                == "althing gov vote 1 yes --from alice,bob --home '/a b' --node http://127.0.0.1:1"
        )
        #expect(NextCommand.text(["asset", "list"], arguments: []) == "althing asset list")
        #expect(
            NextCommand.text(["keys", "new", "NAME"], isOfHome: true, arguments: arguments)
                == "althing keys new NAME --home '/a b'")
    }
}
