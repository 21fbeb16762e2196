import Foundation
import Machine
import Testing

@testable import ContractKit

@Suite struct SDKTests {
    static let folder = ContractFolder(path: Folders.tests.path + "/probe")
    static let probe = Result { try folder.compile(anyToolchain: true) }

    @Test func `wide arithmetic in a contract agrees with that of the host`() throws {
        let trial = Trial(try SDKTests.probe.get().image, seed: 1)
        func word() -> Wide { trial.around(1 << trial.pick([trial.below(65), 32, 63, 64])) }
        for _ in 0..<3_000 {
            let (a, b, c, d, flag) = (word(), word(), max(word(), 1), word(), trial.isOne(in: 2))
            let share = min(flag ? roundedUp(a * b, over: c) : a * b / c, Wide(UInt64.max - 1))
            try trial.holdAnswer(
                "share", .number(a), .number(b), .number(c), .flag(flag), is: [share])
            let shift = UInt8(trial.pick([0, trial.below(130)]))
            let (x, y): (Wide, Wide) = ((a << 64 | b) << shift, (c << 64 | d) >> shift | 1)
            let (p, q) = (Int128(truncatingIfNeeded: x) >> 1, Int128(truncatingIfNeeded: y))
            let signed = [p / q, p % q].map { Wide(truncatingIfNeeded: $0) }
            let words = (flag ? signed : [x / y, x % y]).flatMap {
                [$0 & Wide(UInt64.max), $0 >> 64]
            }
            try trial.holdAnswer(
                "divide", .number(a), .number(b), .number(c), .number(d), .flag(flag), .byte(shift),
                is: words)
        }
    }

    @Test func `a method has arrays, texts and the rest of its input`() throws {
        #expect(try run("list", [.number(100)]) == .result([.number(4_950)].bytes))
        #expect(try run("count", [.text("abc"), .number(1)]) == .result([11]))
        #expect(try run("count", [.text(String(repeating: "a", count: 64))]) == .result([64]))
        #expect(try run("migrate", []) == .result([]))
    }

    @Test(
        arguments: [
            ("lisp", [], "there is no such method"),
            ("list", [.number(5_000)], "the heap is used up"),
            ("list", [.byte(1)], "the method takes more arguments"),
            ("list", [.number(1), .byte(1)], "the method takes fewer arguments"),
            ("init", [.byte(1)], "the method takes fewer arguments"),
            ("share", [.number(1), .number(1), .number(1), .byte(2)], "a bool is 0 or 1"),
            ("count", [.text("a\0b")], "a text ends with zeros"),
            ("mistake", [], "a stored value is of another type"),
            ("unset", [], "a global has no value"),
        ] as [(String, [Field], String)])
    func `the SDK refuses what does not fit`(_ method: String, _ input: [Field], _ reason: String)
        throws
    {
        #expect(try run(method, input) == .refused(reason))
    }

    @Test(
        arguments: [
            ("sums", [.max, 0], "a + 1"), ("sums", [0, .max], "b + 1"),
            ("sums", [1 << 32, 1 << 32], "share(first"),
        ] as [(String, [UInt64], String)])
    func `a stop names its line through inlining`(
        _ method: String, _ input: [UInt64], _ code: String
    ) throws {
        guard case .stopped(let place) = try run(method, input.map { .number(Wide($0)) }) else {
            throw Trial.Mismatch(text: "the program must stop")
        }
        try Folders.withNew { folder in
            try Files.write(Files.read(in: SDKTests.folder.path), into: folder.path)
            try Files.write(["vault.elf": SDKTests.probe.get().elf], into: folder.path)
            let parts = try #require(folder.sourceLine(of: place)).split(separator: ":")
            let text = try String(contentsOfFile: "\(folder.path)/\(parts[0])", encoding: .utf8)
            let line = text.components(separatedBy: "\n")[try #require(Int(parts[1])) - 1]
            #expect(line.contains(code))
        }
    }

    private func run(_ method: String, _ arguments: [Field]) throws -> Bench.Outcome {
        var bench = Bench(try SDKTests.probe.get().image)
        return bench.run(Bench.Call(method: method, arguments: arguments))
    }
}
