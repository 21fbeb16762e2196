import Terminal
import Testing

@testable import OperatorCommands

@Suite struct DevnetFaultTests {
    private func fault(_ line: String, of count: Int = 4) throws -> DevnetFault {
        let words = line.split(separator: " ").map(String.init)
        return try DevnetFault(words[0], Array(words.dropFirst()), of: count)
    }

    @Test(
        arguments: [
            ("partition 1,2 | 3,4", .partition([[1, 2], [3, 4]])),
            // A shell has taken the bar and what stood behind it.
            ("partition 1,2", .partition([[1, 2], [3, 4]])),
            ("partition 1 2 3", .partition([[1], [2], [3], [4]])),
            ("partition 4,validator1 | 2 3", .partition([[1, 4], [2, 3]])),
            ("heal", .heal),
            ("delay 200ms", .delay(milliseconds: 200, [1, 2, 3, 4])),
            ("delay 1s 4", .delay(milliseconds: 1_000, [4])),
            ("kill 3 1 3", .kill([1, 3])), ("kill all", .kill([1, 2, 3, 4])),
            ("start validator2", .start([2])), ("pause 2,4", .pause([2, 4])),
            ("resume all", .resume([1, 2, 3, 4])), ("warp 7d", .warp(milliseconds: 604_800_000)),
        ] as [(String, DevnetFault)])
    func `a fault is read as people write it`(_ line: String, _ expected: DevnetFault) throws {
        #expect(try fault(line) == expected)
    }

    @Test(arguments: [
        ("partition", "specify a validator"), ("partition all", "two groups"),
        ("partition 1 | 1,2", "validator 1 is in two groups"),
        ("partition 1 |", "specify a validator"),
        ("partition 5", "no validator `5`"), ("kill 0", "no validator `0`"),
        ("kill -1", "no validator `-1`"), ("kill 99999999999999999999", "no validator"),
        ("kill", "specify a validator"), ("heal 1", "takes no arguments"),
        ("delay", "needs a duration"),
        ("delay 1h", "maximum delay is 20 s"), ("delay fast", "delay `fast`"),
        ("warp", "needs a duration"),
        ("warp 0", "between 1ms"), ("warp 40000d", "and 100 years"), ("warp 1d 2", "one duration"),
        ("warp 99999999999999999999d", "warp `9999"), ("melt", "unknown fault `melt`"),
    ])
    func `what is no fault is refused with its reason`(_ line: String, _ reason: String) throws {
        let error = #expect(throws: CommandError.self) { try fault(line) }
        #expect(error?.exit == .usage)
        #expect(error?.message.contains(reason) == true, "\(error?.message ?? "")")
    }

    @Test func `the one validator of a network cannot be parted from itself`() {
        #expect(throws: CommandError.self) { try fault("partition 1", of: 1) }
    }
}

@Suite struct OutlookTests {
    private func outlook(_ faults: DevnetFault..., powers: [UInt64] = [1, 1, 1, 1]) -> Outlook {
        var outlook = Outlook(validators: powers.count)
        for (index, power) in powers.enumerated() { outlook.seats[index].power = power }
        faults.forEach { outlook.apply($0) }
        return outlook
    }

    @Test func `more than two thirds of the power make blocks final, and no less`() {
        #expect(outlook().quorum == [1, 2, 3, 4])
        #expect(outlook(.partition([[1, 2], [3, 4]])).quorum == [])
        #expect(outlook(.partition([[1, 2, 3], [4]])).quorum == [1, 2, 3])
        #expect(outlook(.kill([2]), .pause([3])).quorum == [])
        // Exactly two thirds are too few.
        #expect(outlook(.kill([3]), powers: [1, 1, 1]).quorum == [])
        #expect(outlook(.kill([2, 3, 4]), powers: [7, 1, 1, 1]).quorum == [1])
        // Without a seat a validator is no loss.
        #expect(outlook(.kill([4]), powers: [1, 1, 1, 0]).quorum == [1, 2, 3])
    }

    @Test func `a fault that ends is forgotten`() {
        let faults: [DevnetFault] = [
            .partition([[1], [2, 3, 4]]), .kill([2]), .pause([3]), .heal, .start([2]), .resume([3]),
        ]
        var outlook = outlook()
        faults.forEach { outlook.apply($0) }
        #expect(outlook == self.outlook())
    }

    @Test func `it says what to expect and why`() {
        #expect(outlook().text == "all 4 validators are connected: blocks are expected")
        let halves = outlook(.partition([[1, 2], [3, 4]])).text
        #expect(halves.contains("1,2 with 50%, and 3,4 with 50%"))
        #expect(halves.hasSuffix("should stall without forking"))
        #expect(outlook(.kill([4])).text.contains("1,2,3 have more than two thirds"))
        #expect(outlook(.kill([1, 2, 3, 4])).text.contains("groups are: none"))
    }
}
