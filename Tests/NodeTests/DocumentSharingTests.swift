import API
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking
import Node
import TestScale
import Testing

@Suite(.live) struct DocumentSharingTests {
    private let bytes = (0..<2 * Document.chunkBytes + 5).map { UInt8($0 % 251) }

    /// Node 0 is given the document, 1 keeps it, 2 has no room, and 3 refuses it.
    @Test(.timeLimit(.minutes(10)))
    func `a document that one node is given arrives at those that want it`() async throws {
        var network = try TestNetwork(validators: 4)
        defer { network.remove() }
        let whole = try #require(WholeDocument(name: "plan.pdf", bytes: bytes))
        #expect(network.members[2].configuration.set("documents.room", to: "0") == nil)
        try whole.document.root.hex.write(
            toFile: network.members[3].home.refusedDocuments, atomically: true, encoding: .utf8)
        try await withThrowingTaskGroup(of: Void.self) { [network] group in
            var clients: [TestClient] = []
            for index in 0..<4 {
                let (node, port) = try network.node(index)
                group.addTask { try await node.run() }
                clients.append(try await TestClient(port: port.value()))
            }
            _ = try await clients[0].waitForHeight(2)
            try await share(whole, network, clients)
            // Whatever they have of it, all execute the same blocks.
            let height = try await clients[0].status().height
            var roots: Set<String> = []
            for client in clients {
                _ = try await client.waitForHeight(height)
                let path = "/v1/blocks/\(height)"
                roots.insert(try await client.get(path, as: NodeTests.BlockView.self).stateRoot)
            }
            #expect(roots.count == 1)
            group.cancelAll()
        }
    }

    private func share(
        _ whole: WholeDocument, _ network: TestNetwork, _ clients: [TestClient]
    ) async throws {
        let path = "/v1/documents/\(whole.document.root)/\(whole.document.length)"
        let first = whole.chunks[0].encoded()
        #expect(try await ask(clients[0], path + "/0", putting: first).code == 404)
        let signed = proposal(of: whole.document, network).encoded()
        let answer = try await clients[0].post("/v1/txs?wait=final&timeout=60000", signed)
        let final = try JSONDecoder().decode(
            NodeTests.Transaction.self, from: Data(answer.text.utf8))
        try #require(final.status == "ok", "\(answer.text)")
        #expect(try await ask(clients[0], path + "/1", putting: first).code == 422)
        #expect(try await ask(clients[0], path + "/0", putting: [0xFF]).code == 400)
        for (index, chunk) in whole.chunks.enumerated() {
            let answer = try await ask(clients[0], path + "/\(index)", putting: chunk.encoded())
            #expect(answer.code == 200)
        }
        for client in clients { _ = try await client.waitForHeight(try #require(final.height)) }
        while try await held(clients[0]).peersComplete == 0 {
            try await Task.sleep(for: .milliseconds(50))
        }
        #expect(try await held(clients[1]).isComplete)
        #expect(try await held(clients[2]).presence == "notKept")
        #expect(try await held(clients[3]).presence == "refused")
        for client in clients[1...2] {
            let download = try await ask(client, path)
            #expect(download.code == 200)
            #expect(download.body.elementsEqual(bytes))
            #expect(download.safeguards == ["attachment", "nosniff", "sandbox"])
        }
        #expect(try await ask(clients[3], path).code == 410)
        #expect(try await ask(clients[3], path + "/0", putting: first).code == 410)
    }

    private func held(_ client: TestClient) async throws -> HeldDocumentJSON {
        let path = "/v1/gov/proposals/1/documents"
        return try #require(try await client.get(path, as: Page<HeldDocumentJSON>.self).items.first)
    }

    private func ask(
        _ client: TestClient, _ path: String, putting body: [UInt8]? = nil
    ) async throws -> (code: Int, body: Data, safeguards: [String?]) {
        var request = URLRequest(
            url: try #require(URL(string: "http://127.0.0.1:\(client.port)\(path)")))
        if let body { (request.httpMethod, request.httpBody) = ("PUT", Data(body)) }
        let (data, answer) = try await URLSession.shared.data(for: request)
        let response = try #require(answer as? HTTPURLResponse)
        let names = ["Content-Disposition", "X-Content-Type-Options", "Content-Security-Policy"]
        return (response.statusCode, data, names.map(response.value(forHTTPHeaderField:)))
    }

    private func proposal(of document: Document, _ network: TestNetwork) -> SignedTransaction {
        let key = TestNetwork.userKey(0)
        let draft = ProposalDraft(
            title: "A plan", body: "", decisions: [], deposit: Amount(20_000_000))
        let transaction = Transaction(
            chainID: network.genesis.chainID, sender: Address(key.publicKey), sequence: 0, lane: 0,
            validUntil: Height(1_000_000), maxFee: Amount(1_000_000), gasLimit: 1_000_000,
            actions: [.proposeWithDocuments(draft, [document])])
        let message = transaction.signBytes(genesisHash: network.genesis.hash)
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: key.sign(message))])
    }
}
