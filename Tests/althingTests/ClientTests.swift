import Foundation
import FoundationNetworking
import Terminal
import Testing

@testable import AlthingClient
@testable import CommandSupport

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
        #expect(
            error
                == CommandError(
                    "tx.sequence", "the node reports: It is 4.", hint: "the node suggests: Take 5.")
        )
    }

    @Test func `an unknown route points to the node's URL and release`() {
        let body = #"{"code":"request.unknown_route","detail":"No route.","hint":"See /v1."}"#
        let error = Client.error(status: 404, body: Data(body.utf8))
        #expect(error.code == "request.unknown_route")
        #expect(error.hint?.contains("release") == true)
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

    @Test(
        arguments: [
            ("http://u:p%40@a.test", "https://a.test/v1/x", "https://u:p%40@a.test/v1/x"),
            ("https://u:p@a.test", "/api/v1/x", "https://u:p@a.test/api/v1/x"),
            ("https://u:p@a.test", "https://b.test/v1/x", "https://b.test/v1/x"),
            ("https://u:p@a.test", "https://a.test:81/v1/x", "https://a.test:81/v1/x"),
            ("https://a.test", "http://a.test/v1/x", nil),
            ("http://a.test", "http://b.test/reboot", nil),
            ("http://a.test", "http://localhost/v1/x", nil),
            ("http://a.test", "file://a.test/v1/x", nil),
        ] as [(String, String, String?)])
    func `a redirect may only move the API`(base: String, location: String, expected: String?)
        throws
    {
        let source = try #require(URL(string: base + "/v1/x"))
        let target = try? Redirect.target(location, from: source, path: "/v1/x")
        #expect(target?.absoluteString == expected)
    }

    @Test func `text from a chain cannot steer a terminal`() {
        #expect(printable("a\u{1B}[2Jb\u{202E}c\n") == "a\u{FFFD}[2Jb\u{FFFD}c\u{FFFD}")
        #expect(printable("Þing é 会") == "Þing é 会")
    }
}
