import ArgumentParser
import Chain
import Cryptography
import Foundation
import ListReader
import Terminal
import Testing

@Suite struct AccountListTests {
    private let alt = Asset(symbol: "alt", decimals: 6)

    private func list(_ file: String, _ flags: [String] = []) throws -> AccountList {
        var text = file.replacing(">", with: "\t")
        for (mark, byte) in [("@A", UInt8(1)), ("@B", 2)] {
            text.replace(
                mark, with: Address([UInt8](repeating: byte, count: 32)).text(prefix: "alth"))
        }
        return try AccountList(text: text, name: "list", try ListOptions.parse(flags))
    }

    private func read(_ file: String, _ flags: String...) throws -> String {
        try read(file, flags: flags)
    }

    private func read(_ file: String, flags: [String]) throws -> String {
        do {
            let list = try list(file, flags)
            let entries = try list.entries(
                of: list.rows, account: { try Address(text: $0, prefix: "alth") },
                asset: { _ in (.native, alt) })
            return entries.map { "\($0.funds.amount)" }.joined(separator: " ")
        } catch let error as CommandError {
            return error.message
        }
    }

    @Test(arguments: ["\n", "\r\n", "\r"])
    func `lists give the same results as in the web app`(newline: String) throws {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../EndToEnd/Page/vectors/list-vectors.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        #expect(lines.count > 30)
        for line in lines where !line.hasPrefix("#") {
            let parts = line.components(separatedBy: " => ")
            let flags = parts.dropFirst(2).flatMap { $0.split(separator: " ") }
                .map { "--" + String($0).replacing("=", with: "-column=") }
            let result = try read(parts[0].replacing("|", with: newline), flags: flags)
            if parts[1].first?.isNumber == true {
                #expect(result == parts[1], "\(line)")
            } else {
                for words in parts[1].split(separator: ": ") {
                    #expect(result.contains(words), "\(line)")
                }
            }
        }
    }

    @Test func `flags round down, add up and ignore`() throws {
        #expect(try read("@A,1.2345679", "--round") == "1234567")
        #expect(try read("@A,1\n@B,2\n@A,3", "--sum-duplicates") == "4000000 2000000")
        #expect(try read("to,amount,Start\n@A,1,2020", "--ignore-column", "start") == "1000000")
        let split = try read("to,amount,note,id\n@A,1,250", "--ignore-column", "id")
        #expect(split.contains("may be one amount"))
    }

    @Test func `the first error names every option that a list needs`() throws {
        let file = "holder,hours,Total\n@A,1,2\n@B,0,0.00000001\n@A,1,3"
        for option in ["--amount-column: hours (1), Total (2)", "--round", "--sum-duplicates"] {
            #expect(try read(file).contains(option))
        }
        #expect(try read(file, "--amount-column=total", "--round", "--sum-duplicates") == "5000000")
    }

    @Test(arguments: [
        ("2", "ambiguous"), ("x", "ambiguous"), ("0", "no column"), ("5", "no column"),
        ("none", "choose the amount"), ("column 2", "7000000"), ("3", "8000000"),
    ])
    func `a choice means exactly one column`(choice: String, result: String) throws {
        #expect(try read("address,x,2,x\n@A,7,8,9", "--amount-column", choice).contains(result))
    }

    @Test func `the decimal mark settles ambiguous amounts, but overrides no other`() throws {
        #expect(try read("@A,1.250", "--decimal-mark", "point") == "1250000")
        #expect(try read("@A,1.250", "--decimal-mark", "comma") == "1250000000")
        #expect(try read("@A,1.250\n@B,0.5", "--decimal-mark", "comma").contains("contradicts"))
    }

    @Test func `the summary accounts for every row and column`() throws {
        #expect(
            try list("March\nname,to,amount\na,@A,1\n# late\nb,@B,20\nTotal,,21").summary == [
                "read 5 rows, skipped 3", "skipped line 1: title", "skipped line 4: comment",
                "skipped line 6: total", "ignored columns: name",
            ])
    }

    @Test(arguments: [
        ("1,Ann,a@x.org,,5\n2,Ann,A@x.org,,5", "line 3: this e-mail address is already on line 2"),
        (
            "1,Ann,a@x.org,@A,5\n2,Ann,a@x.org,,5",
            "line 3: this e-mail address is already on line 2"
        ),
        ("1,Ann,a@x.org,,5\n2,Bob,bob@x,,4", "line 3: `bob@x` is not an e-mail address"),
        ("1,Ann,a@x.org,,5\n,Approved by the board", "line 3: the row may be a note"),
        ("1,Ann,a@x.org,,5\n2,Bob,b@x.org,,4\n,Everyone,,,9", "line 4: this row may be a total"),
        ("1,Ann,,,5\n2,ann,,,4", "line 3: this name is already on line 2"),
    ])
    func `each guest is one person`(rows: String, problem: String) {
        let error = #expect(throws: CommandError.self) {
            try list("id,name,email,address,amount\n" + rows).guests(in: alt, \.line)
        }
        #expect(error?.message.contains(problem) == true, "\(error?.message ?? "")")
    }

    @Test(arguments: [
        (",", 20_000, "more than 16384 cells"), ("a\n", 300_000, "at most 250000 lines"),
        ("a", 70_000, "too long"),
    ])
    func `oversized lists are refused before they are parsed whole`(
        unit: String, count: Int, problem: String
    )
        throws
    {
        let text = "address,amount\n" + String(repeating: unit, count: count)
        let error = #expect(throws: CommandError.self) {
            try AccountList(text: text, name: "list", try ListOptions.parse([]))
        }
        #expect(error?.message.contains(problem) == true, "\(error?.message ?? "")")
    }

    @Test func `a wide header above many short rows is refused`() throws {
        let text = "address,amount" + String(repeating: ",x", count: 1_000)
        #expect(try read(text + String(repeating: "\nt", count: 4_000)).contains("4000000 cells"))
    }

    @Test func `a period in months is never read as minutes`() throws {
        #expect(try PeriodText.parse("24 months", "") == PeriodText.parse("730d", ""))
        #expect(throws: CommandError.self) { try PeriodText.parse("24m", "") }
    }

    @Test func `written cells cannot become formulas`() {
        #expect(DelimitedText.line(["=1+1", "a,\"b\"", "x;=2"]) == #"'=1+1,"a,""b""","x;'=2""#)
    }
}
