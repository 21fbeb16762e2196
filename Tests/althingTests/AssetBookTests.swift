import API
import Chain
import Terminal
import TestScale
import Testing

@testable import ClientCommands
@testable import CommandSupport

/// The node's list of assets ends before the token late-1200.
@Suite(.live) struct AssetBookTests {
    private let node: StubNode
    private let client: Client
    private let chain: ChainInfo

    init() throws {
        let late = try Sample.text(
            AssetViewJSON.self, #"{"asset": 1200, "symbol": "late-1200", "decimals": 2}"#)
        let gold = try Sample.text(AssetViewJSON.self, #"{"asset": 1, "symbol": "gold"}"#)
        node = try StubNode { request in
            switch request.line {
            case "GET /v1/assets/1200", "GET /v1/assets/late-1200": .answer(200, late)
            case "GET /v1/assets": .answer(200, #"{"items": [\#(gold)], "next": null}"#)
            default: .answer(404, #"{"code": "asset.not_found"}"#)
            }
        }
        client = try Client(base: node.address)
        chain = try TestChain.info()
    }

    @Test func `typed amounts ask for their own assets alone, each once`() async throws {
        let book = try await AssetBook(
            client, chain, reading: ["5alt", "1.5late-1200", "2 LATE-1200"])
        #expect(
            try book.parse("1.5late-1200", "")
                == AssetBalance(asset: AssetID(1_200), amount: Amount(150)))
        #expect(node.requests == ["GET /v1/assets/late-1200"])
    }

    @Test func `a mistyped symbol still gets a suggestion`() async throws {
        let book = try await AssetBook(client, chain, reading: ["5golf"])
        let error = #expect(throws: CommandError.self) { try book.parse("5golf", "") }
        #expect(error?.hint == "did you mean `gold`?")
    }

    @Test func `a symbol with the prefix of a fraction is not taken for a slip`() async throws {
        let book = try await AssetBook(client, chain, reading: ["1000ugold"])
        let error = #expect(throws: CommandError.self) { try book.parse("1000ugold", "") }
        #expect(error?.hint?.hasPrefix("amounts are in gold,") == true)
    }

    @Test func `a proposal is shown with the assets that it names`() async throws {
        let proposal: ProposalJSON = try Sample.value(
            #"{"conditions": [{"type": "treasuryAtLeast", "asset": 1200, "amount": "150"}]}"#)
        let view = ProposalView(chain: chain, names: NameBook([:]), book: AssetBook(chain))
        let lines = try await view.knowing(proposal, client).actionLines(proposal)
        #expect(lines.rendered == ["only if  the treasury has at least 1.5 LATE-1200"])
        #expect(node.requests == ["GET /v1/assets/1200"])
    }

    @Test func `the questions have a bound, and what is unknown keeps its number`() async throws {
        let book = try await AssetBook(chain).adding((0...200).map { AssetID($0) }, client)
        #expect(node.requests.count == AssetBook.questionsMax)
        #expect(book.text(Amount(5), of: AssetID(7)) == "5 base units of asset 7")
    }
}
