import API
import Chain
import Codec
import HTTPTypes
import HummingbirdCore
import NIOCore
import StateQueries

// What a client follows a chain by (<doc:Proofs#Track-validator-sets>).
struct ProofRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.respond(Routes.genesis) { _, _ in bytesResponse(await node.genesis()) }
        table.respond(Routes.epochProof) { request, context in
            let epoch = Epoch(try context.path.number("id"))
            let limit = try request.query.number(
                "limit", max: EpochProofs.countMax, standard: EpochProofs.countMax)
            do throws(EpochProofAbsence) {
                return bytesResponse(
                    EpochProofs(try await node.epochProofs(epoch, limit)).encoded())
            } catch {
                throw Problem(error, epoch)
            }
        }
    }
}

extension Problem {
    fileprivate init(_ absence: EpochProofAbsence, _ epoch: Epoch) {
        switch absence {
        case .notBegun: self.init(.epochNotFound, "There is no epoch \(epoch) yet.")
        case .forgotten(let oldest):
            self.init(
                .epochProofPruned, "This node cannot prove epochs before \(oldest).",
                hint: "Start from a checkpoint, or use another node.",
                details: ["oldestEpoch": oldest.description])
        }
    }
}

private func bytesResponse(_ bytes: [UInt8]) -> Response {
    Response(
        status: .ok, headers: [.contentType: "application/octet-stream"],
        body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)))
}
