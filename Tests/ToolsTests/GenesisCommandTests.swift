import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal
import Testing

@testable import GenesisTool

/// The commands on files, run in this process in a folder of their own.
@Suite struct GenesisCommandTests {
    /// A folder that goes away with the value.
    private final class Folder {
        let path: String

        init() throws {
            let name = "genesis-\(ProcessInfo.processInfo.globallyUniqueString)"
            path = FileManager.default.temporaryDirectory.appendingPathComponent(name).path
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true)
        }

        deinit {
            try? FileManager.default.removeItem(atPath: path)
        }

        var genesis: String { path + "/genesis.json" }

        func run(_ words: String...) throws {
            var command = try GenesisCommand.parseAsRoot(words)
            try command.run()
        }

        func error(_ words: String...) -> CommandError? {
            do {
                var command = try GenesisCommand.parseAsRoot(words)
                try command.run()
                return nil
            } catch {
                return error as? CommandError
            }
        }
    }

    private func address(_ number: UInt8) -> String {
        Address(GenesisSample.key(number).publicKey).text()
    }

    @Test func `concurrent commands lose no account and no contact`() throws {
        let folder = try draft()
        let (file, home) = (folder.genesis, folder.path)
        let before = try GenesisFile.read(file).accounts.count
        let addresses = (100..<124).map(address)
        let group = DispatchGroup()
        for (index, address) in addresses.enumerated() {
            group.enter()
            Thread.detachNewThread {
                var genesis = try? GenesisCommand.parseAsRoot([
                    "add-account", address, "1", "-q", "--genesis", file, "--home", home,
                ])
                var contact = try? ContactsCommand.parseAsRoot([
                    "add", "c\(index)", address, "-q", "--home", home,
                ])
                try? genesis?.run()
                try? contact?.run()
                group.leave()
            }
        }
        group.wait()
        #expect(try GenesisFile.read(file).accounts.count == before + 24)
        #expect(try Keystore.open(home: home).contacts.all().count == 24)
        #expect(
            try !FileManager.default.contentsOfDirectory(atPath: folder.path).contains {
                $0.hasSuffix(".lock")
            })
    }

    @Test(arguments: [80, nil] as [Int?])
    func `the summary shows the quorums as a table`(columns: Int?) throws {
        let summary = try GenesisCommand.Check.parse([]).summary(of: GenesisSample.genesis)
        let rows = Renderer(columns: columns).render(summary)
        #expect(!rows.contains { $0.contains("␣") })
        let table = rows.drop { !$0.hasPrefix("TRACK ") }.prefix { !$0.isEmpty }
        let column = try #require(table.first?.components(separatedBy: "STAKE").first).count
        #expect(table.count == Track.allCases.count + 1)
        #expect(table.dropFirst().allSatisfy { $0.prefix(column).hasSuffix("  ") })
        #expect(table.dropFirst().allSatisfy { $0.dropFirst(column).first?.isNumber == true })
    }

    @Test func `accounts are compared by address`() {
        func list(_ names: String) -> JSON {
            .array(names.map { JSON.object(["address": .string(String($0))]) })
        }
        #expect(differences(list("bcd"), list("abcd")) == [#"[a]: nothing → {"address":"a"}"#])
        #expect(
            differences(list("ab"), list("ba"), at: "accounts") == ["accounts: the order differs"])
        #expect(differences(list("a"), list("aa")).count == 1)
    }

    private func draft() throws -> Folder {
        let folder = try Folder()
        try folder.run(
            "new", "--chain-id", "sample-1", "--kind", "dev", "--output", folder.genesis, "-q")
        return folder
    }

    private func write(_ entry: GenesisEntry, _ path: String) throws {
        try entry.json.pretty.write(toFile: path, atomically: true, encoding: .utf8)
    }

    @Test func `a new mainnet cannot start on an older protocol version`() throws {
        let folder = try Folder()
        let codes = ["main", "test"].map { kind in
            folder.error(
                "new", "--chain-id", "sample-1", "--kind", kind, "--protocol-version", "6",
                "--output", folder.genesis, "-q")?.code
        }
        #expect(codes == ["genesis.protocol_version", nil])
    }

    @Test func `a draft must name its protocol version`() throws {
        let folder = try Folder()
        try folder.run(
            "new", "--chain-id", "sample-1", "--kind", "dev", "--protocol-version", "1",
            "--output", folder.genesis, "-q")
        let lines = try String(contentsOfFile: folder.genesis, encoding: .utf8)
            .split(separator: "\n").filter { !$0.contains("protocolVersion") }
        try lines.joined(separator: "\n")
            .write(toFile: folder.genesis, atomically: true, encoding: .utf8)
        let error = folder.error(
            "add-account", address(50), "1", "-q", "--genesis", folder.genesis, "--home",
            folder.path)
        #expect(error?.code == "genesis.protocol_version")
    }

    @Test func `a genesis is made by commands alone`() throws {
        let folder = try draft()
        let genesis = ["--genesis", folder.genesis, "-q"]
        let accounts = [(50, "1000000alt"), (51, "2.5alt")]
        for (number, amount) in accounts {
            try folder.run(
                "add-account", address(UInt8(number)), amount, genesis[0], genesis[1], "-q")
        }
        let file = folder.path + "/entry.json"
        try write(GenesisSample.entry(1), file)
        try folder.run("add-validator", file, genesis[0], genesis[1], "-q")
        try folder.run("set", "consensus.blockInterval=100ms", genesis[0], genesis[1], "-q")
        let made = try GenesisFile.readChecked(folder.genesis)
        #expect(made.accounts.count == 2)
        #expect(made.validators == [GenesisSample.entry(1)])
        #expect(made.parameters.blockInterval == 100)
        let amounts = made.accounts.flatMap(\.balances).map(\.amount.value).sorted()
        #expect(amounts == [2_500_000, 1_000_000_000_000])
    }

    @Test func `a genesis of unknown rules is refused with a way out`() throws {
        let folder = try draft()
        let text = try String(contentsOfFile: folder.genesis, encoding: .utf8)
        let field = "\"protocolVersion\": \""
        try GenesisFile.write(text.replacing(field, with: field + "other-"), to: folder.genesis)
        let error = folder.error("check", "--genesis", folder.genesis)
        #expect(error?.code == "genesis.invalid")
        #expect(error?.hint?.contains("a binary that supports its protocol version") == true)
    }

    @Test func `a draft is not written over`() throws {
        let folder = try draft()
        let before = try GenesisFile.read(folder.genesis)
        let error = folder.error(
            "new", "--chain-id", "other", "--kind", "dev", "--output", folder.genesis)
        #expect(error?.code == "file.exists")
        #expect(error?.exit == .refused)
        #expect(try GenesisFile.read(folder.genesis) == before)
    }

    @Test(arguments: [
        ("1.1234567alt", "amount.invalid"), ("12btc", "amount.invalid"),
        ("-1alt", "amount.invalid"), ("alt", "amount.invalid"),
        ("99999999999999999999alt", "amount.invalid"),
    ])
    func `a wrong amount changes nothing`(_ amount: String, _ code: String) throws {
        let folder = try draft()
        let error = folder.error(
            "add-account", "--genesis", folder.genesis, "--", address(50), amount)
        #expect(error?.code == code)
        #expect(try GenesisFile.read(folder.genesis).accounts == [])
    }

    @Test func `an account has one balance`() throws {
        let folder = try draft()
        try folder.run("add-account", address(50), "1alt", "--genesis", folder.genesis, "-q")
        let error = folder.error(
            "add-account", address(50), "1alt", "--genesis", folder.genesis)
        #expect(error?.code == "genesis.account_exists")
    }

    @Test func `a value outside its range is refused, but not a conflict between values`() throws {
        let folder = try draft()
        let before = try GenesisFile.read(folder.genesis).hash
        let error = folder.error(
            "set", "treasury=1alt", "staking.maxValidators=101", "--genesis", folder.genesis)
        #expect(error?.code == "parameter.value")
        #expect(try GenesisFile.read(folder.genesis).hash == before)
        try folder.run(
            "set", "staking.minValidators=5", "staking.maxValidators=4", "--genesis",
            folder.genesis, "-q")
    }

    @Test func `an unknown parameter gets the nearest name`() throws {
        let folder = try draft()
        let error = folder.error(
            "set", "consensus.blockIntervall=1s", "--genesis", folder.genesis)
        #expect(error?.code == "parameter.unknown")
        #expect(error?.hint == "did you mean `consensus.blockInterval`?")
    }

    @Test func `entries are collected to the same bytes whatever their files are called`() throws {
        let names = [["a", "b", "c"], ["3", "2", "1"], ["y", "x", "z"]]
        var hashes: Set<Digest> = []
        let start = try draft()
        for order in names {
            let folder = try Folder()
            try FileManager.default.copyItem(atPath: start.genesis, toPath: folder.genesis)
            let entries = folder.path + "/entries"
            try FileManager.default.createDirectory(
                atPath: entries, withIntermediateDirectories: true)
            for (index, name) in order.enumerated() {
                let website = index == 1 ? "https://two.example" : ""
                let entry = GenesisSample.entry(UInt8(index + 1), website: website)
                try write(entry, "\(entries)/\(name).json")
            }
            try folder.run("collect", entries, "--genesis", folder.genesis, "-q")
            hashes.insert(try GenesisFile.read(folder.genesis).hash)
        }
        #expect(hashes.count == 1)
    }

    /// A folder with a draft and one more folder of entries.
    private func folder(of entries: [(name: String, entry: GenesisEntry)]) throws -> Folder {
        let folder = try draft()
        let path = folder.path + "/entries"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        for (name, entry) in entries {
            try write(entry, "\(path)/\(name)")
        }
        return folder
    }

    @Test func `a refused file of a folder is named, and nothing of the folder is taken`() throws {
        var forged = GenesisSample.entry(3)
        forged = GenesisEntry(
            operatorKey: forged.operatorKey, consensusKey: forged.consensusKey,
            proofOfPossession: forged.proofOfPossession, networkKey: forged.networkKey,
            endpoint: forged.endpoint, moniker: forged.moniker, commission: 0,
            selfBond: forged.selfBond, signature: forged.signature)
        let folder = try folder(of: [
            ("a.json", GenesisSample.entry(1)), ("b.json", GenesisSample.entry(2)),
            ("c.json", forged),
        ])
        let error = folder.error(
            "collect", folder.path + "/entries", "--genesis", folder.genesis)
        #expect(error?.code == "genesis.entry")
        #expect(error?.message.hasPrefix("c.json: signature") == true)
        #expect(error?.message.contains("a.json") == false)
        #expect(try GenesisFile.read(folder.genesis).validators == [])
    }

    @Test func `the same entry in two files is refused with both names`() throws {
        let folder = try folder(of: [
            ("a.json", GenesisSample.entry(1)), ("b.json", GenesisSample.entry(1)),
        ])
        let error = folder.error(
            "collect", folder.path + "/entries", "--genesis", folder.genesis)
        #expect(error?.code == "genesis.entry")
        #expect(error?.message.contains("b.json: operatorKey: duplicates that of a.json") == true)
    }

    @Test func `two operators cannot have one consensus key`() throws {
        let second = GenesisEntry(
            chainID: GenesisSample.chainID, operatorKey: GenesisSample.key(2),
            consensusKey: GenesisSample.key(101),
            networkKey: GenesisSample.key(202).publicKey, endpoint: "", moniker: "thief",
            commission: 0, selfBond: Amount(1_000_000_000))
        let folder = try folder(of: [("a.json", GenesisSample.entry(1)), ("b.json", second)])
        let error = folder.error(
            "collect", folder.path + "/entries", "--genesis", folder.genesis)
        #expect(error?.message == "b.json: consensusKey: duplicates that of a.json")
    }

    @Test func `every damaged file of a folder is named at once`() throws {
        let folder = try folder(of: [("a.json", GenesisSample.entry(1))])
        for name in ["b.json", "c.json"] {
            try "{}".write(
                toFile: folder.path + "/entries/" + name, atomically: true, encoding: .utf8)
        }
        let error = folder.error(
            "collect", folder.path + "/entries", "--genesis", folder.genesis)
        #expect(error?.code == "genesis.entry")
        #expect(error?.message.contains("b.json has") == true)
        #expect(error?.message.contains("c.json has") == true)
    }

    @Test func `a folder without entries is not a success`() throws {
        let folder = try folder(of: [])
        let error = folder.error(
            "collect", folder.path + "/entries", "--genesis", folder.genesis)
        #expect(error?.code == "genesis.no_entries")
    }

    @Test func `one by one or as a folder, the genesis is the same`() throws {
        let entries = [GenesisSample.entry(3), GenesisSample.entry(1), GenesisSample.entry(2)]
        let folder = try folder(
            of: entries.enumerated().map { (name: "\($0).json", entry: $1) })
        let other = folder.path + "/other.json"
        try FileManager.default.copyItem(atPath: folder.genesis, toPath: other)
        try folder.run("collect", folder.path + "/entries", "--genesis", folder.genesis, "-q")
        for index in entries.indices {
            try folder.run(
                "add-validator", "\(folder.path)/entries/\(index).json", "--genesis", other, "-q")
        }
        #expect(try GenesisFile.read(folder.genesis) == (try GenesisFile.read(other)))
    }

    @Test func `a rotated key takes the place of the old one, which is kept`() throws {
        let folder = try Folder()
        let home = NodeHome(folder.path + "/node")
        try home.makeFolders()
        try home.writeKey(.consensus, seed: [UInt8](repeating: 7, count: 32))
        #expect(throws: CommandError.self) { _ = try home.switchConsensusKey() }
        let old = try home.readKey(.consensus).publicKey
        try home.writeKey(.nextConsensus, seed: [UInt8](repeating: 8, count: 32))
        let next = try home.readKey(.nextConsensus).publicKey
        let kept = try home.switchConsensusKey()
        #expect(try home.readKey(.consensus).publicKey == next)
        #expect(!home.exists(home.file(of: .nextConsensus)))
        #expect(try String(contentsOfFile: kept, encoding: .utf8).contains(old.hex))
        // The signer's record belongs to the home, whatever key signs.
        #expect(home.exists(home.signedVotes))
    }

    @Test func `an entry for another chain is refused with the file's name`() throws {
        let folder = try Folder()
        try folder.run(
            "new", "--chain-id", "other", "--kind", "dev", "--output", folder.genesis, "-q")
        let file = folder.path + "/entry.json"
        try write(GenesisSample.entry(1), file)
        let error = folder.error("add-validator", file, "--genesis", folder.genesis)
        #expect(error?.code == "genesis.entry")
        #expect(error?.message.contains("entry.json: signature") == true)
        #expect(try GenesisFile.read(folder.genesis).validators == [])
    }

    @Test func `an operator twice is refused`() throws {
        let folder = try draft()
        let file = folder.path + "/entry.json"
        try write(GenesisSample.entry(1), file)
        try folder.run("add-validator", file, "--genesis", folder.genesis, "-q")
        let error = folder.error("add-validator", file, "--genesis", folder.genesis)
        #expect(error?.code == "genesis.entry")
    }

    @Test func `check explains every broken rule at once`() throws {
        let folder = try draft()
        try folder.run("set", "treasury=1alt", "--genesis", folder.genesis, "-q")
        let message = folder.error("check", "--genesis", folder.genesis)?.message ?? ""
        #expect(message.contains("parameters.gov.textDeposit:"))
        #expect(message.contains("validators: has 0"))
    }

    @Test func `a key of a home is not written over and a damaged one is named`() throws {
        let folder = try Folder()
        let home = NodeHome(folder.path + "/node")
        try home.makeFolders()
        try home.writeKey(.consensus, seed: [UInt8](repeating: 7, count: 32))
        #expect(home.exists(home.signedVotes))
        // A lost record does not come back as an empty one.
        try FileManager.default.removeItem(atPath: home.signedVotes)
        #expect(throws: CommandError.self) {
            try home.writeKey(.consensus, seed: [UInt8](repeating: 7, count: 32))
        }
        #expect(!home.exists(home.signedVotes))
        try home.writeKey(.network, seed: [UInt8](repeating: 8, count: 32))
        #expect(throws: CommandError.self) {
            try home.writeKey(.network, seed: [UInt8](repeating: 9, count: 32))
        }
        let file = home.file(of: .network)
        try "{\"seed\": \"00\"}".write(toFile: file, atomically: true, encoding: .utf8)
        do {
            _ = try home.readKey(.network)
            Issue.record("the damaged key was read")
        } catch {
            #expect((error as? CommandError)?.code == "home.key_damaged")
        }
    }

    @Test func `diff names the places where two files differ`() throws {
        let folder = try draft()
        let other = folder.path + "/other.json"
        try FileManager.default.copyItem(atPath: folder.genesis, toPath: other)
        try folder.run("diff", folder.genesis, other)
        try folder.run("set", "treasury=5alt", "--genesis", other, "-q")
        #expect(throws: ExitCode(1)) { try folder.run("diff", folder.genesis, other) }
    }

    @Test func `diff names what looks alike and is not`() throws {
        let names = ["Zo\u{EB}", "Zoe\u{308}"].map { JSON.object([.init("moniker", .string($0))]) }
        #expect(
            differences(names[0], names[1])
                == [#"moniker: "Zo\u00eb" → "Zoe\u0308""#])
        #expect(differences(names[0], names[0]) == [])
        func monikers(_ old: String, _ new: String) -> [String] {
            differences(.string(old), .string(new), at: "moniker")
        }
        // A letter of Russian among those of English.
        #expect(monikers("p\u{430}ul", "paul") == [#"moniker: "p\u0430ul" → "paul""#])
        #expect(monikers("سلام", "درود") == [#"moniker: "سلام" → "درود""#])
        let lists: [JSON] = [.array([.null]), .array([.null, .number(1)])]
        #expect(differences(lists[0], lists[1]) == ["[1]: nothing → 1"])
    }

    @Test func `entries end in json in any case, and what is left out is named`() throws {
        let folder = try folder(of: [
            ("v1.json", GenesisSample.entry(1)), ("zoe.JSON", GenesisSample.entry(2)),
            ("v3.json.txt", GenesisSample.entry(3)), (".v4.json", GenesisSample.entry(4)),
        ])
        let found = GenesisCommand.Collect.files(of: [
            "zoe.JSON", "v3.json.txt", ".v4.json", "v1.json",
        ])
        #expect(found.entries == ["v1.json", "zoe.JSON"])
        #expect(found.others == ["v3.json.txt"])
        try folder.run("collect", folder.path + "/entries", "--genesis", folder.genesis, "-q")
        #expect(try GenesisFile.read(folder.genesis).validators.count == 2)
    }

    @Test func `one mistake in very many accounts is twenty lines and a count`() throws {
        let folder = try Folder()
        let account = JSON.object([.init("address", .string("bob")), .init("balances", .array([]))])
        try GenesisSample.genesis.json
            .changing(["accounts"], to: .array(Array(repeating: account, count: 5_000)))
            .compact.write(toFile: folder.genesis, atomically: true, encoding: .utf8)
        let lines = folder.error("check", "--genesis", folder.genesis)?.message.split(
            separator: "\n")
        #expect(lines?.first?.hasSuffix("has 5000 errors:") == true)
        #expect(lines?.count == 22)
        #expect(lines?.last == "  … and 4980 more")
    }

    @Test func `what a stranger wrote into a file cannot pass for a line of ours`() throws {
        let folder = try Folder()
        try #"{"\nhint: run this\u001b[2J": 1}"#.write(
            toFile: folder.genesis, atomically: true, encoding: .utf8)
        let message = folder.error("check", "--genesis", folder.genesis)?.message ?? ""
        #expect(message.contains("hint: run this"))
        #expect(!message.contains("\nhint") && !message.contains("\u{1B}"))
    }

    @Test func `a chain with a prefix of its own takes accounts as the keystore shows them`() throws
    {
        let folder = try Folder()
        try folder.run(
            "new", "--chain-id", "sample-1", "--kind", "dev", "--prefix", "oak", "--output",
            folder.genesis, "-q")
        let texts = [
            address(50), Address(GenesisSample.key(51).publicKey).text(prefix: "oak"),
            GenesisSample.key(52).publicKey.hex,
        ]
        for text in texts {
            try folder.run("add-account", text, "1alt", "--genesis", folder.genesis, "-q")
        }
        let genesis = try GenesisFile.read(folder.genesis)
        let found = genesis.accounts.map(\.address)
        #expect(Set(found) == Set([50, 51, 52].map { Address(GenesisSample.key($0).publicKey) }))
    }

    @Test func `a genesis that a script wrote may have the keystore's addresses`() throws {
        var genesis = GenesisSample.genesis
        genesis.prefix = "oak"
        let path = ["accounts", "0", "address"]
        for text in [address(50), GenesisSample.key(50).publicKey.hex] {
            let json = genesis.json.changing(path, to: .string(text))
            #expect(try Genesis(parsing: json.pretty) == genesis)
        }
        let other = Address(GenesisSample.key(50).publicKey).text(prefix: "elm")
        #expect(throws: GenesisFileError.self) {
            _ = try Genesis(parsing: genesis.json.changing(path, to: .string(other)).pretty)
        }
    }

    @Test(arguments: [
        ("", false), ("localhost:1", false), ("127.0.0.1:1", false), ("172.31.0.1:1", false),
        ("olga.example.org:1", false), ("[::1]:1", false), ("[fd00::1]:1", false),
        ("172.32.0.1:1", true), ("10.harbour.coop:1", true), ("[2a01::1]:1", true),
    ])
    func `local and reserved endpoints are not public`(_ endpoint: String, _ isPublic: Bool) {
        #expect(GenesisAdvice.isPublic(endpoint) == isPublic)
    }
}

@Suite struct AmountHintTests {
    @Test(
        arguments: [
            ("12,5alt", "write 12.5alt: use a decimal point, not a comma"),
            ("0,125", "write 0.125alt: use a decimal point, not a comma"),
            ("1,000alt", "write 1.000alt or 1000alt: the comma is ambiguous"),
            ("1,000.50alt", "write 1000.50alt, without thousands separators"),
            ("1.000,50gold", "write 1000.50gold, without thousands separators"),
            ("1.000.000alt", "write 1000000alt, without thousands separators"),
            ("1'000alt", "write 1000alt, without thousands separators"),
            ("1 000 alt", "write 1000alt, without thousands separators"),
            ("1,00,000.5alt", "write 100000.5alt, without thousands separators"),
            ("۱٫۵", "write 1.5alt: use a decimal point, not a comma"),
            ("٥alt", "write 5alt"), (".5", "write 0.5alt"), ("5.", "write 5alt"),
            ("5,alt", "write 5alt"),
        ])
    func `an amount of another country gets the way to write it here`(
        _ text: String, _ hint: String
    ) {
        #expect(AmountHint.of(text, "alt") == hint)
    }

    @Test(arguments: [
        "12.5alt", "12.5 alt", "12", "alt", "", "-1,5", "1.000alt",
        // Thousands are parted in threes: who knows what these are.
        "5.5.5alt", "5 5", "1,0000,000",
    ])
    func `what is right, or wrong in another way, gets none`(_ text: String) {
        #expect(AmountHint.of(text, "alt") == nil)
    }

    @Test(
        arguments: [
            ("1.5h", "write 1h30m"), ("1,5 h", "write 1h30m"), ("2 days", "write 2d"),
            ("1 week", "write 7d"), ("90 Min", "write 1h30m"), ("0.5s", "write 500ms"),
            ("1.5ms", nil), ("2 moons", nil), ("90", nil), ("", nil),
        ] as [(String, String?)])
    func `a time gets the way to write it here`(_ text: String, _ hint: String?) {
        #expect(DurationHint.of(text) == hint)
    }

    @Test func `what cannot be read is named with what to type`() {
        let amount = #expect(throws: CommandError.self) {
            _ = try AmountHint.parse("5,5alt", "--fee", symbol: "alt", decimals: 6)
        }
        #expect(amount?.message == "--fee `5,5alt` is not an amount")
        #expect(amount?.hint == "write 5.5alt: use a decimal point, not a comma")
        let time = #expect(throws: CommandError.self) {
            _ = try DurationHint.parse("1,5h", "--over")
        }
        #expect(time?.message == "--over `1,5h` is not a duration")
        #expect(time?.hint == "write 1h30m")
        let parameter = ParameterID(name: "gov.textPeriod")
        #expect(parameter.map { ParameterHint.of("2 days", for: $0, symbol: "alt") } == "write 2d")
    }
}
