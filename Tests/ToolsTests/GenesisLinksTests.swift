import ArgumentParser
import Chain
import Cryptography
import Foundation
import Terminal
import Testing

@testable import GenesisTool

@Suite final class GenesisLinksTests {
    private let directory = NSTemporaryDirectory() + "/links-\(UUID())"
    private let address = Address(GenesisSample.key(60).publicKey).text()
    private let (zoe, yan) = ("Zoe,zoe@example.org,,30", "Yan,yan@example.org,,20")

    private var draftPath: String { directory + "/genesis.json" }
    private var linksPath: String { directory + "/genesis-invitations.csv" }
    private var draft: Genesis { get throws { try GenesisFile.read(draftPath) } }
    private var entries: [LinksFile.Entry] {
        get throws { try LinksFile(reading: linksPath, option: "") { _ in true }.entries }
    }

    init() throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        try GenesisFile.write(GenesisSample.genesis, to: draftPath)
    }

    deinit { try? FileManager.default.removeItem(atPath: directory) }

    /// Returns the error code, or `ok`.
    private func run(_ words: [String]) throws -> String {
        var command = try GenesisCommand.parseAsRoot(words + ["-q", "--genesis", draftPath])
        do { try command.run() } catch let error as CommandError { return error.code }
        return "ok"
    }

    private func load(
        _ rows: [String], _ flags: String..., header: String = "name,email,address,amount"
    ) throws -> String {
        let path = directory + "/members.csv"
        try GenesisFile.write(
            ([header] + rows).joined(separator: "\n"), to: path)
        return try run(["add-accounts", path, "--home", directory] + flags)
    }

    @Test func `rows without an address get private links to genesis invitations`() throws {
        #expect(try load([zoe, yan], "--expires", "40d") == "ok")
        let (genesis, entries) = (try draft, try entries)
        let expected = zip(entries, [Amount(30_000_000), Amount(20_000_000)]).map {
            GenesisInvitation(key: $0.link.key, amount: $1, lifetime: 40 * Milliseconds.day)
        }
        #expect(Set(genesis.invitations) == Set(expected) && genesis.check().isEmpty)
        #expect(entries.map(\.label) == ["Zoe", "Yan"])
        let attributes = try FileManager.default.attributesOfItem(atPath: linksPath)
        #expect((attributes[.posixPermissions] as? NSNumber)?.intValue == 0o600)
        let electorate = Electorate(genesis).json
        #expect(electorate["invitations"]?.compact == "2")
        #expect(electorate["unstakedAmount"]?.text == "5000050000000")
    }

    @Test func `a repeated or interrupted import gives the same genesis`() throws {
        #expect(try load([zoe, yan]) == "ok")
        let genesis = try draft
        #expect(try load([zoe, yan]) == "list.invalid")
        #expect(try load([yan, zoe], "--replace") == "ok" && draft == genesis)
        // As after a crash between the two writes.
        try GenesisFile.write(GenesisSample.genesis, to: draftPath)
        #expect(try load([zoe, yan]) == "file.exists")
        #expect(try load([zoe, yan], "--replace") == "ok" && draft == genesis)
    }

    @Test func `people whose names release 0.6 garbled are not invited again`() throws {
        let garbled = ["£ucja", "Îëåíà", "‰ÔŽq", "Zo‘", "JÃ¶rg"].map { $0 + ",,,30" }
        let meant = ["Łucja", "Олена", "花子", "Zoë", "Jörg"].map { $0 + ",,,30" }
        #expect(try load(garbled) == "ok")
        let genesis = try draft
        #expect(try load(meant) == "list.invalid")
        #expect(try load(meant, "--replace") == "ok" && draft == genesis)
        #expect(try load(["Марія,,,30"]) == "ok" && draft.invitations.count == 6)
        // An address replaces the invitation.
        #expect(try load(["Łucja,,\(address),30"], "--replace") == "ok")
        #expect(try draft.invitations.count == 5)
    }

    @Test func `a repeated import keeps the expiry`() throws {
        #expect(try load([zoe], "--expires", "180d") == "ok")
        #expect(try load([zoe], "--replace") == "ok")
        #expect(try draft.invitations.map(\.lifetime) == [180 * Milliseconds.day])
    }

    @Test func `people who would not be recognised again are not invited`() throws {
        #expect(try load(["1,,100", "2,,100"], header: "No,address,amount") == "list.invalid")
        #expect(try load([zoe]) == "ok")
        #expect(try load([yan], header: "Full name,E-mail,address,amount") == "list.invalid")
        #expect(try load([yan + ",Oslo"], header: "name,email,address,amount,city") == "ok")
        #expect(try draft.invitations.count == 2)
    }

    @Test func `corrections fund nobody twice and lose no secret`() throws {
        #expect(try load([zoe, yan]) == "ok")
        let (supply, keys) = (try draft.supply, try entries.map(\.key))
        let joined = zoe.replacing(",,", with: ",\(address),")
        #expect(try load([joined]) == "list.invalid")
        #expect(try load([joined], "--replace") == "ok" && draft.supply == supply)
        #expect(try draft.invitations.map(\.key) == [keys[1]])
        #expect(try load([joined, yan], "--replace", "--inviter", address) == "ok")
        #expect(try draft.supply == supply && draft.invitations.isEmpty)
        #expect(try entries.map(\.key) == keys && entries[0].cells.contains("0 ALT"))
    }

    @Test func `lost links are replaced only on request`() throws {
        #expect(try load([zoe, yan]) == "ok")
        try FileManager.default.removeItem(atPath: linksPath)
        #expect(try load([zoe, yan], "--replace") == "genesis.links_missing")
        #expect(try run(["links", "--page", "https://a.example"]) == "genesis.links_missing")
        #expect(try load([zoe, yan], "--replace", "--remove-unlisted") == "ok")
        #expect(try draft.invitations.map(\.key) == entries.map(\.key).sorted())
    }

    @Test func `the draft is unchanged unless the links are saved`() throws {
        #expect(try load([zoe], "--links", directory + "/absent/links.csv") == "file.write")
        #expect(try load([zoe], "--links", directory + "/members.csv") == "file.exists")
        #expect(try load([zoe], "--links", draftPath) == "file.exists")
        #expect(throws: ValidationError.self) { try self.load([self.zoe], "--expires", "181d") }
        #expect(try draft == GenesisSample.genesis)
    }

    @Test func `links follow the final genesis and keep their secrets`() throws {
        #expect(try load([zoe]) == "ok")
        let secret = try entries[0].link.secret
        #expect(try run(["set", "community.name=Harbour"]) == "ok")
        #expect(try GenesisLinks(path: linksPath, of: draft).isOutdated(for: draft))
        let checkpoint = Checkpoint(epoch: Epoch(3), hash: .zero)
        #expect(
            try run(["links", "--page", "https://a.example", "--checkpoint", "\(checkpoint)"])
                == "ok")
        let expected = InvitationLink(
            page: "https://a.example", genesisHash: try draft.hash,
            funder: ModuleID.treasury.address.text(), checkpoint: checkpoint, secret: secret)
        #expect(try entries.map(\.link.text) == [expected.text])
    }

    @Test func `an outdated total or a forgotten address is not invited`() throws {
        #expect(try load(["Al,,\(address),125", "Zoe,,,77", "Altogether,,,212"]) == "list.invalid")
        #expect(try load([",,\(address),125", ",,,77"]) == "list.invalid")
        #expect(try load(["Al,,\(address),125", "Zoe,,,77", "Yan,,,130"]) == "ok")
    }

    @Test(arguments: [["Ann,,,100", "Bo,,,110"], ["Ann,,,100", "Bo,,,160", "Cy,,,100"]])
    func `the largest amount of a small list is not a total`(rows: [String]) throws {
        #expect(try load(rows) == "ok" && draft.invitations.count == rows.count)
    }

    @Test func `each invitation keeps its own expiry`() throws {
        #expect(try load([zoe], "--expires", "30d") == "ok")
        #expect(try load([yan], "--expires", "180d") == "ok")
        let genesis = try draft
        #expect(try load([zoe, yan], "--replace") == "ok" && draft == genesis)
    }

    @Test(arguments: [
        ("Zoe,,,30", "Zoe,zoe@example.org,,30"), ("Zoe,zoe@example.org,,30", "Zoe,,,30"),
        ("Zoe,zoe@example.com,,30", "Zoe,zoe@example.org,,30"), ("Zoe Li,,,30", "Li Zoe,,,30"),
        ("Zoe\u{200F} Li,,,30", "Zoe\u{200F} Li,,,30"),
    ])
    func `someone with changed details is not invited twice`(old: String, new: String) throws {
        #expect(try load([old]) == "ok")
        #expect(try load([new]) == "list.invalid")
        #expect(try load([new], "--replace", "--remove-unlisted") == "ok")
        #expect(try draft.invitations.count == 1)
    }

    @Test func `a new row cannot change which column identifies people`() throws {
        #expect(try load(["1,Ann,,10"], header: "id,who,address,amount") == "ok")
        #expect(try load(["x2,Bo,,10"], header: "id,who,address,amount") == "list.invalid")
    }

    @Test func `a chosen name column identifies people in the links file`() throws {
        let (rows, header) = (["Ops,Ann,10", "Ops,Bo,20", "Ops,Cy,0"], "team name,who,amount")
        #expect(try load(rows, "--address-column=none", header: header) == "list.invalid")
        for result in ["ok", "list.invalid"] {
            #expect(
                try load(rows, "--address-column=none", "--name-column=who", header: header)
                    == result)
        }
        #expect(try entries.map(\.label) == ["Ann", "Bo"])
    }

    @Test func `a zero row with stake is refused rather than skipped`() throws {
        let rows = ["Al,\(address),0,50", "Zoe,,30,"]
        #expect(try load(rows, header: "name,address,amount,stake") == "list.invalid")
    }

    @Test func `a new draft never reuses the completed links of a rehearsal`() throws {
        #expect(try load([zoe]) == "ok" && run(["links", "--page", "https://a.example"]) == "ok")
        #expect(try load([zoe, yan], "--replace") == "ok")
        try GenesisFile.write(GenesisSample.genesis, to: draftPath)
        #expect(try load([zoe], "--replace", "--remove-unlisted") == "file.exists")
    }

    @Test func `an import deletes the copy of the secrets that a killed one left`() throws {
        let paths = [linksPath + ".1.tmp", linksPath + ".old.tmp", draftPath + ".1.tmp"]
        for path in paths { try GenesisFile.write("", to: path) }
        #expect(try load([zoe]) == "ok")
        #expect(paths.map { FileManager.default.fileExists(atPath: $0) } == [false, true, true])
    }

    @Test func `a links file that could not be read again is not saved`() throws {
        #expect(try load([zoe]) == "ok")
        let page = "https://a.example/" + String(repeating: "a", count: 70_000)
        #expect(try run(["links", "--page", page]) == "file.too_long" && entries.count == 1)
    }

    @Test func `a draft of version 3 needs an inviter`() throws {
        var genesis = GenesisSample.genesis
        genesis.revision = .three
        try GenesisFile.write(genesis, to: draftPath)
        #expect(try load([zoe]) == "list.invalid")
        #expect(try load([zoe, "Al,al@example.org,\(address),5"], "--inviter", address) == "ok")
        #expect(!FileManager.default.fileExists(atPath: linksPath))
    }
}
