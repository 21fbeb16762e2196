import Chain
import Codec
import Cryptography
import Foundation
import Ledger
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct CommitteeRoutesTests {
    private let chain = FakeChain(kind: .main)
    private let alice = FakeChain.alice
    private let bob = FakeChain.bob
    private let carol = FakeChain.validator
    private let crew: Address
    private var crewText: String { crew.text(prefix: "alth") }
    private var payroll: MotionContent { motion([pay(5)]) }

    /// Alice has opened motion 1, the payroll, in a 2-of-3 committee that holds 100 ALT.
    init() async throws {
        crew = try await Self.create(by: FakeChain.alice, on: chain)
        try await chain.run([
            .transfer(to: crew, asset: .native, amount: Amount(100_000_000)), open(payroll),
        ])
    }

    private static func create(by creator: Person, on chain: FakeChain) async throws -> Address {
        let members = [FakeChain.alice, FakeChain.bob, FakeChain.validator].map(\.address)
        let events = try await chain.run(
            [.committee(.create(name: "crew", Roster(members, threshold: 2)))], from: creator)
        return try #require(events.last?.accounts.first)
    }

    private func pay(_ tokens: UInt64) -> Action {
        .transfer(to: bob.address, asset: .native, amount: Amount(tokens * 1_000_000))
    }

    private func motion(_ actions: [Action], title: String = "March") -> MotionContent {
        MotionContent(committee: crew, title: title, actions: actions)
    }

    private func open(_ content: MotionContent) -> Action {
        .committee(.open(content, lifetime: Motion.defaultLifetime))
    }

    private var approveAndExecute: [Action] {
        [
            .committee(.approve(MotionID(1), contentHash: payroll.hash)),
            .committee(.execute(MotionID(1), contentHash: payroll.hash)),
        ]
    }

    private func intent(_ actions: [Action]) -> [UInt8] {
        let list = json(actions.map { ActionJSON($0, ChainDescription(chain.genesis)) })
        return Array(#"{"sender":"\#(bob.text)","actions":"#.utf8) + list + "}".utf8
    }

    @Test func `a self-governed committee's name is never shown as a chain fact`() async throws {
        try await withServer(chain) { client throws in
            let found: CommitteeJSON = try await client.get("/v1/committees/\(crewText)").decoded()
            #expect(!found.elected && found.creator?.text == alice.text)
            #expect(found.members.map(\.active) == [true, false, false])
            let labels = try await client.get("/v1/labels?accounts=\(crewText)")
            #expect(labels.items.first?["kind"] as? String == "committee")
            #expect(try await client.get("/v1/search?q=crew").items.isEmpty)
            #expect(try await client.get("/v1/search?q=\(crewText)").text.contains("self-declared"))
            #expect(try await client.get("/v1/committees?elected=1").items.isEmpty)
            let account = try await client.get("/v1/accounts/\(crewText)")
            #expect(
                account["authority"] as? [String: String] == [
                    "type": "module", "module": "committee",
                ])
        }
    }

    @Test func `being listed creates no task and hides no active membership`() async throws {
        var listed = [crew]
        for _ in 0..<3 { listed.append(try await Self.create(by: carol, on: chain)) }
        let own = try await Self.create(by: bob, on: chain)
        try await withServer(chain) { client throws in
            var (found, cursor) = ([String?](), Optional(""))
            while let query = cursor, found.count < 10 {
                let page = try await client.get("/v1/committees?member=\(bob.text)&limit=1\(query)")
                found += page.items.map { $0["address"] as? String }
                cursor = page.next.map { "&cursor=\($0)" }
            }
            let expected: [String?] = ([own] + listed.sorted()).map { $0.text(prefix: "alth") }
            #expect(found == expected)
            #expect(try await client.get("/v1/accounts/\(bob.text)/motions").items.isEmpty)
            #expect(try await client.get("/v1/accounts/\(alice.text)/motions").items.count == 1)
        }
    }

    @Test func `a motion's proof shows that a key rotation voided an approval`() async throws {
        try await chain.run([approveAndExecute[0]], from: bob)
        let rotation = Action.account(.setAuthority(Custody(SignerSet(Person(60).key))))
        try await chain.run([rotation], from: bob, signers: [bob, Person(60)])
        chain.keepState()
        try await withServer(chain) { client throws in
            let answer = try await client.get("/v1/motions/1?proof=1")
            var found: MotionJSON = try answer.decoded()
            #expect(found.approvals.map(\.text) == [alice.text] && !found.executable)
            #expect(found.awaiting.map(\.text) == [bob.text, carol.text])
            let needed: [StateKey] = [
                .committees(.motion(found.id)), .committees(.motionContent(found.id)),
                .committees(.committee(crew)), .rights(alice.address), .rights(bob.address),
                .chainClock,
            ]
            #expect(needed.filter { !answer.proves($0) } == [])
            let description = ChainDescription(chain.genesis)
            #expect(try found.content(description) == payroll)
            found.actions = [ActionJSON(pay(6), description)]
            #expect(throws: IntentProblem.self) { _ = try found.content(description) }
            let absent = try await client.get("/v1/motions/2?proof=1")
            #expect(absent.status == 404 && absent.proves(.committees(.motion(MotionID(2)))))
        }
    }

    @Test func `motions are paged and filtered, and a repeated payment is reported`() async throws {
        try await chain.run(approveAndExecute, from: bob)
        try await chain.run([open(motion([pay(5)], title: "April")), open(motion([pay(6)]))])
        try await withServer(chain) { client throws in
            let queries = [
                "": [3, 2, 1], "limit=1&cursor=3": [2], "status=open": [3, 2],
                "status=executed": [1],
            ]
            for (query, ids) in queries {
                let page = try await client.get("/v1/committees/\(crewText)/motions?\(query)")
                #expect(page.items.compactMap { $0["id"] as? Int } == ids)
                #expect(page.next == (ids == [2] ? "2" : nil))
            }
            #expect(try await client.get("/v1/motions/2")["duplicates"] as? [Int] == [1])
            let run: MotionDryRunJSON = try await client.get("/v1/motions/2/dry-run").decoded()
            #expect(run.code == "ok" && run.warnings?.first?.contains("made by motion 1") == true)
            #expect(try await client.get("/v1/motions/3/dry-run")["warnings"] == nil)
            #expect(try await client.get("/v1/motions/1/dry-run").code == "motion.not_open")
            #expect(try await client.get("/v1/motions/2").string("status") == "open")
        }
    }

    @Test func `building an approval lists the motion's actions once`() async throws {
        try await withServer(chain) { client throws in
            let built: BuildJSON = try await client.post("/v1/txs/build", intent(approveAndExecute))
                .decoded()
            #expect(built.simulation.code == "ok")
            #expect(built.text.count { $0 == "As the committee: Send 5 ALT to \(bob.text)." } == 1)
            let forged = intent([.committee(.approve(MotionID(1), contentHash: .zero))])
            #expect(try await !client.post("/v1/txs/build", forged).text.contains("Send 5 ALT"))
        }
    }

    @Test func `an intent's motion has a default lifetime and cannot nest`() throws {
        let description = ChainDescription(chain.genesis)
        let text = String(decoding: intent([open(payroll)]), as: UTF8.self)
        let short = text.replacing(#""expires":1209600000,"#, with: "")
        #expect(short != text)
        #expect(
            try TransactionIntent(reading: Array(short.utf8), description).actions == [
                open(payroll)
            ])
        for (depth, place) in [(2, "actions[0].actions[0].type"), (16, "")] {
            let nested = (0..<depth).reduce(pay(1)) { inner, _ in open(motion([inner])) }
            let problem = #expect(throws: IntentProblem.self) {
                try TransactionIntent(reading: intent([nested]), description)
            }
            #expect(problem?.place == place)
        }
    }

    @Test func `members are warned before a committee freezes, and payers after`() async throws {
        let resign = Action.committee(.resign(committee: crew))
        try await withServer(chain) { client throws in
            func warning(_ action: Action) async throws -> String {
                let built: BuildJSON = try await client.post("/v1/txs/build", intent([action]))
                    .decoded()
                return built.simulation.warnings?.joined() ?? ""
            }
            let pair = Roster([alice.address, bob.address], threshold: 2)
            #expect(
                try await warning(open(motion([.committee(.setMembers(pair))]))).contains("equals"))
            #expect(try await warning(resign).contains("every remaining member"))
            try await chain.run([resign], from: carol)
            #expect(try await client.get("/v1/motions/1").string("status") == "voided")
            #expect(try await warning(resign).contains("its funds permanently"))
        }
    }

    @Test func `payers and voters are warned of a committee that version 4 froze`() async throws {
        let chain = FakeChain(revision: .four)
        let crew = try await Self.create(by: alice, on: chain)
        let payment = TreasuryPayment(recipient: crew, asset: .native, amount: Amount(5_000))
        let draft = ProposalDraft(
            title: "t", body: "", decisions: [.spend(TreasurySpend(payments: [payment]))],
            deposit: chain.genesis.parameters.depositBase)
        try await chain.run([.submitProposal(draft)])
        for member in [bob, carol] {
            try await chain.run([.committee(.resign(committee: crew))], from: member)
        }
        try await withServer(chain) { client throws in
            let transfer = intent([.transfer(to: crew, asset: .native, amount: Amount(5_000))])
            #expect(try await client.post("/v1/txs/build", transfer).text.contains("are lost"))
            #expect(try await client.get("/v1/gov/proposals/1/warnings").text.contains("are lost"))
        }
    }

    @Test func `a forgotten motion is served from the archive, with a proof`() async throws {
        try await chain.run(approveAndExecute, from: bob)
        for id in (2...14).map({ MotionID($0) }) {
            let content = motion([pay(1)])
            try await chain.run([open(content)])
            try await chain.run(
                [CommitteeAction.approve, CommitteeAction.execute].map {
                    .committee($0(id, content.hash))
                }, from: bob)
        }
        chain.keepState()
        try await withServer(chain) { client throws in
            let answer = try await client.get("/v1/motions/1?proof=1")
            let found: MotionJSON = try answer.decoded()
            #expect(
                found.approvals.map(\.text) == [alice.text, bob.text] && found.unverified == nil)
            #expect(try found.content(ChainDescription(chain.genesis)) == payroll)
            #expect(answer.proves(.committees(.endedMotion(found.id))))
            for (query, count) in [("", 12), ("archived=1", 14), ("archived=1&proof=1", 14)] {
                let page = try await client.get("/v1/committees/\(crewText)/motions?\(query)")
                #expect(page.items.count == count)
            }
            let path = "/v1/committees/\(crewText)/motions?archived=1&proof=1"
            let plain = try await client.get(path)
            let packed = try await client.get(path, headers: ["Accept-Encoding": "gzip"])
            #expect([plain, packed].map { $0.headers["content-encoding"] } == [nil, "gzip"])
            #expect(packed.body.count < plain.body.count / 2)
        }
    }

    @Test func `a motion's dry run names its total, its real deadline and its rivals`() async throws
    {
        let poll = ProposalDraft(
            title: "t", body: "", decisions: [], deposit: chain.genesis.parameters.depositBase)
        try await chain.run([.submitProposal(poll), .cancelProposal(ProposalID(1))])
        let ballot = BallotCast(
            proposal: ProposalID(1), contentHash: .zero, weights: .init(yes: 10_000))
        try await chain.run([
            open(motion([pay(48), pay(49)])), open(motion([.castBallot(ballot)])),
        ])
        try await withServer(chain) { client throws in
            let large: MotionDryRunJSON = try await client.get("/v1/motions/2/dry-run").decoded()
            #expect(large.first.totals?.map(\.amount) == [Amount(97_000_000)])
            #expect(
                large.first.deadline?.cause == "motion" && large.first.deadline?.passed == false)
            #expect(
                large.warnings == [
                    "Together with the open motion 1, this spends more than is available."
                ])
            let late: MotionDryRunJSON = try await client.get("/v1/motions/3/dry-run").decoded()
            #expect(late.first.deadline?.cause == "vote" && late.first.deadline?.passed == true)
        }
    }

    @Test func `a dry run skips the approvals and no other check`() async throws {
        let treasury = ModuleAccounts.treasury
        let cases: [(MotionContent, Address, String)] = [
            (payroll, bob.address, "ok"),
            (payroll, FakeChain.nobody.address, "committee.not_member"),
            (payroll, crew, "tx.module_cannot_sign"), (payroll, treasury, "tx.module_cannot_sign"),
            (
                MotionContent(committee: treasury, title: "a", actions: [pay(1)]), bob.address,
                "committee.unknown"
            ),
            (motion([pay(101)]), bob.address, "bank.insufficient_funds"),
            (motion([pay(1)], title: "a\nb"), bob.address, "motion.title"),
            (motion(approveAndExecute), bob.address, "motion.action_not_allowed"),
            (motion([.account(.stop)]), bob.address, "motion.action_not_allowed"),
            (motion([.committee(.dissolve)]), bob.address, "tx.action_removed"),
            (motion(Array(repeating: pay(1), count: 65)), bob.address, "tx.malformed_intent"),
        ]
        try await withServer(chain) { client throws in
            for (content, executor, code) in cases {
                let draft = MotionDraftJSON(
                    content, executor: executor, ChainDescription(chain.genesis))
                let path = "/v1/motions/dry-run"
                #expect(
                    try await client.post(path, json(draft), type: "application/json").code == code)
                let binary = try await client.post(
                    "\(path)?executor=\(draft.executor.text)", content.encoded())
                #expect(binary.code == code)
            }
            let asCommittee = Transaction(
                chainID: chain.genesis.chainID, sender: crew, sequence: 0, validUntil: Height(99),
                maxFee: Amount(10_000), gasLimit: 100_000, actions: [pay(1)])
            let unsigned = SignedTransaction(transaction: asCommittee, signatures: []).encoded()
            #expect(
                try await client.post("/v1/txs/simulate", unsigned).code == "tx.module_cannot_sign")
            for path in [
                "motions/x", "motions/1/dry-run?executor=bob", "committees?elected=yes",
                "committees/\(crewText)/motions?status=x",
            ] {
                #expect(try await client.get("/v1/" + path).status == 400)
            }
            #expect(try await client.post("/v1/motions/dry-run", payroll.encoded()).status == 400)
        }
    }
}

extension FakeChain {
    /// Finalizes a transaction that must succeed.
    @discardableResult
    func run(_ actions: [Action], from sender: Person = alice, signers: [Person]? = nil)
        async throws -> [Event]
    {
        let sequence = Queries.account(sender.address, over: await access().state()).sequence
        var transaction = signed(actions, from: sender, sequence: sequence).transaction
        transaction.maxFee = Amount(1_000_000)
        let bytes = transaction.signBytes(genesisHash: genesis.hash)
        let signatures = (signers ?? [sender]).map {
            TransactionSignature(key: $0.key, signature: $0.sign(bytes))
        }
        let block = makeBlock(of: [
            SignedTransaction(transaction: transaction, signatures: signatures)
        ])
        let receipt = try #require(block.receipts.first)
        try #require(receipt.status.code == "ok")
        return receipt.events
    }
}

extension Answer {
    func decoded<Value: Decodable>() throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data(body))
    }

    func proves(_ key: StateKey) -> Bool { text.contains(#""key":"\#(key.bytes.hex)""#) }
}
