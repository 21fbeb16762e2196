import Foundation
import Synchronization

/// A server on the loopback that answers as a test wants a node to answer, one request for each
/// connection.
final class StubNode: Sendable {
    struct Request: Sendable {
        /// `POST /v1/txs`.
        let line: String
        let query: String
        /// How many requests with this line came before.
        let count: Int
    }

    enum Reply: Sendable {
        case answer(Int, String)
        case bytes([UInt8])
        /// The connection ends without an answer.
        case silence
    }

    private let listener: Int32
    private let lines = Mutex<[String]>([])
    private let reply: @Sendable (Request) -> Reply
    let address: String

    /// - Parameter reply: called by one thread.
    init(_ reply: @escaping @Sendable (Request) -> Reply) throws {
        self.reply = reply
        let (socket, port) = try PortRange.singleListener()
        listener = socket
        address = "http://127.0.0.1:\(port)"
        // The thread may come back to `accept` after `deinit`, when the number of `listener` is
        // another stub's already. So it has a number of its own for the same socket.
        let own = dup(listener)
        let thread = Thread { [weak self] in
            defer { close(own) }
            while true {
                let connection = accept(own, nil, nil)
                if connection < 0, errno == EINTR { continue }
                guard connection >= 0 else { return }
                self?.serve(connection)
                close(connection)
            }
        }
        thread.start()
    }

    deinit {
        // Wakes the thread, which then ends.
        shutdown(listener, Int32(SHUT_RDWR))
        close(listener)
    }

    /// What was asked so far, in order.
    var requests: [String] { lines.withLock { $0 } }

    private func serve(_ connection: Int32) {
        guard let target = StubNode.read(connection) else { return }
        let parts = target.split(separator: "?", maxSplits: 1).map(String.init)
        let line = parts[0]
        let count = lines.withLock { lines in
            defer { lines.append(line) }
            return lines.count { $0 == line }
        }
        let request = Request(line: line, query: parts.count > 1 ? parts[1] : "", count: count)
        let (status, body): (Int, [UInt8])
        switch reply(request) {
        case .answer(let number, let text): (status, body) = (number, Array(text.utf8))
        case .bytes(let bytes): (status, body) = (200, bytes)
        case .silence: return
        }
        let head =
            "HTTP/1.1 \(status) Status\r\nContent-Type: application/json\r\nRetry-After: 1\r\n"
            + "Content-Length: \(body.count)\r\nConnection: close\r\n\r\n"
        _ = (Array(head.utf8) + body).withUnsafeBytes { bytes in
            send(connection, bytes.baseAddress, bytes.count, Int32(MSG_NOSIGNAL))
        }
    }

    /// Reads a whole request.
    ///
    /// - Returns: its method and target.
    private static func read(_ connection: Int32) -> String? {
        var data = Data()
        var part = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let text = String(decoding: data, as: UTF8.self)
            if let end = data.range(of: Data("\r\n\r\n".utf8)) {
                let length = text.firstMatch(of: /(?i)content-length: ([0-9]+)/)
                    .flatMap { Int($0.1) }
                if data.count >= end.upperBound + (length ?? 0) {
                    return text.split(separator: " ").prefix(2).joined(separator: " ")
                }
            }
            let count = recv(connection, &part, part.count, 0)
            guard count > 0 else { return nil }
            data.append(contentsOf: part[..<count])
        }
    }
}
