import Chain
import Codec
import NIOCore
import NIOPosix
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite
struct ConnectionTableTests {
    private let alice = ip("10.0.0.1")
    private let bob = ip("10.0.0.2")

    @Test func `one more takes the place of the one that is idle longest`() {
        var table = ConnectionTable(countMax: 3, clientMax: 3)
        for id in 1...3 { #expect(table.admit(UInt64(id), of: alice) == .admitted(closing: nil)) }
        table.beginRequest(1)
        table.endRequest(1)
        #expect(table.admit(4, of: bob) == .admitted(closing: 2))
        #expect(table.admit(5, of: nil) == .admitted(closing: 3))
        #expect(table.admit(6, of: bob) == .admitted(closing: 1))
        #expect(table.count == 3)
    }

    @Test func `nobody is closed while being answered`() {
        var table = ConnectionTable(countMax: 2, clientMax: 2)
        _ = table.admit(1, of: alice)
        _ = table.admit(2, of: alice)
        table.beginRequest(1)
        table.beginRequest(2)
        table.beginRequest(2)
        table.endRequest(2)
        #expect(table.admit(3, of: bob) == .refused)
        table.endRequest(2)
        #expect(table.admit(3, of: bob) == .admitted(closing: 2))
    }

    @Test func `a client that has its share takes nobody else's place`() {
        var table = ConnectionTable(countMax: 4, clientMax: 2)
        _ = table.admit(1, of: bob)
        _ = table.admit(2, of: alice)
        _ = table.admit(3, of: alice)
        #expect(table.admit(4, of: alice) == .admitted(closing: 2))
        table.beginRequest(3)
        table.beginRequest(4)
        #expect(table.admit(5, of: alice) == .refused)
        // Behind a proxy there are many.
        for id in 6...9 { #expect(table.admit(UInt64(id), of: nil) != .refused) }
    }

    @Test func `an end frees the place once`() {
        var table = ConnectionTable(countMax: 9, clientMax: 1)
        _ = table.admit(1, of: alice)
        table.close(1)
        table.close(1)
        #expect(table.admit(2, of: alice) == .admitted(closing: nil))
        #expect(table.count == 1)
    }
}

@Suite(.live, .timeLimit(.minutes(10)))
struct ConnectionTests {
    /// Opens a connection, sends something, and reads nothing.
    private func connect(_ client: Client, sending text: String = "") async throws -> any Channel {
        let channel = try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .channelOption(.autoRead, value: false)
            .connect(host: "127.0.0.1", port: client.port).get()
        if !text.isEmpty { channel.writeAndFlush(ByteBuffer(string: text), promise: nil) }
        return channel
    }

    private func connectionCount(_ client: Client) async throws -> Int {
        let text = try await client.get("/metrics").text
        let line = text.split(separator: "\n").first { $0.hasPrefix("althing_api_connections ") }
        return line.flatMap { Int($0.split(separator: " ")[1]) } ?? -1
    }

    @Test func `idle connections keep nobody out`() async throws {
        var configuration = Server.Configuration(port: 0)
        configuration.connectionsMax = 4
        try await withServer(FakeChain(), configuration: configuration) { client in
            var idle: [any Channel] = []
            for _ in 0..<20 { idle.append(try await connect(client)) }
            // Those that the server comes to late would push out a client that has not asked yet.
            // It has come to all once it has closed all but four, which only a reader sees.
            for channel in idle { channel.read() }
            while idle.filter({ $0.isActive }).count > 4 {
                try await Task.sleep(for: .milliseconds(10))
            }
            for _ in 0..<5 {
                let answer = try await client.get("/livez")
                #expect(answer.status == 200)
            }
            for channel in idle { channel.close(promise: nil) }
        }
    }

    @Test func `a client that never reads loses its connection`() async throws {
        var configuration = Server.Configuration(port: 0)
        configuration.unreadTime = .milliseconds(100)
        configuration.idleSeconds = 3_600
        let chain = FakeChain()
        chain.makeBlock(of: (0..<60).map { chain.transfer(sequence: $0) })
        try await withServer(chain, configuration: configuration) { client in
            let question = "GET /v1/events?limit=100 HTTP/1.1\r\nHost: localhost\r\n\r\n"
            // A client that does not read does not see the end either, so the server counts.
            func waitForCount(_ count: Int) async throws {
                while try await connectionCount(client) != count {
                    try await Task.sleep(for: .milliseconds(50))
                }
            }
            let channel = try await connect(client)
            defer { channel.close(promise: nil) }
            // Only a connection that has asked nothing yet stays until it is counted.
            try await waitForCount(2)
            // Far more answers than the buffers of both systems hold.
            let questions = ByteBuffer(string: String(repeating: question, count: 2_000))
            channel.writeAndFlush(questions, promise: nil)
            try await waitForCount(1)
        }
    }

    @Test(arguments: ["", "Connection: keep-alive\r\n", "Host: localhost\r\n"])
    func `a client of an old kind gets its answer and the end`(header: String) async throws {
        try await withServer(FakeChain()) { client in
            let text = "GET /readyz HTTP/1.0\r\n\(header)\r\n"
            let bytes = try await client.exchange(Array(text.utf8))
            #expect(Answer(bytes)?.status == 200)
            #expect(String(decoding: bytes, as: UTF8.self).hasPrefix("HTTP/1.0 200 OK\r\n"))
        }
    }

    @Test func `a stream has no chunks for who does not know them`() async throws {
        let chain = FakeChain()
        chain.makeBlock()
        var configuration = Server.Configuration(port: 0)
        configuration.stopTime = .milliseconds(10)
        try await withServer(chain, configuration: configuration) { client in
            let text = "GET /v1/stream?since=1 HTTP/1.0\r\n\r\n"
            async let bytes = client.exchange(Array(text.utf8))
            while try await connectionCount(client) < 2 {}
            chain.feed.finish()
            let answer = try #require(Answer(try await bytes))
            #expect(answer.headers["transfer-encoding"] == nil)
            #expect(answer.text.hasPrefix("id: 0."))
        }
    }

    @Test func `a newer client must name a host`() async throws {
        try await withServer(FakeChain()) { client in
            let text = "GET /livez HTTP/1.1\r\nConnection: close\r\n\r\n"
            let bytes = try await client.exchange(Array(text.utf8))
            #expect(Answer(bytes)?.status == 421)
        }
    }

    @Test(arguments: ["close", "Close", "TE, close"])
    func `a connection ends when its client wants that, however it writes it`(
        value: String
    ) async throws {
        try await withServer(FakeChain()) { client in
            let text = "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: \(value)\r\n\r\n"
            let bytes = try await client.exchange(Array(text.utf8))
            #expect(Answer(bytes)?.status == 200)
        }
    }

    @Test func `who offers another protocol is told that the connection ends`() async throws {
        try await withServer(FakeChain()) { client in
            let request = "GET /livez HTTP/1.1\r\nHost: localhost\r\n"
            let text = request + "\r\n" + request + "Connection: Upgrade\r\nUpgrade: h2c\r\n\r\n"
            let bytes = try await client.exchange(Array(text.utf8))
            let answers = String(decoding: bytes, as: UTF8.self).lowercased()
                .split(separator: "http/1.1 200 ok")
            #expect(answers.map { $0.contains("connection: close") } == [false, true])
        }
    }

    @Test func `a client of an old kind is never told to go on`() async throws {
        let chain = FakeChain()
        let body = chain.transfer().encoded()
        let head = """
            POST /v1/txs HTTP/1.0\r\nExpect: 100-continue\r\nContent-Length: \(body.count)\r\n\r\n
            """
        try await withServer(chain) { client in
            let bytes = try await client.exchange(Array(head.utf8) + body)
            #expect(Answer(bytes)?.status == 202)
        }
    }

    @Test func `who asks before it sends a body is told to go on`() async throws {
        let chain = FakeChain()
        let body = chain.transfer().encoded()
        func text(_ count: Int) -> [UInt8] {
            let head = """
                POST /v1/txs HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
                Expect: 100-continue\r\nContent-Length: \(count)\r\n\r\n
                """
            return Array(head.utf8)
        }
        try await withServer(chain) { client in
            let bytes = try await client.exchange(text(body.count) + body)
            let answer = String(decoding: bytes, as: UTF8.self)
            #expect(answer.hasPrefix("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 202 Accepted\r\n"))
            // One that is too long is refused before it is sent.
            let refused = try await client.exchange(text(10_000_000))
            #expect(Answer(refused)?.status == 413)
        }
    }
}
