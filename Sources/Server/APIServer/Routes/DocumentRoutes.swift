import API
import Chain
import Codec
import Cryptography
import HTTPTypes
import HummingbirdCore
import Ledger
import NIOCore
import StateQueries

/// Uploads and downloads of proposal documents.
struct DocumentRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.documents) { request, context in
            var items: [HeldDocumentJSON] = []
            for document in try queries.proposal(context.path, over: await node.state()).documents {
                items.append(HeldDocumentJSON(document, await node.documents.holding(document)))
            }
            return try page(of: items, request.query)
        }
        table.respond(Routes.document) { _, context in
            let document = try await document(context)
            let fault = try await context.waiting { await node.documents.complete(document) }
            if let fault { throw await problem(fault) }
            return download(document)
        }
        table.respond(Routes.documentChunk) { request, context in
            let index = UInt32(clamping: try context.path.number("index"))
            let body = try await request.collectBody(
                limit: DocumentChunk.encodedBytesMax, within: sources.bodyTime, context)
            guard let chunk = try? DocumentChunk(decoding: Array(body.readableBytesView)) else {
                throw Problem(
                    .malformedChunk, "The body is not a document chunk.",
                    hint: "Send the chunk's bytes followed by its Merkle siblings, in BCS.")
            }
            let document = try await document(context)
            if let fault = await node.documents.take(chunk, index, document) {
                throw await problem(fault)
            }
            return jsonResponse(DocumentJSON(document))
        }
    }

    private func document(_ context: APIContext) async throws -> Document {
        let (root, length) = (try context.path.digest("root"), try context.path.number("length"))
        switch await node.documents.named(root, UInt32(clamping: length)) {
        case .success(let document): return document
        case .failure(let fault): throw await problem(fault)
        }
    }

    /// A stranger wrote these bytes, so no browser may show or run them in the page's name. They
    /// leave chunk by chunk, so that slow readers hold little memory.
    private func download(_ document: Document) -> Response {
        let read = node.documents.bytes
        var response = Response(
            status: .ok, headers: [.contentType: "application/octet-stream"],
            body: ResponseBody(contentLength: Int(document.length)) { writer in
                for index in 0..<document.chunkCount {
                    // The connection ends before the length that was promised.
                    guard let bytes = await read(document, index) else {
                        throw DocumentFault.incomplete(document)
                    }
                    try await writer.write(ByteBuffer(bytes: bytes))
                }
                try await writer.finish(nil)
            })
        // It has no name here: anybody can propose the same root under another one.
        response.headers.set("Content-Disposition", to: "attachment")
        response.headers.set("X-Content-Type-Options", to: "nosniff")
        response.headers.set("Content-Security-Policy", to: "sandbox")
        return response
    }

    private func problem(_ fault: DocumentFault) async -> Problem {
        switch fault {
        case .unknown:
            return Problem(
                .documentNotFound, "No finalized proposal on this node references this document.",
                hint: "Upload documents after the proposal is finalized.")
        case .refused:
            return Problem(
                .documentRefused, "This node's operator has blocked the document.",
                hint: "Use another node.")
        case .incomplete(let document):
            let text = await node.documents.holding(document).text(chunks: document.chunkCount)
            return Problem(
                .documentIncomplete, "This node does not have the complete document: \(text).",
                hint: "Try again later, or ask the proposer to upload it again.")
        case .wrongChunk:
            return Problem(
                .wrongChunk, "The chunk does not match the document at this index.",
                hint: "Upload the file that was attached to the proposal.")
        case .noRoom:
            return Problem(
                .noRoomForDocument, "This node currently has no space for the document.",
                hint: "Try again in a minute, or use another node.")
        }
    }
}
