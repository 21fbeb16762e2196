import Chain
import Codec
import Cryptography
import Testing

/// The records of approval votes. `GoldenActionVectors` has their actions.
@Suite struct GoldenApprovalTests {
    private let one = "0100000000000000"
    private let two = "0200000000000000"

    private func expect<Value: CanonicalCodable & Equatable>(_ value: Value, endsWith hex: String)
        throws
    {
        #expect(value.encoded().hex.hasSuffix(hex.filter { $0 != " " }), "\(value.encoded().hex)")
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `approvals follow an empty ranking and allocation`() throws {
        var ballot = Ballot(
            weights: BallotWeights(yes: 10_000), own: 1, amounts: .zero, height: Height(2),
            reason: "")
        let plain = ballot.encoded()
        ballot.approved = [0, 2]
        try expect(ballot, endsWith: "\(two) 00 00 00 020002")
        #expect(throws: DecodeError.self) { try Ballot(decoding: plain + [0, 0, 0]) }
    }

    @Test func `a vote has one kind of count`() throws {
        var vote = ProposalVote(
            openedHeight: .genesis, openedAt: Timestamp(0), snapshot: .genesis, totalPower: 9,
            row: Parameters.standard.row(.text))
        vote.approval = ApprovalTally(options: [.init(cost: 1, votes: 2)], capacity: 2)
        try expect(vote, endsWith: "01 \(one + two) \(two) 01 00")
        vote.approval?.finalists = Finalists([0])
        try expect(vote, endsWith: "\(two) 01 01 0100")
        vote.election = ElectionTally(seats: 1, threshold: 1, votes: [])
        #expect(throws: DecodeError.self) { try ProposalVote(decoding: vote.encoded()) }
    }

    @Test func `a ranked vote's finalist follows its leader`() throws {
        var tally = RankedTally(spendTracks: [nil, nil])
        try expect(tally, endsWith: "00 00")
        (tally.leader, tally.finalists) = (1, Finalists([1]))
        try expect(tally, endsWith: "0101 02 0101")
    }

    @Test func `winners follow the election flag, and are never empty`() throws {
        var proposal = Proposal(
            id: ProposalID(1), proposer: Address([UInt8](repeating: 0xAA, count: 32)),
            contentHash: .zero, group: .general, track: .text,
            deposit: ProposalDeposit(required: .zero, sum: .zero, escrowed: .zero, depositors: 0),
            phase: .voting)
        proposal.winners = [1]
        try expect(proposal, endsWith: "00 00 0101")
        let bytes = proposal.encoded().dropLast(2) + [0]
        #expect(throws: DecodeError.self) { try Proposal(decoding: Array(bytes)) }
        try expect(
            Event.community(.optionsWon(proposal.id, options: [3])), endsWith: "3309 \(one) 0103")
    }
}
