import Foundation
import NIOCore
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct PageRoutesTests {
    private static let folder = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().appendingPathComponent("../../Sources/Client/WebApp/www")
        .standardizedFileURL

    /// By their paths below the folder, without the JavaScript client's development files.
    private static func files() throws -> [String: String] {
        let unserved = ["README.md", "package.json", "types.d.ts"].map { "js/client/" + $0 }
        let paths = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
        return try Dictionary(
            uniqueKeysWithValues: paths.filter { $0.contains(".") && !unserved.contains($0) }.map {
                ($0, try String(contentsOf: folder.appendingPathComponent($0), encoding: .utf8))
            })
    }

    @Test func `the program has every file of the page, and no other`() throws {
        let files = try PageRoutesTests.files()
        #expect(Set(PageRoutes.files.keys) == Set(files.keys.map { "/" + $0 } + ["/"]))
        for (path, text) in files {
            let kept = try #require(PageRoutes.files["/" + path])
            let served = path.hasSuffix(".js") ? ScriptComments.removed(from: text) : text
            #expect(String(buffer: kept.bytes) == served, "\(path)")
        }
    }

    @Test(arguments: [
        ("// a\n  // b\nf(); // c\n", "\n\nf(); // c\n"),
        ("/** a */\n/**\n * b\n */\nf();", "\n\n\n\nf();"),
        ("  /** @type {A} */ (a) */\n  * b", "  /** @type {A} */ (a) */\n  * b"),
        ("/** a\n */ f();\n// b", "/** a\n */ f();\n"),
        ("/** a\n// b */\nf();", "\n\nf();"),
    ])
    func `only lines without code are emptied`(source: String, served: String) {
        #expect(ScriptComments.removed(from: source) == served)
    }

    @Test func `the page names no other host`() throws {
        let files = try PageRoutesTests.files()
        for (path, text) in files {
            // Names of formats, and where a rule comes from.
            let lines = text.split(separator: "\n").filter {
                !$0.contains("http://www.w3.org/") && !$0.contains("Source: ")
            }
            #expect(!lines.contains { $0.contains("://") }, "\(path)")
        }
    }

    @Test func `the page comes with a policy that lets nothing else in`() async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await client.get("/")
            #expect(answer.status == 200)
            #expect(answer.headers["content-type"] == "text/html; charset=utf-8")
            #expect(answer.headers["x-content-type-options"] == "nosniff")
            #expect(answer.headers["referrer-policy"] == "no-referrer")
            let policy = try #require(answer.headers["content-security-policy"])
            #expect(policy.hasPrefix("default-src 'none'; "))
            #expect(policy.contains("frame-ancestors 'none'"))
            #expect(!policy.contains("unsafe"))
        }
    }

    @Test(arguments: [
        ("gzip, deflate, br", true), ("br;q=1.0, GZIP ; q=0.5", true), ("*", true), ("br", false),
        ("gzip;q=0", false), ("*, gzip;q=0.000", false), ("identity", false), (";,", false),
    ])
    func `gzip is used only if the client accepts it`(field: String, isUsed: Bool) async throws {
        try await withServer(FakeChain()) { client in
            let answer = try await client.get("/style.css", headers: ["Accept-Encoding": field])
            #expect(answer.headers["content-encoding"] == (isUsed ? "gzip" : nil))
            #expect(answer.body.starts(with: [0x1F, 0x8B]) == isUsed)
            #expect(answer.headers["vary"] == "Accept-Encoding")
        }
    }

    @Test func `a compressed file is smaller and has its own entity tag`() async throws {
        try await withServer(FakeChain()) { client in
            let plain = try await client.get("/style.css")
            let packed = try await client.get("/style.css", headers: ["Accept-Encoding": "gzip"])
            #expect(packed.body.count < plain.body.count / 2)
            let tag = try #require(packed.headers["etag"])
            #expect(tag != plain.headers["etag"])
            let again = try await client.get(
                "/style.css", headers: ["Accept-Encoding": "gzip", "If-None-Match": tag])
            #expect(again.status == 304)
        }
    }

    @Test func `a browser that has a file is not sent it again`() async throws {
        try await withServer(FakeChain()) { client in
            let first = try await client.get("/style.css")
            let tag = try #require(first.headers["etag"])
            let second = try await client.get("/style.css", headers: ["If-None-Match": tag])
            #expect(second.status == 304)
            #expect(first.headers["cache-control"] == "no-cache")
        }
    }
}
