import Chain
import Codec
import Cryptography
import Testing

/// The encodings of committees, motions and elections, as the specification's tables give them.
@Suite struct GoldenCommitteeTests {
    static let plan = ElectionPlan(name: "a", seats: 5, threshold: 3, term: 9)
    private static let contentHash =
        "71c57fa59b6cf05e52d58b70ae8560ddbf107d0bd26ebcb2f97f74f59b4eab81"
    private static let paymentsHash =
        "cfa1abfd43482ff63c993db92ee3b8c21e5e6b1f34471e0351dece9bb13ee3d0"

    private let a = Address([UInt8](repeating: 0xAA, count: 32))
    private let b = Address([UInt8](repeating: 0xBB, count: 32))
    private let hash = Digest([UInt8](repeating: 0xCC, count: 32))
    private let motion = MotionID(7)
    private let proposal = ProposalID(8)

    private var roster: Roster { Roster([b, a], threshold: 1) }

    private var content: MotionContent {
        let payments = [b, a].map { Action.transfer(to: $0, asset: .native, amount: Amount(5)) }
        return MotionContent(committee: a, title: "t", actions: payments)
    }

    /// `A`, `B` and `C` stand for 32 bytes, and `#n` for a little-endian u64.
    private func hex(_ notation: String) -> String {
        notation.split(separator: " ").map { word in
            if word.count == 1 { return String(repeating: word.lowercased(), count: 64) }
            return word.first == "#" ? "0\(word.dropFirst())00000000000000" : String(word)
        }.joined()
    }

    private func expect<Value: CanonicalCodable & Equatable>(_ value: Value, _ notation: String)
        throws
    {
        #expect(value.encoded().hex == hex(notation))
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `actions and decisions`() throws {
        let cast = AllocationCast(
            proposal: proposal, contentHash: hash, candidatesHash: Digest(b.bytes),
            shares: [VoteShare(a, weight: 10_000)], reason: "t")
        let actions: KeyValuePairs<CommitteeAction, String> = [
            .create(name: "a", roster): "00 0161 02 B A 01",
            .setMembers(roster): "01 02 B A 01",
            .dissolve: "02",
            .resign(committee: a): "03 A",
            .open(content, lifetime: 9): "04 A 0174 02 00 B #0 #5 00 A #0 #5 #9",
            .approve(motion, contentHash: hash): "05 #7 C",
            .reject(motion, contentHash: hash): "06 #7 C",
            .execute(motion, contentHash: hash): "07 #7 C",
            .withdraw(motion): "08 #7",
            .stand(proposal, deposit: Amount(5)): "09 #8 #5",
            .withdrawCandidacy(proposal): "0a #8",
            .castAllocation(cast): "0b #8 C B 01 A 1027 0174",
        ]
        for (action, bytes) in actions { try expect(Action.committee(action), "10 " + bytes) }
        let appointment = Appointment(name: "a", roster: roster, term: 9)
        try expect(Decision.committee(.appoint(appointment)), "31 00 0161 02 B A 01 #9")
        try expect(Decision.committee(.elect(Self.plan)), "31 01 0161 05 03 #9")
        try expect(Decision.committee(.suspend(name: "a")), "31 02 0161")
    }

    @Test func `committees and their events`() throws {
        var committee = Committee(name: "a", control: .elected(tracks: [.spendLarge]))
        (committee.members, committee.termEnd) = ([.init(a, isActive: true)], Timestamp(9))
        committee.queue = [.init(motion, author: 0)]
        (committee.executed, committee.discarded) = ([MotionID(5)], [MotionID(6)])
        try expect(committee, "0161 01 0104 01 A 01 01 01 #9 01 #7 00 01 #5 01 #6")
        try expect(Committee.Control.selfGoverned(creator: a, deposit: Amount(5)), "00 A #5")
        let row = Parameters.standard.row(.spendLarge)
        try expect(Committee.Seating(height: Height(3), row: row), "#3 \(row.encoded().hex)")
        let change = MembershipChange(of: a, from: committee, to: Roster([b], threshold: 1))
        let events: KeyValuePairs<CommitteeEvent, String> = [
            .membersChanged(change): "00 A 0161 01 01 B 01 01 #9 01 A 01 #7",
            .dissolved(committee: a): "01 A",
            .motionOpened(
                motion, committee: a, author: b, contentHash: hash, expiry: Timestamp(9), title: "t"
            ): "02 #7 A B C #9 0174",
            .motionVoted(motion, committee: a, member: b, approves: true): "03 #7 A B 01",
            .motionEnded(motion, committee: a, .voided): "04 #7 A 05",
            .nominated(proposal, candidate: a, deposit: Amount(5)): "05 #8 A #5",
            .candidacyEnded(proposal, candidate: a, wasDisplaced: true): "06 #8 A 01",
            .motionWaiting(motion, committee: a, until: Timestamp(9)): "07 #7 A #9",
            .motionsHeld(proposal, committee: a): "08 #8 A",
            .suspended(committee: a, until: Timestamp(9), voided: [motion]): "09 A #9 01 #7",
        ]
        for (event, bytes) in events { try expect(Event.committee(event), "34 " + bytes) }
        #expect(
            Committee.address(electedAs: "a").bytes.hex
                == "dd901439075feb657b9411ac05269bbd8284548956ce1d671cf9fa7e67d98be4")
    }

    @Test func `a motion has the hashes of its content and its sorted payments`() throws {
        var record = Motion(
            content, id: motion, author: b, openedHeight: Height(1), expiry: Timestamp(2),
            deposit: Amount(3))
        record.votes = [.init(member: b, approves: true, rightsVersion: 4)]
        record.end = .init(.withdrawn, height: Height(5), time: Timestamp(6))
        try expect(
            record,
            "#7 A B 0174 \(Self.contentHash) 85000000 01 \(Self.paymentsHash) #1 #2 #3 "
                + "01 B 01 #4 01 03 #5 #6")
    }

    @Test func `candidates, tallies and ballots`() throws {
        var list = CandidateList([b, a].map { Nominee($0, deposit: Amount(5)) })
        list.candidates[1].wasSeated = true
        try expect(list, "02 B #5 00 A #5 01")
        #expect(list.hash.hex == "4eb456154ef6c16c58fbf78888d059248bfeef9e4c508d77d72c4dde601e42f8")
        try expect(ElectionTally(seats: 5, threshold: 3, votes: [1, 2]), "05 03 02 #1 #2")
        var ballot = Ballot(
            weights: BallotWeights(yes: 10_000), own: 1, received: 2, amounts: .zero,
            height: Height(3), reason: "")
        let released = ballot.encoded().hex
        ballot.allocation = Allocation([VoteShare(4, weight: 10_000)])
        try expect(ballot, released + " 00 01 04 1027")
    }

    @Test func `tenures and seating terms`() throws {
        let vote = VoteOrder(openedHeight: Height(3), proposal: proposal)
        try expect(Tenure(seats: 5, isAppointed: true, vote: vote), "05 01 #3 #8")
        try expect(SeatingTerms(isRestructuring: true), "01 00")
        let vacancy = SeatingTerms.Vacancy(
            Appointment(name: "a", roster: roster), seatedBy: proposal)
        try expect(SeatingTerms(vacancies: [vacancy]), "00 01 0161 02 B A 01 #0 01 #8")
    }

    @Test func `waits, holds and the roles of votes`() throws {
        var oversight = CommitteeOversight()
        oversight.waits = [MotionWait(motion, start: Timestamp(1), delay: 2, window: 2)]
        oversight.hold = SuspensionVote(proposal: proposal, openedAt: Timestamp(2))
        oversight.suspendedUntil = Timestamp(9)
        try expect(oversight, "01 #7 #1 #3 #5 01 #8 #2 00 01 #9")
        let roles: KeyValuePairs<OversightRole, String> = [
            .appointment: "00", .election(isRegular: true, ratification: proposal): "01 01 01 #8",
            .ratification(election: proposal): "02 #8", .suspension(committee: a): "03 A",
            .recall: "04",
        ]
        for (role, bytes) in roles { try expect(role, bytes) }
    }

    @Test func `state keys`() {
        let keys: KeyValuePairs<CommitteeKey, String> = [
            .committee(a): "80 A", .elected(a): "81 A",
            .membership(.init(a, isActive: true), committee: b): "82 A 01 B", .lastMotion: "83",
            .motion(motion): "84 0000000000000007", .motionContent(motion): "85 0000000000000007",
            .motionExpiry(Timestamp(9), motion): "86 0000000000000009 0000000000000007",
            .candidates(proposal): "87 0000000000000008", .tenure(a): "88 A",
            .filledVacancy(a): "89 A", .seatingTerms(proposal): "8a 0000000000000008",
            .endedMotion(motion): "8b 0000000000000007", .delay: "8c",
            .role(proposal): "8d 0000000000000008", .oversight(a): "8e A",
            .hold(a, Height(3), proposal): "8f A 0000000000000003 0000000000000008",
            .fundedSuspension(deposit: Amount(1), proposal): "90 fffffffffffffffe 0000000000000008",
            .slotlessSnapshot(Height(3), proposal): "91 0000000000000003 0000000000000008",
        ]
        let module = Array(StateKey.lastProposal.bytes.prefix(2)).hex
        for (key, bytes) in keys {
            #expect(StateKey.committees(key).bytes.hex == module + hex(bytes))
        }
    }

    @Test func `a motion can contain a proposal, but neither can contain a motion`() throws {
        func open(_ action: Action) -> Action {
            .committee(
                .open(MotionContent(committee: a, title: "t", actions: [action]), lifetime: 1))
        }
        func propose(_ decision: Decision) -> Action {
            .submitProposal(
                ProposalDraft(title: "t", body: "", decisions: [decision], deposit: .zero))
        }
        let inner = open(propose(.committee(.elect(Self.plan))))
        #expect(try Action(decoding: inner.encoded()) == inner)
        for nested in [open(inner), propose(.misplaced(inner)), open(propose(.misplaced(inner)))] {
            #expect(throws: DecodeError.unknownTag(type: "Action", tag: 4)) {
                try Action(decoding: nested.encoded())
            }
        }
    }

    @Test func `oversized names, rosters, titles and motions do not decode`() {
        let long = String(repeating: "a", count: 257)
        let many = [Action](repeating: .staking(.claim), count: 65)
        for action: CommitteeAction in [
            .create(name: String(long.prefix(33)), roster),
            .setMembers(Roster(Array(repeating: a, count: 17), threshold: 1)),
            .open(MotionContent(committee: a, title: long, actions: []), lifetime: 1),
            .open(MotionContent(committee: a, title: "t", actions: many), lifetime: 1),
        ] {
            #expect(throws: DecodeError.self) { try CommitteeAction(decoding: action.encoded()) }
        }
    }
}
