import Chain
import Codec
import Cryptography
import Foundation
import TestScale
import Testing

@testable import API
@testable import APIServer

/// What may stand after the question mark, and how numbers are sent.
@Suite(.live, .timeLimit(.minutes(10)))
struct ParameterTests {
    @Test(arguments: [
        "status", "chain", "blocks", "blocks/1", "blocks/latest", "events", "txs/\(zero)",
        "accounts/\(alice)", "accounts/\(alice)/stake", "accounts/\(alice)/lanes",
        "accounts/\(alice)/losses", "accounts/\(alice)/representatives", "treasury", "supply",
        "validators", "validators/0", "epochs/0", "offences", "staking", "staking/escrows",
        "staking/escrows/1", "streams", "streams/1", "assets", "assets/0", "upgrade", "gov/kinds",
        "gov/params", "gov/params/gov.deposit", "gov/pauses", "gov/proposals", "gov/proposals/1",
        "gov/proposals/1/votes", "gov/proposals/1/votes/\(alice)", "gov/proposals/1/deposits",
        "gov/proposals/1/dryrun", "gov/proposals/1/tally", "gov/proposals/1/timeline", "mempool",
        "peers", "stream", "gas", "search", "accounts/\(alice)/history", "accounts/\(alice)/votes",
        "validators/0/uptime", "gov/opening-delay", "treasury/report",
    ])
    func `a parameter that does nothing is refused`(path: String) async throws {
        try await withServer(FakeChain()) { client in
            for parameter in ["proofs=1", "heigth=2"] {
                let answer = try await client.get("/v1/\(path)?\(parameter)")
                #expect(answer.status == 400)
                #expect(answer.code == "request.unknown_parameter")
                let details = answer["details"] as? [String: Any]
                #expect(
                    details?["parameter"] as? String
                        == String(parameter.split(separator: "=")[0]))
            }
        }
    }

    private static let alice = FakeChain.alice.text
    private static let zero = String(repeating: "0", count: 64)

    @Test func `what is sent is not taken with such a parameter either`() async throws {
        let chain = FakeChain()
        try await withServer(chain) { client in
            for path in ["txs", "txs/batch", "txs/simulate"] {
                let answer = try await client.post(
                    "/v1/\(path)?wayt=final", chain.transfer().encoded())
                #expect(answer.code == "request.unknown_parameter")
            }
            #expect(chain.mempoolCount == 0)
        }
    }

    @Test func `a list that was always whole has pages for who wants them`() async throws {
        try await withServer(FakeChain()) { client in
            let all = try await client.get("/v1/gov/params")
            #expect(all.next == nil)
            var names: [String?] = []
            var cursor = ""
            while true {
                let page = try await client.get("/v1/gov/params?limit=7\(cursor)")
                #expect(page.items.count <= 7)
                names += page.items.map { $0["name"] as? String }
                guard let next = page.next else { break }
                cursor = "&cursor=\(next)"
            }
            #expect(names == all.items.map { $0["name"] as? String })
            #expect(names.count > 7)
        }
    }

    @Test func `a number that others would round is sent as a string`() async throws {
        let chain = FakeChain()
        let small = chain.transfer(sequence: 0, validUntil: 9_007_199_254_740_991)
        let large = chain.transfer(sequence: 1, validUntil: .max)
        chain.makeBlock(of: [small, large])
        try await withServer(chain) { client in
            let first = try await client.get("/v1/txs/\(small.id.hex)")
            #expect(first.int("validUntil") == 9_007_199_254_740_991)
            let second = try await client.get("/v1/txs/\(large.id.hex)")
            #expect(second.string("validUntil") == "18446744073709551615")
            let parameters = try await client.get("/v1/chain")["parameters"] as? [[String: Any]]
            let length = parameters?.first { $0["name"] as? String == "consensus.epochLength" }
            #expect(length?["min"] as? Int == 1)
            #expect(length?["max"] as? String == "4611686018427387904")
        }
    }

    @Test(arguments: [
        (0, "0"), ((1 << 53) - 1, "9007199254740991"), (1 << 53, "\"9007199254740992\""),
    ])
    func `a number is a text from 2^53 on, and both are read`(number: UInt64, text: String) throws {
        #expect(String(decoding: json(Height(number)), as: UTF8.self) == text)
        for form in ["\(number)", "\"\(number)\""] {
            let read = try JSONDecoder().decode(Height.self, from: Data(form.utf8))
            #expect(read == Height(number))
        }
    }
}

@Suite
struct EntityTagsTests {
    @Test(arguments: [
        "\"a\"", "W/\"a\"", "\"x\", \"a\"", "\"x,y\",W/\"a\"", "*", " * ", "\"x\" , \"a\" ,",
    ])
    func `a tag is named by itself, in a list, or by a star`(field: String) {
        #expect(EntityTags.name("\"a\"", in: field))
    }

    @Test(arguments: ["", "a", "\"b\"", "\"b\", \"c\"", "\"a", "\"x,a\"", "\"*\"", "W/\"aa\""])
    func `others do not name it`(field: String) {
        #expect(!EntityTags.name("\"a\"", in: field))
    }
}
