import Foundation
import NIOCore
import Testing

@testable import API
@testable import APIServer

@Suite(.timeLimit(.minutes(10)))
struct PageRoutesTests {
    private static let folder = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().appendingPathComponent("../../Sources/PageFiles/www")
        .standardizedFileURL

    /// By their paths below the folder.
    private static func files() throws -> [String: String] {
        let paths = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
        return try Dictionary(
            uniqueKeysWithValues: paths.filter { $0.contains(".") }.map {
                ($0, try String(contentsOf: folder.appendingPathComponent($0), encoding: .utf8))
            })
    }

    @Test func `the program has every file of the page, and no other`() throws {
        let files = try PageRoutesTests.files()
        #expect(Set(PageRoutes.files.keys) == Set(files.keys.map { "/" + $0 } + ["/"]))
        for (path, text) in files {
            let kept = try #require(PageRoutes.files["/" + path])
            #expect(String(buffer: kept.bytes) == text, "\(path)")
        }
    }

    @Test func `the page has at most 306 KB and names no other host`() throws {
        let files = try PageRoutesTests.files()
        #expect(files.values.map(\.utf8.count).reduce(0, +) <= 306_000)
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
