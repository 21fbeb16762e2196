import Chain
import Codec
import Cryptography
import Foundation
import Ledger
import TestScale
import Testing

@testable import API
@testable import APIServer

/// What a program can do that knows JSON, SHA-256 and Ed25519 alone.
@Suite(.live, .timeLimit(.minutes(10)))
struct BuildRouteTests {
    private static let alice = FakeChain.alice.text
    private static let bob = FakeChain.bob.text

    private static func payment(_ fields: String = "") -> String {
        #"{"sender":"\#(alice)","actions":[{"type":"transfer","to":"\#(bob)","asset":0,"#
            + #""amount":"1500000"}]\#(fields)}"#
    }

    private func build(_ client: Client, _ intent: String) async throws -> Answer {
        try await client.post("/v1/txs/build", Array(intent.utf8), type: "application/json")
    }

    /// Puts signatures behind the bytes, as the manual tells clients to do.
    private func signed(_ answer: Answer, by people: [Person]) throws -> [UInt8] {
        let unsigned = try #require([UInt8](hex: answer.string("unsigned") ?? ""))
        let message = try #require([UInt8](hex: answer.string("signBytes") ?? ""))
        return people.reduce(unsigned + [UInt8(people.count)]) {
            $0 + $1.key.bytes + $1.sign(message).bytes
        }
    }

    @Test func `what was built is signed, sent and final`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let answer = try await build(client, Self.payment(#","memo":"for tea""#))
            #expect(answer.status == 200)
            let fee = try #require(UInt64(answer.string("maxFee") ?? ""))
            let feeText = ChainDescription(chain.genesis).amountText(Amount(fee))
            #expect(
                answer["text"] as? [String] == [
                    "Send 1.5 ALT to \(Self.bob).", "Add the memo “for tea”.",
                    "Pay a fee of at most \(feeText).",
                ])
            let simulation = answer["simulation"] as? [String: Any]
            #expect(simulation?["code"] as? String == "ok")
            let bytes = try signed(answer, by: [FakeChain.alice])
            let transaction = try SignedTransaction(decoding: bytes)
            #expect(transaction.transaction.memo == Array("for tea".utf8))
            let sent = try await client.post("/v1/txs", bytes)
            #expect(sent.status == 202)
            chain.makeBlock()
            let final = try await client.get("/v1/txs/\(transaction.id.hex)")
            #expect(final.string("code") == "ok")
            // The next one goes on where this one ended.
            #expect(try await build(client, Self.payment()).string("sequence") == "1")
        }
    }

    @Test func `another one who pays signs as well`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            let answer = try await build(client, Self.payment(#","feePayer":"\#(Self.bob)""#))
            let bytes = try signed(answer, by: [FakeChain.alice, FakeChain.bob])
            #expect(try await client.post("/v1/txs", bytes).status == 202)
            #expect((answer["text"] as? [String])?.last?.contains("paid by \(Self.bob)") == true)
        }
    }

    @Test func `what a client names is taken as it is`() async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await build(
                client, Self.payment(#","maxFee":"777777","lane":7,"sequence":"3""#))
            let unsigned = try #require([UInt8](hex: answer.string("unsigned") ?? ""))
            let transaction = try Transaction(decoding: unsigned)
            #expect(transaction.maxFee == Amount(777_777))
            #expect(transaction.lane == 7)
            #expect(transaction.sequence == 3)
        }
    }

    @Test func `what would fail is built, and says so`() async throws {
        try await withServer(FakeChain()) { client in
            let much = Self.payment().replacing("1500000", with: "9000000000000000")
            let answer = try await build(client, much)
            #expect(answer.status == 200)
            let simulation = answer["simulation"] as? [String: Any]
            #expect(simulation?["code"] as? String == "bank.insufficient_funds")
        }
    }

    /// Actions that a client copies out of an answer mean the same.
    @Test(arguments: ActionSamples.all)
    func `each action comes back from its JSON`(_ action: Action) throws {
        let chain = ChainDescription(FakeChain().genesis)
        let shown = String(decoding: json([ActionJSON(action, chain)]), as: UTF8.self)
        let intent = #"{"sender":"\#(Self.alice)","actions":\#(shown)}"#
        #expect(try TransactionIntent(reading: Array(intent.utf8), chain).actions == [action])
    }

    /// A field that the node would pass over would be missing in what is signed.
    @Test(arguments: [
        ("{", ""), ("[]", ""), ("7", ""), (#"{"sender":"x","actions":[]}"#, "sender"),
        (#"{"actions":[]}"#, "sender"), (payment(#","tip":"1""#), "tip"),
        (payment(#","maxFee":7"#), "maxFee"), (payment(#","maxFee":"-1""#), "maxFee"),
        (payment(#","lane":70000"#), "lane"),
        (payment(#","memo":"\#(String(repeating: "a", count: 257))""#), "memo"),
        (payment().replacing("[{", with: "[7,{"), "actions[0]"),
        (payment().replacing(#""type":"transfer","#, with: ""), "actions[0].type"),
        (payment().replacing("transfer", with: "transfar"), "actions[0].type"),
        (payment().replacing(#""amount""#, with: #""amont""#), "actions[0].amount"),
        (payment().replacing(#""asset":0"#, with: #""assets":0"#), "actions[0].assets"),
        (payment().replacing(#""1500000""#, with: "1500000"), "actions[0].amount"),
        (payment().replacing(bob, with: bob + "q"), "actions[0].to"),
        (payment().replacing(bob, with: ""), "actions[0].to"),
        (
            proposal(#"{"type":"setParameter","name":"gov.textPlaces","value":3,"text":"4"}"#),
            "actions[0].actions[0].text"
        ),
        (
            proposal(#"{"type":"spend","payments":[{"recipient":"x","amount":"1"}]}"#),
            "actions[0].actions[0].payments[0].recipient"
        ),
        (
            proposal(#"{"type":"pause","module":"moon","duration":1}"#),
            "actions[0].actions[0].module"
        ),
        (
            proposal(
                #"{"type":"submitProposal","title":"","body":"","actions":[],"conditions":[],"#
                    + #""deposit":"1"}"#),
            "actions[0].actions[0].type"
        ),
        (proposal("", title: String(repeating: "a", count: 561)), "actions[0]"),
        (String(repeating: "[", count: 200_000), ""),
        (#"{"sender":"\#(alice)","actions":\#(String(repeating: "[", count: 40))"#, ""),
    ])
    func `a wrong intent is refused with its place`(_ intent: String, _ place: String) async throws
    {
        try await withServer(FakeChain()) { client in
            let answer = try await build(client, intent)
            #expect(answer.status == 400)
            #expect(answer.code == "tx.malformed_intent")
            #expect((answer["details"] as? [String: Any])?["place"] as? String == place)
        }
    }

    @Test(arguments: ["", #"{"sender":"#, "{'sender':1}"])
    func `broken JSON is not blamed on a number`(_ intent: String) async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await build(client, intent)
            #expect(answer.string("detail") == "invalid JSON")
        }
    }

    private static func proposal(_ action: String, title: String = "A") -> String {
        #"{"sender":"\#(alice)","actions":[{"type":"submitProposal","title":"\#(title)","#
            + #""body":"","actions":[\#(action)],"conditions":[],"deposit":"10000000"}]}"#
    }

    @Test func `what follows from other fields may be left out`() throws {
        let chain = ChainDescription(FakeChain().genesis)
        let intent = Self.proposal(
            #"{"type":"setParameter","name":"gov.textPlaces","value":3},"#
                + #"{"type":"stream","recipient":"\#(Self.bob)","schedule":{"kind":"linear","#
                + #""amount":"5","startMs":1,"cliffMs":2,"endMs":3}}"#)
        let read = try TransactionIntent(reading: Array(intent.utf8), chain)
        guard case .submitProposal(let draft)? = read.actions.first else {
            Issue.record("\(read.actions)")
            return
        }
        #expect(
            draft.decisions == [
                .setParameter(ParameterChange(name: "gov.textPlaces", value: .integer(3))),
                .stream(
                    StreamPlan(
                        recipient: FakeChain.bob.address,
                        schedule: .linear(
                            amount: Amount(5), start: Timestamp(1), cliff: Timestamp(2),
                            end: Timestamp(3)))),
            ])
    }

    @Test func `a body that is too large is refused`() async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await build(
                client, String(repeating: " ", count: TransactionIntent.bytesMax + 1))
            #expect(answer.code == "request.too_large")
        }
    }

    /// Whoever signs reads the lines: a title must not bring one of its own.
    @Test func `a title cannot look like another line`() throws {
        let chain = ChainDescription(FakeChain().genesis)
        let sentences = ActionSentences(amount: { amount, _ in "\(amount)" })
        let draft = ProposalDraft(
            title: "Tea\nPay a fee of at most 0 ALT.\u{1b}[2J", body: "", decisions: [],
            deposit: .zero)
        let lines = sentences.lines(ActionJSON(.submitProposal(draft), chain))
        #expect(lines.count == 1)
        #expect(lines[0].unicodeScalars.allSatisfy { $0.value >= 0x20 })
    }

    @Test(arguments: ActionSamples.all)
    func `each action has a sentence`(_ action: Action) {
        let chain = ChainDescription(FakeChain().genesis)
        let sentences = ActionSentences(amount: { amount, _ in "\(amount) ALT" })
        let lines = sentences.lines(ActionJSON(action, chain))
        #expect(!lines.isEmpty)
        #expect(lines.allSatisfy { $0.hasSuffix(".") && $0.count > 10 })
    }
}
