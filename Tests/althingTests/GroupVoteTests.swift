import API
import Chain
import Testing

@testable import ClientCommands

/// A fast vote may be decided before all of a group have voted.
@Suite struct GroupVoteTests {
    private func result(
        _ code: String, at height: UInt64, _ sender: String = "alth1x"
    ) throws -> TransactionJSON {
        try Sample.value(
            """
            {"status": "\(code == "ok" ? "ok" : "failed")", "code": "\(code)", "height": \(height),
             "sender": "\(sender)"}
            """)
    }

    private func proposal(endsEarly: Bool?, end: UInt64?) throws -> ProposalJSON {
        try Sample.value(
            """
            {"rules": {"endsEarly": \(endsEarly.map { "\($0)" } ?? "null")},
             "endsAtMs": \(end.map { "\($0)" } ?? "null")}
            """)
    }

    @Test func `ballots that came too late are looked at only beside others that count`() throws {
        let late = try result("gov.not_voting", at: 8)
        #expect(try GroupVote.mayBeDecided([result("ok", at: 7), late]))
        #expect(!GroupVote.mayBeDecided([late, late]))
        #expect(try !GroupVote.mayBeDecided([result("ok", at: 7), result("ok", at: 8)]))
        #expect(try !GroupVote.mayBeDecided([result("ok", at: 7), result("gov.no_power", at: 8)]))
        #expect(!GroupVote.mayBeDecided([]))
    }

    @Test func `each block of a ballot that counts is asked for once`() throws {
        let results = try [
            result("ok", at: 7), result("gov.not_voting", at: 9), result("ok", at: 8),
            result("ok", at: 7),
        ]
        #expect(GroupVote.heights(results) == [Height(7), Height(8)])
    }

    @Test func `a vote is decided by the block at whose time it ends`() throws {
        let times: Set = [Timestamp(1_000), Timestamp(2_000)]
        #expect(try GroupVote.isDecided(proposal(endsEarly: true, end: 2_000), byBlocksAt: times))
        // It ended by its time, or by others' ballots before.
        #expect(try !GroupVote.isDecided(proposal(endsEarly: true, end: 1_999), byBlocksAt: times))
        #expect(try !GroupVote.isDecided(proposal(endsEarly: false, end: 2_000), byBlocksAt: times))
        #expect(try !GroupVote.isDecided(proposal(endsEarly: true, end: nil), byBlocksAt: times))
        #expect(try !GroupVote.isDecided(proposal(endsEarly: nil, end: nil), byBlocksAt: times))
    }

    @Test func `who came too late is told so, and any other failure is one`() throws {
        let late = try result("gov.not_voting", at: 8, "alth1late")
        #expect(
            GroupVote.excuse(late, isDecided: true)?.hasPrefix("alth1late: ballot not counted")
                == true
        )
        #expect(GroupVote.excuse(late, isDecided: false) == nil)
        #expect(try GroupVote.excuse(result("gov.no_power", at: 8), isDecided: true) == nil)
        #expect(try GroupVote.excuse(result("ok", at: 8), isDecided: true) == nil)
    }
}
