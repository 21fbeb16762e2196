import API
import Chain
import Testing

@testable import OperatorCommands

@Suite struct ResumeCheckTests {
    private static let check = ResumeCheck(
        stoppedBy: Timestamp(100_000), height: Height(7), seat: 2)

    /// A node's status with the time of its newest block and the seats that it misses.
    private static func judge(
        _ check: ResumeCheck = check, height: UInt64 = 8, time: UInt64, missing: [Int]?
    ) throws -> ResumeCheck.Verdict {
        let standstill = try missing.map { seats in
            let items = seats.map { #"{"index":\#($0),"moniker":"v\#($0)"}"# }
            let list = try Sample.texts(
                StatusJSON.Standing.Missing.self, items.joined(separator: ","))
            return try Sample.text(StatusJSON.Standing.self, "{\"missing\":\(list)}")
        }
        return check.judge(
            try Sample.value(
                #"{"height":"\#(height)","timeMs":\#(time),"standstill":\#(standstill ?? "null")}"#)
        )
    }

    @Test func `only a block that was made after the key had stopped says where the chain is`()
        throws
    {
        #expect(try Self.judge(time: 102_000, missing: nil) == .moving)
        #expect(try Self.judge(time: 101_999, missing: nil) == .waiting)
    }

    @Test func `a slow clock does not hide a stall`() throws {
        #expect(try Self.judge(height: 7, time: 700_000, missing: nil) == .waiting)
        #expect(try Self.judge(height: 7, time: 700_000, missing: [0, 2]) == .missing(["v0"]))
    }

    @Test func `where no block comes all the others must be there`() throws {
        #expect(try Self.judge(time: 5, missing: [2]) == .standing)
        #expect(try Self.judge(time: 5, missing: [0, 2, 3]) == .missing(["v0", "v3"]))
        #expect(try Self.judge(time: 5, missing: []) == .inUse, "somebody votes with the key")
        let seatless = ResumeCheck(stoppedBy: Timestamp(100_000), height: Height(7), seat: nil)
        #expect(try Self.judge(seatless, time: 5, missing: []) == .standing)
        #expect(try Self.judge(seatless, time: 5, missing: [2]) == .missing(["v2"]))
    }

    @Test(arguments: [
        (#"{"proposer":2,"finalization":null}"#, true),
        (#"{"proposer":0,"finalization":{"view":1,"signers":[0,1,2]}}"#, true),
        (#"{"proposer":0,"finalization":{"view":1,"signers":[0,1,3]}}"#, false),
    ])
    func `a new block shows that the key votes elsewhere`(block: String, isInUse: Bool) throws {
        #expect(Self.check.isInUse(in: [try Sample.value(block)]) == isInUse)
    }

    @Test(arguments: [(3, 10, true), (3, 9, false), (2, 10, false)])
    func `a late vote counts only if it is for a new block`(epoch: Int, view: Int, isInUse: Bool)
        throws
    {
        func block(_ view: Int, _ votes: String) throws -> BlockJSON {
            try Sample.value(
                #"{"epoch":3,"view":\#(view),"proposer":0,"finalization":null,"#
                    + #""participation":[\#(votes)]}"#)
        }
        let late = #"{"epoch":\#(epoch),"view":\#(view),"signers":[2]}"#
        #expect(Self.check.isInUse(in: [try block(11, late), try block(10, "")]) == isInUse)
    }
}
