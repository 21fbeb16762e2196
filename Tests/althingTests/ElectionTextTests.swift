import API
import Chain
import Cryptography
import Terminal
import Testing

@testable import ClientCommands
@testable import CommandSupport

private func address(_ number: UInt8) -> Address { Address([UInt8](repeating: number, count: 32)) }

@Suite struct AllocationTextTests {
    private func parse(_ text: String) throws -> [VoteShare<Address>] {
        let contacts = ["bob": address(1), "carol": address(2), "4": address(1), "eve": address(9)]
        return try AllocationText(candidates: (1...5).map(address), seats: 3) {
            try contacts[$0] ?? Address(text: $0, prefix: "alth")
        }.parse(text)
    }

    @Test func `percentages become basis points`() throws {
        #expect(try parse("bob=60.5%, carol=39.5%").map(\.weight) == [6_050, 3_950])
    }

    @Test func `numbers, names and addresses share the whole ballot equally`() throws {
        let shares = try parse("3,bob," + address(5).text())
        #expect(shares.map(\.candidate) == [3, 1, 5].map(address))
        #expect(shares.map(\.weight) == [3_334, 3_333, 3_333])
    }

    @Test(arguments: [
        "", "bob,", "0", "6", "eve", "Bob", "4", "1,bob", "1,2,3,5", "bob=60%,carol", "bob=60%",
        "bob=100%,carol=0%", "bob=100%,carol=100%", "bob=60,5%,carol=39,5%", "bob=100",
    ])
    func `an ambiguous or incomplete ballot is refused`(_ text: String) {
        #expect(throws: CommandError.self) { try parse(text) }
    }
}

@Suite struct ElectionViewTests {
    /// Three seats and a threshold of 2, counted as in version 5. The mandate needs 80 votes.
    private func election(_ votes: [Int], statement: String = "") throws -> ProposalJSON {
        let candidates = zip("abcd", votes).map {
            """
            {"account": "\($0)", "deposit": "0", "votes": "\($1)", "seated": false,
             "profile": {"name": "", "statement": "\(statement)", "link": ""}}
            """
        }
        var proposal: ProposalJSON = try Sample.value(
            """
            {"status": "voting", "totalPower": "1000",
             "rules": {"minYes": {"numerator": 8, "denominator": 100}}}
            """)
        proposal.election = try Sample.value(
            """
            {"seats": 3, "threshold": 2, "ratification": null,
             "candidates": [\(candidates.joined(separator: ","))]}
            """,
            of: ElectionJSON.self)
        return proposal
    }

    private func view() throws -> ProposalView { ProposalView(try TestChain.info(), NameBook([:])) }

    private func all(for candidate: String) -> String {
        #"{"candidate": "\#(candidate)", "weight": 10000}"#
    }

    @Test(arguments: [true, false])
    func `a ballot takes its power from an earlier ballot or a representative`(hasVoted: Bool)
        throws
    {
        let old = #"{"power": "30", "allocation": [\#(all(for: "c"))]}"#
        let source =
            try hasVoted
            ? #""ballot": \#(Sample.text(BallotJSON.self, old))"#
            : #""ballot": null, "lent": \#(Sample.texts(WeightJSON.Part.self, old))"#
        let lines = try view().ballotLines(
            [Sample.value(all(for: "d"))],
            by: [Sample.value(#"{"power": "30", "cappedPower": null, \#(source)}"#)],
            on: election([100, 100, 90, 40]))
        #expect(lines.rendered.contains("seat gained  candidate 4, d"))
        #expect(lines.rendered.contains("seat lost    candidate 3, c"))
        #expect(lines.rendered.contains { $0.contains("you back fewer than the 2 members") })
    }

    @Test(arguments: [
        ([50, 90, 90, 50], "candidates 1, 4 have equal votes"),
        ([50, 50, 20, 0], "2 of 3 seats go to candidates 1, 2,"),
        ([50, 50, 20, 0], "the weakest seats stay empty"),
        ([500, 1, 1, 0], "nobody is seated"),
    ])
    func `the standings disclose ties and empty seats`(votes: [Int], text: String) throws {
        #expect(try view().standingLines(election(votes)).rendered.contains { $0.contains(text) })
    }

    @Test(arguments: [([50, 50, 0], true), ([50, 50, 50], false), ([500, 1, 1], false)])
    func `empty seats that force unanimity get a warning`(votes: [Int], warns: Bool) throws {
        let (shown, proposal) = try (view(), election(votes))
        for lines in [shown.standingLines(proposal), shown.ballotLines([], by: [], on: proposal)] {
            #expect(lines.rendered.joined().contains("every member must approve") == warns)
        }
    }

    @Test(arguments: [(2, 3, false), (3, 3, true), (2, 2, true)])
    func `an election discloses a change of the seats or the threshold`(
        threshold: Int, seats: Int, warns: Bool
    ) throws {
        var (shown, proposal) = try (view(), election([0]))
        proposal.election = try Sample.value(
            #"{"committee": "a", "seats": 3, "threshold": 2, "restructures": null}"#,
            of: ElectionJSON.self)
        shown.committees[AddressJSON("a")] = try Sample.value(
            #"{"threshold": \#(threshold), "seats": \#(seats)}"#, of: CommitteeJSON.self)
        #expect(shown.restructuringLines(proposal).rendered.joined().contains("vote No") == warns)
    }

    @Test func `the deposit follows the committee's strictest track`() throws {
        let parameters = try TestChain.info().parameters
        let decision = CommitteeDecision.elect(ElectionPlan(name: "board", seats: 1, threshold: 1))
        let factors = [[], [Track.spendLarge]].map {
            RequiredDeposit.of(
                [.committee(decision)], parameters: parameters, treasury: .zero,
                roles: [decision.committee: $0]
            ).value / parameters.depositBase.value
        }
        #expect(factors == [3, 10])
    }

    @Test func `a statement cannot imitate another candidate`() throws {
        let lines = try view().candidateLines(election([0], statement: #"x\ncandidate 2  b"#))
        #expect(lines.rendered == ["candidate  1  a", "  > x candidate 2 b"])
    }

    @Test(arguments: ["a", "b"])
    func `exported ballots must add up for each candidate`(_ candidate: String) throws {
        let ballot: BallotJSON = try Sample.value(
            #"{"power": "30", "allocation": [\#(all(for: candidate))]}"#)
        #expect(try ElectionForecast(election([30, 0]))?.matches([ballot]) == (candidate == "a"))
    }
}
