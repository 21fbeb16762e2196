import CZlib
import NIOCore

/// The gzip content coding, using the system's zlib.
enum Gzip {
    enum Level: Int32 {
        case fastest = 1
        case smallest = 9
    }

    /// Whether the `Accept-Encoding` header values allow gzip (RFC 9110, section 12.5.3).
    static func isAccepted(by values: [String]) -> Bool {
        let codings = values.joined(separator: ",").prefix(256).lowercased().filter {
            !$0.isWhitespace
        }
        .split(separator: ",").map { $0.split(separator: ";") }
        let match = codings.first { $0.first == "gzip" } ?? codings.first { $0.first == "*" }
        guard let match else { return false }
        guard let weight = match.first(where: { $0.hasPrefix("q=") }) else { return true }
        return weight.contains { ("1"..."9").contains($0) }
    }

    /// Returns nil if compression fails or does not make the content smaller.
    static func compress(_ content: ByteBuffer, level: Level = .smallest) -> ByteBuffer? {
        var input = Array(buffer: content)
        var output = [UInt8](repeating: 0, count: input.count)
        var stream = z_stream()
        // Safe because the stream and both buffers stay in place until `deflateEnd`.
        let status = withUnsafeMutablePointer(to: &stream) { stream in
            input.withUnsafeMutableBufferPointer { input in
                output.withUnsafeMutableBufferPointer { output in
                    stream.pointee.next_in = input.baseAddress
                    stream.pointee.avail_in = UInt32(input.count)
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(output.count)
                    return deflateAll(stream, level)
                }
            }
        }
        guard status == Z_STREAM_END else { return nil }
        return ByteBuffer(bytes: output.prefix(Int(stream.total_out)))
    }

    private static func deflateAll(_ stream: UnsafeMutablePointer<z_stream>, _ level: Level)
        -> Int32
    {
        // Adding 16 to the window size selects the gzip container instead of zlib's own.
        let status = deflateInit2_(
            stream, level.rawValue, Z_DEFLATED, MAX_WBITS + 16, MAX_MEM_LEVEL,
            Z_DEFAULT_STRATEGY, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
        guard status == Z_OK else { return status }
        defer { deflateEnd(stream) }
        return deflate(stream, Z_FINISH)
    }
}
