import API
import Chain
import Testing
import Texts

@testable import ClientCommands
@testable import CommandSupport

/// A vote that cannot begin yet is announced with its date before anybody pays for it.
@Suite struct EarliestVoteTests {
    private let now = Timestamp(1_795_255_200_000)

    private func proposal(_ actions: String) throws -> ProposalJSON {
        try Sample.value("{\"actions\": \(try Sample.texts(ActionJSON.self, actions))}")
    }

    @Test func `votes about the treasury wait for a young chain, and others do not`() throws {
        let opening = now.advanced(by: 14 * Milliseconds.day)
        let earliest = EarliestVote(treasury: opening)
        for action in [
            #"{"type": "spend"}"#, #"{"type": "stream"}"#, #"{"type": "mint"}"#,
            #"{"type": "setParameter", "name": "treasury.outflowFloorSmall"}"#,
        ] {
            #expect(earliest.opening(of: try proposal(action), now: now)?.time == opening)
            #expect(earliest.opening(of: try proposal(action), now: opening) == nil)
            #expect(EarliestVote.none.opening(of: try proposal(action), now: now) == nil)
        }
        for action in [
            "", #"{"type": "createAsset"}"#, #"{"type": "setParameter", "name": "gov.textPeriod"}"#,
        ] {
            #expect(earliest.opening(of: try proposal(action), now: now) == nil)
        }
    }

    @Test func `the node's delay covers its tracks and explains pauses`() throws {
        let end = now.advanced(by: 21 * Milliseconds.day)
        let delay: OpeningDelayJSON = try Sample.value(
            """
            {"end": {"at": "", "atMs": \(end.value), "isEstimate": false}, "pausedFor": 604800000,
             "tracks": ["param"]}
            """)
        func opening(on track: String) throws -> (time: Timestamp, reason: String)? {
            EarliestVote(delay).opening(of: try Sample.value(#"{"track": "\#(track)"}"#), now: now)
        }
        #expect(try opening(on: "param")?.time == end)
        #expect(try opening(on: "param")?.reason.hasSuffix("pauses added 7d") == true)
        #expect(try opening(on: "text") == nil)
    }

    @Test func `a return of slashed stake waits for the latest of its slashes`() throws {
        let times = [UInt64(3), 4].map { now.advanced(by: $0 * Milliseconds.day) }
        let earliest = EarliestVote(
            treasury: nil, returns: [EscrowID(3): times[0], EscrowID(4): times[1]])
        let proposal = try proposal(
            #"{"type": "returnStake", "escrow": 4}, {"type": "returnStake", "escrow": 3}"#)
        #expect(EarliestVote.escrows(of: proposal) == [EscrowID(4), EscrowID(3)])
        let opening = try #require(earliest.opening(of: proposal, now: now))
        #expect(opening.time == times[1])
        #expect(opening.reason.contains("slashed stake"))
    }

    @Test func `the plan has the dates of the vote that will be`() throws {
        let chain = try TestChain.info()
        let view = ProposalView(
            chain: chain, names: NameBook([:]), book: AssetBook(chain, []))
        // Far ahead, so that the machine's clock does not matter.
        let opening = try #require(TimeText.parse("2990-01-01T00:00:00Z"))
        let proposal: ProposalJSON = try Sample.value(
            """
            {"actions": [{"type": "spend", "payments": []}], "track": "spend-S",
             "rules": {"period": 604800000, "delay": 172800000},
             "deposit": {"sum": "5", "required": "5", "missing": "0"}}
            """)
        let lines = view.review(proposal, deposit: "5 ALT", EarliestVote(treasury: opening))
        #expect(
            lines.renderedVerbosely.contains {
                $0.contains("until about 2990-01-08 00:00:00 UTC and 2990-01-10 00:00:00 UTC")
            })
        #expect(
            lines.rendered.contains { $0.contains(/^opens +about 2990-01-01 00:00:00 UTC, in/) })
        let present = view.review(proposal, deposit: "5 ALT").rendered
        #expect(!present.contains { $0.hasPrefix("opens") })
    }
}
