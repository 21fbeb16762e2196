import AlthingCurl
import Foundation
import FoundationNetworking
import Synchronization

/// One blocking libcurl request, confined to the thread that performs it.
final class CurlTransfer {
    typealias HeadSink = AsyncThrowingStream<NodeTransport.Head, any Error>.Continuation
    typealias Handle = UnsafeMutableRawPointer

    private static let bytesPerSecondMin = 16 << 10
    private static let headerBytesMax = 64 << 10
    private static let idleHandlesMax = 8
    static let isInitialized = curl_global_init(Int(CURL_GLOBAL_SSL)) == CURLE_OK
    /// Addresses of handles, which keep their connections open for later requests.
    private static let idleHandles = Mutex<[UInt]>([])

    private let head: HeadSink
    private let body: NodeTransport.Body.Continuation
    private let timeout: Duration
    private let hasDeadline: Bool
    private let isAbandoned: () -> Bool

    private let start = ContinuousClock.now
    private var progress = (bytes: 0, time: ContinuousClock.now)
    private var status = 0
    private var headers: [String: String] = [:]
    private var headerBytes = 0

    init(
        head: HeadSink, body: NodeTransport.Body.Continuation, timeout: Duration, hasDeadline: Bool,
        isAbandoned: @escaping () -> Bool
    ) {
        self.head = head
        self.body = body
        self.timeout = timeout
        self.hasDeadline = hasDeadline
        self.isAbandoned = isAbandoned
    }

    func perform(_ request: URLRequest) {
        let idle = Self.idleHandles.withLock { $0.popLast() }.flatMap { Handle(bitPattern: $0) }
        guard Self.isInitialized, let handle = idle ?? curl_easy_init() else {
            return head.finish(throwing: URLError(.unknown, "cannot initialise libcurl"))
        }
        let error = run(request, on: handle, isNew: idle == nil)
        let address = UInt(bitPattern: handle)
        let surplus = Self.idleHandles.withLock { idle in
            idle.append(address)
            return idle.count > Self.idleHandlesMax ? idle.removeFirst() : nil
        }
        if let surplus { curl_easy_cleanup(Handle(bitPattern: surplus)) }
        head.finish(throwing: error ?? URLError(.badServerResponse, "the response is incomplete"))
        body.finish(throwing: error)
    }

    /// Safe because libcurl copies strings, and the handle is reset before the rest is freed.
    private func run(_ request: URLRequest, on handle: Handle, isNew: Bool) -> URLError? {
        let message = UnsafeMutablePointer<CChar>.allocate(capacity: Int(CURL_ERROR_SIZE))
        message.initialize(to: 0)
        var fields = curl_slist_append(nil, "Expect:")
        for (name, value) in request.allHTTPHeaderFields ?? [:] {
            fields = curl_slist_append(fields, "\(name): \(value)")
        }
        defer {
            curl_easy_reset(handle)
            curl_slist_free_all(fields)
            message.deallocate()
        }
        curl_set_pointer(handle, CURLOPT_ERRORBUFFER, message)
        curl_set_pointer(handle, CURLOPT_HTTPHEADER, fields)
        Self.configure(handle, for: request)
        curl_set_callbacks(
            handle, Unmanaged.passUnretained(self).toOpaque(),
            { CurlTransfer.at($3)?.takeHeader(.init(start: $0, count: $2)) == true ? $2 : 0 },
            { CurlTransfer.at($3)?.takeBody(.init(start: $0, count: $2)) == true ? $2 : 0 },
            { CurlTransfer.at($0)?.continues(after: Int($2 + $4)) == true ? 0 : 1 })
        let result = curl_easy_perform(handle)
        guard result != CURLE_OK else { return nil }
        guard result != CURLE_ABORTED_BY_CALLBACK else {
            let seconds = start.duration(to: .now).components.seconds
            return URLError(.timedOut, "the request timed out after \(seconds) s")
        }
        // libcurl reconnects if a reused connection dies, so even then the request may be out.
        // The size also counts a proxy's CONNECT, which alone precedes a first handshake.
        let neverConnected =
            isNew
            && [.serverCertificateUntrusted, .secureConnectionFailed].contains(
                Self.code(of: result))
        let wasSent = curl_get_number(handle, CURLINFO_REQUEST_SIZE) > 0 && !neverConnected
        return URLError(
            wasSent ? .networkConnectionLost : Self.code(of: result),
            String(cString: message.pointee == 0 ? curl_easy_strerror(result) : .init(message)))
    }

    /// The settings that HTTP and SMTP share.
    static func configure(_ handle: Handle, for url: URL?, _ texts: [(CURLoption, String?)]) {
        // As for curl, an empty variable counts as unset.
        let environment = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        let shared: [(CURLoption, String?)] = [
            (CURLOPT_URL, url?.absoluteString),
            (CURLOPT_NOPROXY, ProxyExemption.isThisMachine(url?.host ?? "") ? "*" : nil),
            (CURLOPT_CAINFO, environment["SSL_CERT_FILE"] ?? environment["CURL_CA_BUNDLE"]),
            (CURLOPT_CAPATH, environment["SSL_CERT_DIR"]),
        ]
        for case (let option, let text?) in shared + texts {
            curl_set_pointer(handle, option, text)
        }
        curl_set_number(handle, CURLOPT_NOSIGNAL, 1)
    }

    private static func configure(_ handle: Handle, for request: URLRequest) {
        configure(
            handle, for: request.url,
            [
                (CURLOPT_USERAGENT, "althing-client"), (CURLOPT_CUSTOMREQUEST, request.httpMethod),
                // Every encoding that libcurl can decode.
                (CURLOPT_ACCEPT_ENCODING, ""),
            ])
        curl_set_number(handle, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1)
        curl_set_number(handle, CURLOPT_NOBODY, request.httpMethod == "HEAD" ? 1 : 0)
        guard let body = request.httpBody else { return }
        curl_set_number(handle, CURLOPT_POSTFIELDSIZE, body.count)
        curl_set_pointer(handle, CURLOPT_COPYPOSTFIELDS, Array(body))
    }

    private static func code(of result: CURLcode) -> URLError.Code {
        switch result {
        case CURLE_URL_MALFORMAT: .badURL
        case CURLE_COULDNT_RESOLVE_HOST, CURLE_COULDNT_RESOLVE_PROXY: .cannotFindHost
        case CURLE_COULDNT_CONNECT: .cannotConnectToHost
        case CURLE_OPERATION_TIMEDOUT: .timedOut
        case CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CACERT_BADFILE: .serverCertificateUntrusted
        case CURLE_SSL_CONNECT_ERROR: .secureConnectionFailed
        default: .networkConnectionLost
        }
    }

    // MARK: Callbacks, which return false to abort

    private static func at(_ context: UnsafeMutableRawPointer?) -> CurlTransfer? {
        context.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }

    private func takeHeader(_ bytes: UnsafeRawBufferPointer) -> Bool {
        let line = String(decoding: bytes, as: UTF8.self).trimmingCharacters(in: .newlines)
        if line.hasPrefix("HTTP/") {
            status = line.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
            headers = [:]
        } else if let colon = line.firstIndex(of: ":") {
            headers[line[..<colon].lowercased()] = line[colon...].dropFirst()
                .trimmingCharacters(in: .whitespaces)
        } else if line.isEmpty, status >= 200 {
            head.yield(NodeTransport.Head(status: status, headers: headers))
        }
        headerBytes += bytes.count
        return headerBytes <= Self.headerBytesMax
    }

    private func takeBody(_ bytes: UnsafeRawBufferPointer) -> Bool {
        while case .dropped = body.yield(Array(bytes)), !isAbandoned() { usleep(10_000) }
        return !isAbandoned()
    }

    /// libcurl calls this at least once a second.
    private func continues(after bytes: Int) -> Bool {
        let now = ContinuousClock.now
        if bytes != progress.bytes { progress = (bytes, now) }
        let deadline = start + timeout + .seconds(bytes / Self.bytesPerSecondMin)
        return !isAbandoned() && now < progress.time + timeout && (now < deadline || !hasDeadline)
    }
}
