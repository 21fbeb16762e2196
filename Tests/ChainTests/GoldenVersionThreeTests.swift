import Chain
import Codec
import Cryptography
import Testing

/// The encodings that protocol version 3 adds.
@Suite struct GoldenVersionThreeTests {
    private let account = Address([UInt8](repeating: 0xAA, count: 32))

    private func expect<Value: CanonicalCodable & Equatable>(_ value: Value, endsWith hex: String)
        throws
    {
        #expect(value.encoded().hex.hasSuffix(hex.filter { $0 != " " }), "\(value.encoded().hex)")
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `preconditions follow the fee payer`() throws {
        var transaction = Transaction(
            chainID: try #require(ChainID("golden")), sender: account, sequence: 0,
            validUntil: Height(1),
            maxFee: .zero, gasLimit: 1, actions: [.account(.stop)])
        transaction.expiresAt = Timestamp(5)
        try expect(transaction, endsWith: "02 0500000000000000 010d01 00")
        (transaction.feePayer, transaction.rightsVersion) = (account, 6)
        try expect(
            transaction,
            endsWith: "07 \(account.bytes.hex) 0500000000000000 0600000000000000 010d01 00")
    }

    @Test func `a relative schedule has a prefix`() throws {
        let schedule = StreamSchedule.tranches([
            StreamTranche(time: Timestamp(3), amount: Amount(4))
        ])
        try expect(
            StreamPlan(recipient: account, afterExecution: schedule),
            endsWith: "aa 0000000000000000 02 0101 0300000000000000 0400000000000000")
    }

    @Test func `records gain trailing fields`() throws {
        var rights = Rights(Custody(SignerSet(SigningKey(seed: account.bytes).publicKey)))
        let released = rights.encoded().hex
        (rights.version, rights.isGuarded) = (2, true)
        try expect(rights, endsWith: released + "0200000000000000 01")
        var upgrade = ScheduledUpgrade(
            plan: UpgradePlan(name: "4", version: .zero), proposal: ProposalID(1))
        (upgrade.postponements, upgrade.windowEnd) = (2, Timestamp(9))
        try expect(upgrade, endsWith: "02 0900000000000000")
    }

    @Test func `community actions, decisions, events and records`() throws {
        let (who, key) = (account.bytes.hex, PublicKey(account.bytes))
        let (one, two, three) = ("0100000000000000", "0200000000000000", "0300000000000000")
        let funds = AssetBalance(asset: AssetID(2), amount: Amount(3))
        let (stream, id, sum) = (StreamID(1), InvitationID(1), Amount(3))
        let plan = VestingPlan(recipient: account, amount: Amount(1), cliff: 2, over: 3)
        let parts = [Milestone("a", funds, after: 1)]
        let actions: [(CommunityAction, [String])] = [
            (
                .payFromStream(stream, to: account, funds, paidBefore: sum),
                [one, who, two, three, "01", three]
            ),
            (.closeStream(stream), [one]),
            (.delegateFromStream(stream, validator: account, amount: sum), [one, who, three]),
            (.createInvitation(key: key, amount: sum, lifetime: 2), [who, three, two]),
            (.cancelInvitation(id), [one]), (.acceptInvitation(id), [one]),
            (.setProfile(PublicProfile(name: "a", link: "b")), ["0161 00 0162"]),
        ]
        for (tag, (action, fields)) in actions.enumerated() {
            try expect(Action.community(action), endsWith: "0f 0\(tag)" + fields.joined())
        }
        let decisions: [(CommunityDecision, [String])] = [
            (.budget(manager: account, funds, over: 1, lifetime: 2), [who, two, three, one, two]),
            (
                .grant(recipient: account, reviewer: account, parts, lifetime: 2),
                [who, who, "01 0161", two, three, one, two]
            ),
            (.vesting(plan), [who, one, two, three]), (.describe(PublicProfile()), ["000000"]),
        ]
        for (tag, (decision, fields)) in decisions.enumerated() {
            try expect(Decision.community(decision), endsWith: "30 0\(tag)" + fields.joined())
        }
        let events: [(CommunityEvent, [String])] = [
            (
                .streamPaid(stream, manager: account, recipient: account, funds),
                [one, who, who, two, three]
            ),
            (
                .streamClosed(stream, manager: account, recipient: account, returned: funds),
                [one, who, who, two, three]
            ),
            (.invitationCreated(id, funder: account, key: key, sum), [one, who, who, three]),
            (
                .invitationAccepted(id, funder: account, key: key, member: account, sum),
                [one, who, who, who, three]
            ),
            (.invitationReturned(id, funder: account, key: key, sum), [one, who, who, three]),
            (.profileChanged(account), [who]),
        ]
        for (tag, (event, fields)) in events.enumerated() {
            try expect(Event.community(event), endsWith: "33 0\(tag)" + fields.joined())
        }
        try expect(
            Invitation(funder: account, key: key, expiry: Timestamp(2)), endsWith: who + who + two)
        try expect(GenesisVesting(plan, staked: Amount(1)), endsWith: three + one)
        var record = StreamRecord(
            plan: plan.stream, proposal: ProposalID(1), createdAt: Timestamp(2), total: sum)
        let released = record.encoded().hex
        record.terms = .vesting(advanced: sum)
        try expect(record, endsWith: released + "01" + three)
        record.terms = .managed(
            StreamManagement(manager: account, expiry: Timestamp(2), milestones: []))
        try expect(record, endsWith: "\(released) 00 \(who) \(two) 00")
    }

    @Test func `debate and ranked votes`() throws {
        let (who, zero) = (account.bytes.hex, Digest.zero.hex)
        let (one, two, id) = ("0100000000000000", "0200000000000000", ProposalID(1))
        let options = [ProposalOption("a", actionCount: 2)]
        let submission = ProposalSubmission(
            ProposalDraft(title: "t", body: "", decisions: [], deposit: Amount(1)), options: options
        )
        let submitted = "0174 00 00 00 \(one) 00 01 0161 02"
        let post = CommentPost(proposal: id, contentHash: .zero, replyTo: 2, text: "a")
        let cast = RankingCast(proposal: id, contentHash: .zero, ranking: Ranking([2, 1, 3]))
        try expect(
            Action.community(.propose(submission, discussion: 2)),
            endsWith: "0f07" + submitted + two)
        try expect(Action.community(.revise(id, submission)), endsWith: "0f08" + one + submitted)
        try expect(Action.community(.comment(post)), endsWith: "0f09 \(one + zero) 01 \(two) 0161")
        try expect(Action.community(.castRanking(cast)), endsWith: "0f0a \(one + zero) 03020103 00")

        let comment = ProposalComment(
            post, by: account, after: .empty, height: Height(1), time: Timestamp(2))
        let header = [
            one, one, zero, who, one, two, zero, "01", two, Digest(.commentText, [0x61]).hex,
        ]
        try expect(Event.community(.commented(comment)), endsWith: "3306 \(header.joined()) 0161")
        let content = ProposalContent(id: id, proposer: account, title: "", body: "", decisions: [])
        let revision = ProposalRevision(
            number: 1, previous: .zero, height: Height(1), time: Timestamp(2),
            content: content.with(options), documents: [])
        try expect(
            Event.community(.revised(revision)),
            endsWith: ["3307", one, zero, one, two, "30", one, who, "00000000 01016102 00"].joined()
        )
        try expect(Event.community(.optionWon(id, option: 3)), endsWith: "3308 \(one) 03")

        var proposal = Proposal(
            id: id, proposer: account, contentHash: .zero, group: .general, track: .text,
            deposit: ProposalDeposit(required: .zero, sum: .zero, escrowed: .zero, depositors: 0),
            phase: .draft(revisableUntil: Timestamp(1), until: Timestamp(2)))
        proposal.comments = HashChain(count: 1, hash: .zero)
        (proposal.revisions, proposal.winner) = (HashChain(count: 2, hash: .zero), 3)
        try expect(
            proposal,
            endsWith: ["05", one, two, "0000000000", one, zero, two, zero, "0103"].joined())
        var tally = RankedTally(spendTracks: [nil, .spendSmall])
        tally.matrix.add(1, along: cast.ranking)
        let cells = "001101000".map { "0\($0)00000000000000" }.joined()
        try expect(tally, endsWith: "02 00 0102 \(cells) 00 00")
    }

    @Test func `proposals cannot nest through the community actions`() {
        let empty = ProposalSubmission(
            ProposalDraft(title: "", body: "", decisions: [], deposit: .zero))
        for action in [
            CommunityAction.propose(empty, discussion: 0), .revise(ProposalID(1), empty),
        ] {
            #expect(throws: DecodeError.self) {
                try Decision(decoding: Action.community(action).encoded())
            }
        }
    }

    @Test func `the contract clock lists the pauses in force`() throws {
        var clock = ContractClock()
        clock.setPause(of: account, until: Timestamp(3), at: Timestamp(1))
        clock.setPause(of: nil, until: Timestamp(9), at: Timestamp(5))
        try expect(clock, endsWith: "0200000000000000 0500000000000000 01 00 0900000000000000")
    }
}
