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
