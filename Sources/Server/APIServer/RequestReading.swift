import API
import Chain
import Codec
import Cryptography
import HTTPTypes
import HummingbirdCore
import Metering
import NIOCore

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
    /// A body of text, which programs on Windows save with a byte order mark, and often in UTF-16.
    var text: String {
        var rest = self
        guard let mark: UInt16 = rest.readInteger(), mark == 0xFEFF || mark == 0xFFFE else {
            return String(String(buffer: self).trimmingPrefix("\u{FEFF}"))
        }
        var units: [UInt16] = []
        while let unit: UInt16 = rest.readInteger(endianness: mark == 0xFEFF ? .big : .little) {
            units.append(unit)
        }
        return String(decoding: units, as: UTF16.self)
    }
}

/// The parameters after the question mark.
struct Query {
    private let values: [(name: String, value: String)]

    init(_ values: [(String, String)]) {
        self.values = values.map { (name: $0.0, value: $0.1) }
    }

    /// A parameter that is none of these.
    func firstName(notIn names: [String]) -> String? {
        values.first { !($0.name + $0.value).isEmpty && !names.contains($0.name) }?.name
    }

    func text(_ name: String) -> String? {
        values.first { $0.name == name }?.value
    }

    /// A number from 1 on, or what holds without one.
    func number(_ name: String, max: Int, standard: Int) throws(Problem) -> Int {
        guard let text = text(name) else { return standard }
        guard let value = Int(decimal: text), (1...max).contains(value) else {
            throw .badParameter(
                name,
                "\(name) must be an integer from 1 to \(max).")
        }
        return value
    }

    /// How many items a page of a list has.
    func pageSize() throws(Problem) -> Int {
        try number(
            "limit", max: RequestLimits.pageItemsMax, standard: RequestLimits.pageItemsStandard)
    }

    /// A cursor that is a number; nil for the first page.
    func numberCursor() throws(Problem) -> UInt64? {
        guard let text = text("cursor") else { return nil }
        guard let value = UInt64(decimal: text) else { throw .badCursor }
        return value
    }
}

extension Digest {
    init(parameter name: String, _ text: String) throws(Problem) {
        guard let digest = Digest(hex: text) else {
            throw .badParameter(name, "A hash must be 64 lower-case hexadecimal digits.")
        }
        self = digest
    }
}

extension APIContext {
    func digest(_ name: String) throws(Problem) -> Digest {
        try Digest(parameter: name, parameter(name))
    }

    func number(_ name: String) throws(Problem) -> UInt64 {
        guard let value = UInt64(decimal: parameter(name)) else {
            throw .badParameter(name, "\(name) must be a non-negative integer.")
        }
        return value
    }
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
