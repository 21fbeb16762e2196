import Chain
import Cryptography
import TestScale
import Testing

@testable import API

/// Alice has guardians and a session key, and has planned to do without the guardians.
@Suite(.live, .timeLimit(.minutes(10)))
struct RightsRoutesTests {
    private let chain = FakeChain()
    private let path = "/v1/accounts/\(FakeChain.alice.text)"

    init() {
        let own = SignerSet(FakeChain.alice.key)
        let guardians = Guardians(
            accounts: [FakeChain.bob.address, FakeChain.nobody.address].sorted(), needed: 2,
            delay: Milliseconds.day)
        let session = Session(
            key: .ed25519(FakeChain.bob.key), may: [.vote, .pay], until: Timestamp(1 << 50),
            lane: 9,
            daily: [AssetBalance(amount: Amount(5))])
        let steps: [[AccountAction]] = [
            [.setAuthority(Custody(own, guardians: guardians)), .grant(session)],
            [.setAuthority(Custody(own))],
        ]
        for (sequence, actions) in steps.enumerated() {
            let signed = chain.signed(
                actions.map { .account($0) }, sequence: UInt64(sequence), gasLimit: 500_000)
            chain.makeBlock(of: [signed])
        }
    }

    @Test func `an account shows its guardians, its plan and its session keys`() async throws {
        try await withServer(chain) { client in
            let answer = try await client.get(path)
            let guardians = answer["guardians"] as? [String: Any]
            #expect(guardians?["needed"] as? Int == 2)
            #expect(guardians?["delayMs"] as? Int == 86_400_000)
            let change = try #require(answer["change"] as? [String: Any])
            #expect(Set(change.keys) == ["authority", "guardians", "at", "atMs"])
            #expect(change["guardians"] as? [String: Any] == nil)
            let session = try #require((answer["sessions"] as? [[String: Any]])?.first)
            #expect(session["key"] as? String == FakeChain.bob.key.hex)
            #expect(session["may"] as? [String] == ["vote", "pay"])
            #expect((session["daily"] as? [[String: Any]])?.first?["left"] as? String == "5")
        }
    }

    @Test(arguments: [false, true])
    func `each dry run warns of the plan, unless it stops it`(stops: Bool) async throws {
        let payment = #"{"type": "transfer", "to": "\#(FakeChain.bob.text)", "amount": "1"}"#
        let action = stops ? #"{"type": "stopChange"}"# : payment
        let body = #"{"sender": "\#(FakeChain.alice.text)", "actions": [\#(action)]}"#
        try await withServer(chain) { client in
            let answer = try await client.post(
                "/v1/txs/build", Array(body.utf8), type: "application/json")
            let simulation = try #require(answer["simulation"] as? [String: Any])
            #expect(simulation["code"] as? String == "ok")
            #expect((simulation["warnings"] as? [String])?.count == (stops ? nil : 1))
        }
    }
}
