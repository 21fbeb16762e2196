import HTTPTypes
import HummingbirdCore
import Metering
import NIOCore

let jsonType = "application/json; charset=utf-8"

func jsonBytes(_ value: some Encodable) -> ByteBuffer {
    let bytes = JSONWriter.bytes(of: value)
    WorkMeter.charge(bytes.count, .encodedJSONByte)
    return ByteBuffer(bytes: bytes)
}

func jsonResponse(_ value: some Encodable, status: HTTPResponse.Status = .ok) -> Response {
    jsonResponse(jsonBytes(value), status: status)
}

/// An answer of bytes that are JSON already.
func jsonResponse(_ json: ByteBuffer, status: HTTPResponse.Status = .ok) -> Response {
    Response(
        status: status, headers: [.contentType: jsonType],
        body: ResponseBody(byteBuffer: json))
}

extension Request {
    /// Below this size, compression saves less time than it takes.
    private static let compressedBytesMin = 16 << 10

    /// For responses with many proofs, whose paths repeat the same hashes.
    func compressedAnswer(_ value: some Encodable) -> Response {
        let json = jsonBytes(value)
        guard json.readableBytes >= Self.compressedBytesMin,
            Gzip.isAccepted(by: headers[values: .acceptEncoding])
        else { return jsonResponse(json) }
        // Compressing a byte costs about as much as sending it.
        WorkMeter.charge(json.readableBytes, .transferredByte)
        guard let compressed = Gzip.compress(json, level: .fastest) else {
            return jsonResponse(json)
        }
        var response = jsonResponse(compressed)
        response.headers[.contentEncoding] = "gzip"
        response.headers[.vary] = "Accept-Encoding"
        return response
    }
}
