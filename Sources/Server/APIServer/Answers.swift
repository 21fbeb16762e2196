import Cryptography
import HTTPTypes
import HummingbirdCore
import NIOCore

/// How long a client may use an answer without asking again.
enum Keeping {
    /// It was asked for by a hash, and nothing changes it any more.
    case forever
    /// It may change, or the same path may mean something else on the next chain behind the
    /// address.
    case whileUnchanged

    fileprivate var cacheControl: String {
        switch self {
        case .forever: "public, max-age=31536000, immutable"
        case .whileUnchanged: "no-cache"
        }
    }
}

/// What is sent, with a tag by which a client that kept it asks whether it is still the same.
///
/// The tag is the hash of the bytes, so that no fact can change behind it.
struct KeptBytes: Sendable {
    let bytes: ByteBuffer
    let tag: String

    init(_ bytes: ByteBuffer) {
        self.bytes = bytes
        tag = "\"\(Array(sha256(Array(buffer: bytes)).prefix(16)).hex)\""
    }
}

extension Request {
    func answer(_ value: some Encodable, keeping: Keeping) -> Response {
        answer(KeptBytes(jsonBytes(value)), type: jsonType, keeping: keeping)
    }

    /// Sends the compressed form, which has its own tag, to a client that accepts it.
    func answer(_ plain: KeptBytes, orGzip gzip: KeptBytes?, type: String) -> Response {
        let compressed = Gzip.isAccepted(by: headers[values: .acceptEncoding]) ? gzip : nil
        var response = answer(compressed ?? plain, type: type, keeping: .whileUnchanged)
        if compressed != nil, response.status == .ok { response.headers[.contentEncoding] = "gzip" }
        response.headers[.vary] = "Accept-Encoding"
        return response
    }

    /// An answer with a tag, or 304 for a client that has the same one already.
    func answer(_ kept: KeptBytes, type: String, keeping: Keeping) -> Response {
        var response = Response(
            status: .ok, headers: [.contentType: type],
            body: ResponseBody(byteBuffer: kept.bytes))
        if let tags = headers[.ifNoneMatch], tags.utf8.count <= 1_024,
            EntityTags.name(kept.tag, in: tags)
        {
            response = Response(status: .notModified)
        }
        response.headers[.eTag] = kept.tag
        response.headers[.cacheControl] = keeping.cacheControl
        return response
    }
}

/// Reads `If-None-Match`.
///
/// Source: RFC 9110, sections 8.8.3 and 13.1.2.
enum EntityTags {
    /// Whether the field's value names a tag: in a list, or by `*`, which stands for any. A tag
    /// that a proxy made weak, as it compressed the answer, still names it.
    static func name(_ tag: String, in field: String) -> Bool {
        var rest = field.drop { $0 == " " || $0 == "\t" }
        if rest.first == "*" { return true }
        // A tag may have a comma in it, but no quote.
        while let start = rest.firstIndex(of: "\"") {
            let text = rest[rest.index(after: start)...]
            guard let end = text.firstIndex(of: "\"") else { return false }
            if rest[start...end] == tag { return true }
            rest = text[text.index(after: end)...]
        }
        return false
    }
}
