import ArgumentParser
import Chain
import Cryptography
import Foundation
import Terminal
import Testing

@testable import GenesisTool

@Suite final class GenesisCommitteeTests {
    private let directory = NSTemporaryDirectory() + "/committees-\(UUID())"
    /// Only Alice has a balance.
    private let alice = Address(GenesisSample.key(50).publicKey).text()
    private let bob = Address(GenesisSample.key(51).publicKey).text()
    private let board = Committee.address(electedAs: "board").text()

    private var path: String { directory + "/genesis.json" }
    private var draft: Genesis { get throws { try GenesisFile.read(path) } }

    init() throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        try GenesisFile.write(GenesisSample.genesis.sorted, to: path)
    }

    deinit { try? FileManager.default.removeItem(atPath: directory) }

    /// Returns the error code, or `ok`.
    private func run(_ words: [String]) throws -> String {
        var command = try GenesisCommand.parseAsRoot(words + ["-q", "--genesis", path])
        do { try command.run() } catch let error as CommandError { return error.code }
        return "ok"
    }

    private func add(_ name: String, _ members: [String], _ flags: String...) throws -> String {
        let roster = ["--members", members.joined(separator: ", "), "--threshold", "2"]
        return try run(["add-committee", name, "--home", directory] + roster + flags)
    }

    @Test func `the check shows a committee's address, term, funds and risks`() throws {
        #expect(try add("board", [alice, bob], "--term", "1y", "--balance", "200000alt") == "ok")
        let genesis = try GenesisFile.readChecked(path)
        let summary = try #require(genesis.committeeSummaries.first)
        #expect(summary.json["address"]?.text == board)
        #expect(summary.json["termEnd"]?.text == "2027-11-21T10:00:00.000Z")
        #expect(summary.json["funds"]?.text == "200000000000")
        #expect(summary.json["tracks"]?.compact == #"["people","constitution"]"#)
        try #require(summary.warnings.count == 2)
        #expect(summary.warnings[0].contains("\(bob) has no tokens for fees"))
        #expect(summary.warnings[1].contains("raise the quorum"))
    }

    @Test func `a committee keeps its term and funds until it is removed`() throws {
        #expect(try add("board", [alice, bob], "--term", "1y", "--balance", "5alt") == "ok")
        let genesis = try draft
        #expect(try add("board", [bob, alice]) == "genesis.committee_exists")
        #expect(try add("board", [bob, alice], "--replace") == "ok" && draft == genesis)
        #expect(try add("board", [bob, alice], "--replace", "--balance", "5alt") == "ok")
        #expect(try draft == genesis)
        #expect(try run(["remove-committee", "bord"]) == "genesis.no_committee")
        #expect(try run(["remove-committee", "board"]) == "ok")
        #expect(try draft == GenesisSample.genesis.sorted)
    }

    @Test func `a corrected member list leaves a committee's funds alone`() throws {
        #expect(try add("board", [alice, bob], "--balance", "5alt") == "ok")
        let list = directory + "/members.csv"
        try GenesisFile.write("\(bob),7", to: list)
        let flags = ["--home", directory, "--replace", "--remove-unlisted"]
        #expect(try run(["add-accounts", list] + flags) == "ok")
        #expect(try Set(draft.accounts.map { $0.address.text() }) == [bob, board])
    }

    @Test func `an invalid committee changes nothing`() throws {
        let crowd = (60...76).map { Address(GenesisSample.key($0).publicKey).text() }
        for members in [[alice], [alice, alice], [alice, board], crowd] {
            #expect(try add("board", members, "--balance", "5alt") == "genesis.committee")
        }
        #expect(try add("Board", [alice, bob]) == "genesis.committee")
        #expect(try add("board", [alice, bob], "--term", "11y") == "genesis.committee")
        var genesis = try draft
        #expect(genesis == GenesisSample.genesis.sorted)
        genesis.revision = .three
        try GenesisFile.write(genesis, to: path)
        #expect(try add("board", [alice, bob]) == "genesis.committee")
    }

    @Test(arguments: [
        ("threshold", "256"), ("term", #""0s""#), ("term", "365"), ("members", #"["alice"]"#),
        ("seats", "3"),
    ])
    func `a mistyped field is reported with its path`(field: String, value: String) throws {
        #expect(try add("board", [alice, bob]) == "ok")
        let json = try draft.json.changing(["committees", "0", field], to: JSON(parsing: value))
        let error = #expect(throws: GenesisFileError.self) { try Genesis(parsing: json.compact) }
        #expect(error?.description.hasPrefix("committees[0].\(field)") == true)
    }

    @Test func `a comparison matches committees by name`() throws {
        #expect(try add("board", [alice, bob]) == "ok")
        let before = try draft.json
        #expect(try add("audit", [alice, bob]) == "ok")
        let lines = differences(before, try draft.json)
        #expect(lines.map { $0.prefix { $0 != ":" } } == ["committees[audit]"])
    }
}
