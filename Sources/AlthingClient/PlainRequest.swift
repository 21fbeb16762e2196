import Foundation
import FoundationNetworking
import Glibc

/// One HTTP request to an IPv6 address, over a socket of its own. On Linux, the `URLSession` of
/// Swift 6.3 refuses every URL that names such an address: it compares the host with libcurl's,
/// which has the brackets.
public struct PlainRequest: Sendable {
    private let request: URLRequest
    private let url: URL
    /// Without brackets.
    private let host: String

    /// How long the node may be silent; a session waits as long.
    private static let timeoutSeconds = 30
    private static let answerBytesMax = 64 << 20

    /// nil for a request that a session can send.
    public init?(_ request: URLRequest) {
        guard let url = request.url, url.scheme == "http", let host = url.host, host.contains(":")
        else { return nil }
        self.request = request
        self.url = url
        self.host = host.trimmingCharacters(in: CharacterSet(charactersIn: "[]"))
    }

    /// - Throws: `URLError` if no whole answer comes.
    public func answer() async throws -> (Data, HTTPURLResponse?) {
        try await withCheckedThrowingContinuation { continuation in
            // The calls block their thread.
            DispatchQueue.global().async {
                continuation.resume(with: Result { try exchange() })
            }
        }
    }

    private func exchange() throws -> (Data, HTTPURLResponse?) {
        let socket = try connected()
        defer { close(socket) }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                send(socket, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            guard count > 0 else { throw URLError(.networkConnectionLost) }
            rest = rest.dropFirst(count)
        }
        var answer = Data()
        var part = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = recv(socket, &part, part.count, 0)
            guard count >= 0, answer.count + count <= PlainRequest.answerBytesMax else {
                throw URLError(.networkConnectionLost)
            }
            // The request asks for the end of the connection behind the answer.
            guard count > 0 else { return try read(answer) }
            answer.append(contentsOf: part[..<count])
        }
    }

    private func connected() throws -> Int32 {
        var hints = addrinfo()
        hints.ai_family = AF_INET6
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        hints.ai_flags = AI_NUMERICHOST
        var found: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, String(url.port ?? 80), &hints, &found) == 0, let address = found
        else { throw URLError(.cannotFindHost) }
        defer { freeaddrinfo(found) }
        let socket = Glibc.socket(AF_INET6, hints.ai_socktype, 0)
        guard socket >= 0 else { throw URLError(.cannotConnectToHost) }
        var time = timeval(tv_sec: PlainRequest.timeoutSeconds, tv_usec: 0)
        let size = socklen_t(MemoryLayout<timeval>.size)
        setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &time, size)
        setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &time, size)
        guard connect(socket, address.pointee.ai_addr, address.pointee.ai_addrlen) == 0 else {
            close(socket)
            throw URLError(.cannotConnectToHost)
        }
        return socket
    }

    /// The request as it goes over the wire (RFC 9112).
    var bytes: [UInt8] {
        let target = request.target
        let body = request.httpBody.map(Array.init) ?? []
        var lines = [
            "\(request.httpMethod ?? "GET") \(target.hasPrefix("/") ? "" : "/")\(target) HTTP/1.1",
            "Host: [\(host)]" + (url.port.map { ":\($0)" } ?? ""), "Connection: close",
            "Content-Length: \(body.count)",
        ]
        for (name, value) in request.allHTTPHeaderFields ?? [:] {
            lines.append("\(name): \(value)")
        }
        return Array((lines.joined(separator: "\r\n") + "\r\n\r\n").utf8) + body
    }

    /// Status, headers and body of a whole answer.
    func read(_ answer: Data) throws -> (Data, HTTPURLResponse?) {
        guard let end = answer.range(of: Data("\r\n\r\n".utf8)) else {
            throw URLError(.badServerResponse)
        }
        let head = String(decoding: answer[..<end.lowerBound], as: UTF8.self)
        let lines = head.components(separatedBy: "\r\n")
        let words = lines[0].split(separator: " ")
        guard words.count >= 2, words[0].hasPrefix("HTTP/1."), let status = Int(words[1]) else {
            throw URLError(.badServerResponse)
        }
        var fields: [String: String] = [:]
        for line in lines.dropFirst() {
            guard let colon = line.firstIndex(of: ":") else { continue }
            fields[line[..<colon].lowercased()] = line[line.index(after: colon)...]
                .trimmingCharacters(in: .whitespaces)
        }
        var body = answer[end.upperBound...]
        if fields["transfer-encoding"]?.lowercased() == "chunked" {
            body = try PlainRequest.joined(body)
        } else if let length = fields["content-length"], body.count != Int(length) {
            throw URLError(.networkConnectionLost)
        }
        let response = HTTPURLResponse(
            url: url, statusCode: status, httpVersion: nil, headerFields: fields)
        return (Data(body), response)
    }

    /// A body that came in pieces, each behind its length (RFC 9112, 7.1).
    private static func joined(_ body: Data) throws -> Data {
        var rest = body
        var whole = Data()
        while let end = rest.range(of: Data("\r\n".utf8)) {
            let line = String(decoding: rest[..<end.lowerBound], as: UTF8.self)
            rest = rest[end.upperBound...]
            guard let length = Int(line.prefix { $0 != ";" }, radix: 16), length >= 0 else { break }
            if length == 0 { return whole }
            guard rest.count - 2 >= length else { break }
            whole += rest.prefix(length)
            rest = rest.dropFirst(length + 2)
        }
        throw URLError(.networkConnectionLost)
    }
}
