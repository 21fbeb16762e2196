import Chain
import Codec
import ContractKit
import Cryptography
import Discovery
import Metering
import TestScale
import Testing

@testable import API
@testable import APIServer

/// A chain with the token gold-1 and a pool that has a million of it and four million native units.
@Suite(.live, .timeLimit(.minutes(10)))
struct ContractRoutesTests {
    private let chain = FakeChain()
    private let code = Digest(.code, StandardContract.pool.image)
    private let pool = Address(
        creator: FakeChain.alice.address, lane: 0, sequence: 0, actionIndex: 2)
    private var path: String { "/v1/contracts/" + pool.text(prefix: "alth") }

    init() {
        let gold = Asset(symbol: "gold", decimals: 2)
        let assets = AssetID(1).encoded() + AssetID.native.encoded()
        let first = CallTerms(
            arguments: Amount.zero.encoded(),
            payments: [
                AssetBalance(amount: Amount(4_000_000)),
                AssetBalance(asset: AssetID(1), amount: Amount(1_000_000)),
            ], depositMax: Amount(.max))
        let actions: [Action] = [
            .token(.create(name: "Gold", gold, minter: nil, supply: Amount(3_000_000))),
            .contract(.store(image: StandardContract.pool.image)),
            .contract(
                .create(
                    code: code, keeper: nil, CallTerms(arguments: assets, depositMax: Amount(.max)))
            ),
            .contract(.call(pool, code: code, method: "add", first)),
        ]
        chain.makeBlock(of: [chain.signed(actions, gasLimit: 2_000_000)])
    }

    private func ask(_ client: Client, _ body: String) async throws -> Answer {
        try await client.post(path + "/query", Array(body.utf8), type: "application/json")
    }

    @Test func `a contract is listed by its code and tells its methods and tables`() async throws {
        try await withServer(chain) { client in
            #expect(try await client.get("/v1/contracts?code=\(code)").items.count == 1)
            #expect(try await client.get("/v1/contracts?code=\(Digest.zero)").items.isEmpty)
            let methods = try await client.get(path).object["methods"] as? [[String: Any]]
            #expect(methods?.contains { $0["name"] as? String == "swap" } == true)
            #expect(try await client.get(path + "/tables/0").items.count == 1)
            #expect(try await client.get(path + "/tables/255").items.isEmpty)
            #expect(try await client.get(path + "/tables/256").status == 400)
            #expect(try await client.get("/v1/contracts/" + FakeChain.bob.text).status == 404)
            let image = try await client.get("/v1/codes/\(code)").string("image")
            #expect(image == StandardContract.pool.image.hex)
        }
    }

    @Test func `a query gives the result by the description, or the contract's refusal`()
        async throws
    {
        try await withServer(chain) { client in
            let quote = try await ask(client, #"{"method":"quote","arguments":["0","1000000"]}"#)
            let value = (quote.object["values"] as? [[String: Any]])?.first?["value"] as? String
            #expect(value == String(1_000_000 * 997_000 / 4_997_000))
            let swap = try await ask(client, #"{"method":"swap","arguments":["0"]}"#)
            #expect(
                (swap.object["failure"] as? [String: Any])?["code"] as? String == "contract.refused"
            )
        }
    }

    @Test(arguments: [
        (#"{"method":"quote"}"#, 400), (#"{"method":"quote","arguments":["0","-1"]}"#, 400),
        (#"{"method":"reserves","args":[]}"#, 400), (#"{"method":"reserves","caller":"x"}"#, 400),
        (#"{"method":"reserves","caller":null}"#, 400),
        ("[", 400), (#"{"method":""}"#, 404), (#"{"method":"steal"}"#, 404),
    ])
    func `a query that is not understood is refused`(body: String, status: Int) async throws {
        try await withServer(chain) { client in
            let answer = try await ask(client, body)
            #expect(answer.status == status)
        }
    }

    @Test func `a token is found and shown with its number alone`() async throws {
        try await withServer(chain) { client in
            #expect(try await client.get("/v1/assets/gold-1").int("decimals") == 2)
            for other in ["gold", "gold-2", "gold-01", "alt-0"] {
                #expect(try await client.get("/v1/assets/" + other).status == 404)
            }
            let balances = "/v1/accounts/\(FakeChain.alice.text)/balances?limit=2"
            let first = try await client.get(balances)
            #expect(first.items.map { $0["symbol"] as? String } == ["alt", "gold-1"])
            let second = try await client.get(balances + "&cursor=" + (first.string("next") ?? ""))
            #expect(second.items.map { $0["symbol"] as? String } == ["pool-2"])
            #expect(second.string("next") == nil)
        }
    }

    @Test func `a client waits until it has paid for the gas of its questions`() {
        var limiter = RateLimiter(.strict(burst: 5, rate: 1))
        var allowed = [limiter.takeRequest(from: .unknown, at: 0)]
        limiter.charge(20 * Work.request.nanoseconds, to: .unknown, at: 0)
        allowed += [16_999, 17_000].map { limiter.takeRequest(from: .unknown, at: $0) }
        #expect(allowed == [true, false, true])
    }

    /// A dry run that fails counts as all the gas of a proposal, which is that of 80 requests.
    @Test(arguments: ["", "&at=3", "&proof=1"])
    func `a dry run of now is charged to the client, over whichever state`(_ more: String)
        async throws
    {
        func swap(_ paid: UInt64, least: UInt64) -> ContractAction {
            let terms = CallTerms(
                arguments: Amount(least).encoded(), payments: [AssetBalance(amount: Amount(paid))],
                depositMax: Amount(45_000))
            return .call(pool, code: code, method: "swap", terms)
        }
        let draft = ProposalDraft(
            title: "Swap", body: "", decisions: [.contract(swap(4_000, least: 900))],
            deposit: Amount(200_000_000))
        // Alice's swap spoils the price that the proposal counts on.
        for transaction in [
            chain.signed([.submitProposal(draft)], from: FakeChain.validator, gasLimit: 2_000_000),
            chain.signed([.contract(swap(4_000_000, least: 0))], sequence: 1),
        ] {
            let status = chain.makeBlock(of: [transaction]).receipts.first?.status
            try #require(status == .ok, "\(String(describing: status))")
        }
        chain.keepState()
        var configuration = Server.Configuration(port: 0)
        configuration.limits = .strict(burst: 50)
        try await withServer(chain, configuration: configuration) { client in
            let run = try await client.get("/v1/gov/proposals/1/dryrun?now=1" + more)
            #expect(run["ok"] as? Bool == false)
            #expect(try await client.get("/livez").status == 429)
        }
    }

    @Test func `a search finds a contract before its account, code, and the treasury`()
        async throws
    {
        let address = pool.text(prefix: "alth")
        let treasury = ModuleID.treasury.address.text(prefix: "alth")
        try await withServer(chain) { client in
            func search(_ text: String) async throws -> [[String?]] {
                try await client.get("/v1/search?q=" + text).items.map {
                    [$0["type"] as? String, $0["id"] as? String]
                }
            }
            let found = try await [search(address), search(code.hex), search("Treasury")]
            #expect(found[0] == [["contract", address], ["account", address]])
            #expect(found[1] == [["code", code.hex]])
            #expect(found[2].first == ["account", treasury])
        }
    }

    @Test func `a built call tells arguments and payments in words`() async throws {
        let address = pool.text(prefix: "alth")
        let arguments = (AssetID(1).encoded() + Amount(250).encoded()).hex
        let call = """
            {"type":"callContract","contract":"\(address)","code":null,"method":"quote",
             "arguments":"\(arguments)","payments":[{"asset":1,"amount":"150"}],"depositMax":"0"}
            """
        let migration = """
            {"type":"migrateContract","contract":"\(address)","code":"\(Digest.zero)",
             "arguments":"","depositMax":"0"}
            """
        try await withServer(chain) { client in
            func text(_ actions: String) async throws -> [String] {
                let intent = #"{"sender":"\#(FakeChain.alice.text)","actions":[\#(actions)]}"#
                let answer = try await client.post(
                    "/v1/txs/build", Array(intent.utf8), type: "application/json")
                return answer["text"] as? [String] ?? []
            }
            let rest = " on \(address), pay 1.5 GOLD-1, deposit at most 0 ALT."
            #expect(try await text(call).first == "Call quote(asset: gold-1, amount: 250)" + rest)
            let behind = try await text(migration + "," + call)
            #expect(behind.contains("Call quote(bytes \(arguments))" + rest))
        }
    }
}
