import AlthingWebApp
import Cryptography
import HTTPTypes
import HummingbirdCore
import NIOCore

/// The page for people, beside the API that it uses.
///
/// Its policy leaves a text that came in by mistake as markup nothing to do: no script and no style
/// but the page's own files, no request to anybody else, no other page around it.
///
/// Source: https://www.w3.org/TR/CSP3 and https://www.w3.org/TR/trusted-types.
struct PageRoutes {
    private static let policy = """
        default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
        connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; \
        manifest-src 'self'; require-trusted-types-for 'script'; trusted-types althing
        """

    /// By their paths.
    static let files: [String: KeptBytes] = {
        var files: [String: KeptBytes] = [:]
        for file in UnsafeBufferPointer(start: pageFiles, count: pageFileCount) {
            let path = String(cString: file.path)
            let text = String(cString: file.text)
            let served = path.hasSuffix(".js") ? ScriptComments.removed(from: text) : text
            files["/" + path] = KeptBytes(ByteBuffer(string: served))
        }
        files["/"] = files["/index.html"]
        return files
    }()

    /// Compressed once, so that requests cost no CPU time. Each has its own entity tag.
    private static let gzipFiles = files.compactMapValues {
        Gzip.compress($0.bytes).map(KeptBytes.init)
    }

    /// Nil unless the request asks for a file of the page.
    static func answer(_ request: Request) -> Response? {
        let path = "/" + PathPattern.parts(of: request.uri.path).joined(separator: "/")
        guard [.get, .head].contains(request.method), let file = files[path] else { return nil }
        var response = request.answer(file, orGzip: gzipFiles[path], type: mediaType(of: path))
        response.headers[.contentSecurityPolicy] = policy
        response.headers[.xContentTypeOptions] = "nosniff"
        response.headers.set("Referrer-Policy", to: "no-referrer")
        return response
    }

    private static func mediaType(of path: String) -> String {
        let type =
            switch path.split(separator: ".").last {
            case "js": "text/javascript"
            case "css": "text/css"
            case "svg": "image/svg+xml"
            case "webmanifest": "application/manifest+json"
            default: "text/html"
            }
        return type + "; charset=utf-8"
    }
}
