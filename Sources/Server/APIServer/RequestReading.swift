import API
import Chain
import Codec
import Cryptography
import Foundation
import HTTPTypes
import HummingbirdCore
import Metering
import NIOCore
import StateQueries

extension Problem {
    static func bodyTooLarge(limit: Int) -> Problem {
        Problem(
            .tooLarge, "The body is larger than \(limit) bytes.", details: ["limit": String(limit)],
            closesConnection: true)
    }
}

/// Fields that the framework has no name for.
extension HTTPFields {
    /// The values of all lines, in their order.
    func values(of name: String) -> [String] {
        Element.Name(name).map { self[values: $0] } ?? []
    }

    mutating func set(_ name: String, to value: String) {
        guard let name = Element.Name(name) else {
            preconditionFailure("the name of a field has no other characters: \(name)")
        }
        self[name] = value
    }
}

extension Request {
    /// The whole body, at most `limit` bytes, in the time that is allowed for it.
    func collectBody(
        limit: Int, within time: TimeAmount, _ context: APIContext
    ) async throws -> ByteBuffer {
        if let length = headers[.contentLength] {
            guard let length = Int(length), length <= limit else {
                throw Problem.bodyTooLarge(limit: limit)
            }
        }
        // In advance, because a body takes memory while it arrives.
        WorkMeter.charge(
            headers[.contentLength].flatMap { Int(decimal: $0) } ?? limit, .transferredByte)
        return try await context.waiting {
            // A client that sends a byte a minute loses its connection.
            let deadline = context.channel?.eventLoop.scheduleTask(in: time) {
                [channel = context.channel] in
                channel?.close(promise: nil)
            }
            defer { deadline?.cancel() }
            if headers.values(of: "Expect").contains(where: { $0.lowercased() == "100-continue" }) {
                context.channel?.triggerUserOutboundEvent(BodyIsWelcome(), promise: nil)
            }
            do {
                return try await body.collect(upTo: limit)
            } catch is NIOTooManyBytesError {
                throw Problem.bodyTooLarge(limit: limit)
            }
        }
    }

    var query: Query { Query(uri.queryParameters.map { (String($0.key), String($0.value)) }) }
}

extension ByteBuffer {
    /// Nil unless the bytes are UTF-8.
    var text: String? { String(bytes: readableBytesView, encoding: .utf8) }
}

extension Problem {
    /// Bytes that are no transaction, with the place where that shows.
    init(malformed what: String, _ kind: ProblemKind, _ error: DecodeError) {
        self.init(
            kind, "The body is not \(what): \(Problem.text(of: error)).",
            hint: "Send the canonical encoding (BCS) of signed transactions.")
    }

    private static func text(of error: DecodeError) -> String {
        switch error {
        case .truncated: "unexpected end of input"
        case .trailingBytes(let count): "\(count) trailing bytes"
        case .nonCanonicalLength: "a length is not in its shortest form"
        case .lengthOutOfBounds(let length, let limit):
            "a length of \(length) is above the limit of \(limit)"
        case .unknownTag(let type, let tag): "\(type) has no case \(tag)"
        case .invalidValue(let type): "a value of \(type) is not valid"
        }
    }
}
