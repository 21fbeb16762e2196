import HTTPTypes
import HummingbirdCore
import NIOCore

/// Serves the genesis, which grows with the membership. It is encoded and compressed once, on the
/// first request, and a client that has it already gets 304.
actor GenesisResponse {
    private let encode: @Sendable () async -> [UInt8]
    private var file: (plain: KeptBytes, gzip: KeptBytes?)?

    init(encode: @escaping @Sendable () async -> [UInt8]) {
        self.encode = encode
    }

    func answer(_ request: Request) async -> Response {
        let file = if let file { file } else { keep(await encode()) }
        return request.answer(file.plain, orGzip: file.gzip, type: "application/octet-stream")
    }

    private func keep(_ bytes: [UInt8]) -> (plain: KeptBytes, gzip: KeptBytes?) {
        // Another first request may have finished in the meantime.
        if let file { return file }
        let plain = ByteBuffer(bytes: bytes)
        // Addresses do not compress, so a higher level would only take longer.
        let made = (KeptBytes(plain), Gzip.compress(plain, level: .fastest).map(KeptBytes.init))
        file = made
        return made
    }
}
