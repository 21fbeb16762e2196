import TestScale
import Testing

@testable import APIServer

@Suite(.live) struct ForeignOriginTests {
    /// Origin, Host, Sec-Fetch-Site, and whether the request reaches its route.
    private static let requests: [(String, String, String?, Bool)] = [
        ("http://localhost:7070", "localhost:7070", nil, true),
        ("https://localhost:8443", "localhost", nil, true),
        ("https://proxy.example", "127.0.0.1:7070", "same-origin", true),
        ("https://app.example", "localhost:7070", "cross-site", true),
        ("https://evil.example", "localhost:7070", "cross-site", false),
        ("https://evil.example", "localhost:7070", nil, false),
        ("http://localhost.evil.example", "localhost", nil, false),
        ("http://localhost:8000", "localhost:7070", nil, false),
        ("https://localhost:8000", "localhost", "same-site", false),
        ("null", "localhost:7070", nil, false),
    ]

    @Test(arguments: requests)
    func `a browser may POST only from the node's origin or an allowed one`(
        origin: String, host: String, site: String?, isAllowed: Bool
    ) async throws {
        var configuration = Server.Configuration(port: 0)
        configuration.origins = try #require(CrossOrigins(["https://app.example"]))
        var headers = ["Origin": origin, "Host": host, "Content-Type": "text/plain"]
        headers["Sec-Fetch-Site"] = site
        try await withServer(FakeChain(), configuration: configuration) { client in
            let answer = try await client.send(
                "POST", "/v1/txs/simulate", headers: headers, body: [])
            #expect(answer.status == (isAllowed ? 400 : 403))
            #expect(try await client.get("/v1/status", headers: headers).status == 200)
        }
    }
}
