import API
import Chain
import Testing

@testable import ClientCommands

@Suite struct OutageTextTests {
    private static func proposal(endsAt: String, history: String) throws -> ProposalJSON {
        try Sample.value(
            """
            {"endsAtMs": \(endsAt), "history": \(try Sample.texts(StepJSON.self, history))}
            """)
    }

    /// The vote should end at 100 s, and is closed by a block later or before.
    @Test(arguments: [(99, 111, true), (99, 110, false), (101, 300, false)])
    func `a vote that ended without a block says so`(
        before: UInt64, after: Int, isTold: Bool
    ) throws {
        let proposal = try Self.proposal(
            endsAt: "100000",
            history: """
                {"status":"deposit","timeMs":1000,"height":1},
                {"status":"voting","timeMs":2000,"height":2},
                {"status":"rejected","timeMs":\(after)000,"height":90}
                """)
        let line = OutageText.line(proposal, after: Timestamp(before * 1_000), usual: 1_000)
        #expect((line != nil) == isTold)
        if let line { #expect(line.contains("1970-01-01 00:01:39 UTC to 1970-01-01 00:01:51 UTC")) }
    }

    @Test func `so does a proposal whose time for deposits was over, and no open vote`() throws {
        let expired = try Self.proposal(
            endsAt: "null",
            history: """
                {"status":"deposit","timeMs":1000,"height":1},
                {"status":"expired","timeMs":99000,"height":9}
                """)
        #expect(OutageText.line(expired, after: Timestamp(2_000), usual: 1_000) != nil)
        let open = try Self.proposal(
            endsAt: "null", history: #"{"status":"voting","timeMs":99000,"height":9}"#)
        #expect(OutageText.line(open, after: Timestamp(2_000), usual: 1_000) == nil)
    }
}
