import ArgumentParser
import Chain
import Cryptography
import Foundation
import Terminal
import Testing

@Suite struct AccountListTests {
    private func read(_ file: String, _ flags: String...) throws -> String {
        var text = file.replacing(">", with: "\t")
        for (mark, byte) in [("@A", UInt8(1)), ("@B", 2)] {
            text.replace(
                mark, with: Address([UInt8](repeating: byte, count: 32)).text(prefix: "alth"))
        }
        do {
            let list = try AccountList(text: text, name: "list", try ListOptions.parse(flags))
            let entries = try list.entries(
                of: list.rows, account: { try Address(text: $0, prefix: "alth") },
                asset: { _ in (.native, Asset(symbol: "alt", decimals: 6)) })
            return entries.map { "\($0.funds.amount)" }.joined(separator: " ")
        } catch let error as CommandError {
            return error.message
        }
    }

    @Test(arguments: ["\n", "\r\n", "\r"])
    func `lists give the same results as in the web app`(newline: String) throws {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../EndToEnd/Page/list-vectors.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        #expect(lines.count > 30)
        for line in lines where !line.hasPrefix("#") {
            let parts = line.components(separatedBy: " => ")
            let result = try read(parts[0].replacing("|", with: newline))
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
    }

    @Test func `a period in months is never read as minutes`() throws {
        #expect(try PeriodText.parse("24 months", "") == PeriodText.parse("730d", ""))
        #expect(throws: CommandError.self) { try PeriodText.parse("24m", "") }
    }

    @Test func `written cells cannot become formulas`() {
        #expect(DelimitedText.line(["=1+1", "a,\"b\"", "x;=2"]) == #"'=1+1,"a,""b""","x;=2""#)
    }
}
