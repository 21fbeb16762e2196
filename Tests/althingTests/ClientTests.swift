import Foundation
import FoundationNetworking
import Terminal
import Testing

@testable import AlthingClient
@testable import althing

@Suite struct ClientTests {
    @Test(
        arguments: [
            (400, .failed), (404, .notFound), (410, .notFound), (422, .failed), (429, .failed),
            (500, .failed), (502, .notReached), (503, .notReached), (504, .timedOut),
        ] as [(Int, CommandError.Exit)])
    func `the status of a problem is an exit code`(_ status: Int, _ exit: CommandError.Exit) {
        #expect(Client.error(status: status, body: Data()).exit == exit)
    }

    @Test func `a problem's code, detail and hint are the error's`() {
        let body = #"{"code":"tx.sequence","detail":"It is 4.","hint":"Take 5.","title":"No"}"#
        let error = Client.error(status: 422, body: Data(body.utf8))
        #expect(error == CommandError("tx.sequence", "It is 4.", hint: "Take 5."))
    }

    @Test func `who asks too often waits and asks again, four times`() {
        #expect(NodeConnection.pause(status: 429, retryAfter: "2", attempt: 1) == 2)
        #expect(NodeConnection.pause(status: 429, retryAfter: nil, attempt: 4) == 1)
        #expect(NodeConnection.pause(status: 429, retryAfter: "-7", attempt: 1) == 1)
        #expect(NodeConnection.pause(status: 429, retryAfter: "86400", attempt: 1) == 5)
        #expect(NodeConnection.pause(status: 429, retryAfter: "1", attempt: 5) == nil)
        for status in [200, 404, 500, 503] {
            #expect(NodeConnection.pause(status: status, retryAfter: "1", attempt: 1) == nil)
        }
    }

    @Test(arguments: ["", "ftp://host", "http://", ":7070"])
    func `what is no address is refused`(_ text: String) {
        #expect(throws: CommandError.self) { try Client(base: text) }
    }

    @Test(arguments: ["127.0.0.1:7070", "http://127.0.0.1:7070", "http://127.0.0.1:7070/"])
    func `an address is written in several ways`(_ text: String) throws {
        #expect(try Client(base: text).base == "http://127.0.0.1:7070")
    }

    private static func plain(_ address: String) throws -> PlainRequest {
        var request = URLRequest(url: try #require(URL(string: address)))
        request.httpMethod = "POST"
        request.httpBody = Data("ab".utf8)
        return try #require(PlainRequest(request))
    }

    @Test func `a request to an IPv6 address has its host in brackets`() throws {
        let plain = try Self.plain("http://[2001:db8::1]:7070/v1/txs?wait=final")
        let text = String(decoding: plain.bytes, as: UTF8.self)
        #expect(text.hasPrefix("POST /v1/txs?wait=final HTTP/1.1\r\nHost: [2001:db8::1]:7070\r\n"))
        #expect(text.hasSuffix("\r\n\r\nab"))
        let other = URLRequest(url: try #require(URL(string: "http://127.0.0.1:7070/")))
        #expect(PlainRequest(other) == nil)
    }

    @Test(
        arguments: [
            ("HTTP/1.1 429 Too Many\r\nRetry-After: 2\r\nContent-Length: 2\r\n\r\n{}", "{}"),
            (
                "HTTP/1.1 429 No\r\nretry-after:2\r\nTransfer-Encoding: chunked\r\n\r\n"
                    + "1\r\n{\r\n1;a=b\r\n}\r\n0\r\n\r\n", "{}"
            ),
            ("HTTP/1.1 429 No\r\nContent-Length: 3\r\n\r\n{}", nil),
            ("HTTP/1.1 429 No\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{", nil),
            ("HTTP/1.1 429 No", nil), ("SSH-2.0\r\n\r\n", nil),
        ] as [(String, String?)])
    func `an answer from an IPv6 address is whole or an error`(text: String, body: String?) throws {
        let plain = try Self.plain("http://[::1]/")
        guard let body else {
            #expect(throws: URLError.self) { try plain.read(Data(text.utf8)) }
            return
        }
        let (data, response) = try plain.read(Data(text.utf8))
        #expect(String(decoding: data, as: UTF8.self) == body)
        #expect(response?.statusCode == 429)
        #expect(response?.value(forHTTPHeaderField: "Retry-After") == "2")
    }

    @Test func `text from a chain cannot steer a terminal`() {
        #expect(printable("a\u{1B}[2Jb\u{202E}c\n") == "a\u{FFFD}[2Jb\u{FFFD}c\u{FFFD}")
        #expect(printable("Þing é 会") == "Þing é 会")
    }
}
