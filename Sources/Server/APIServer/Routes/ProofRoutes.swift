import API
import Chain
import Codec
import HTTPTypes
import HummingbirdCore
import Metering
import NIOCore
import StateQueries
import StateTree

// What a client follows a chain by (<doc:Proofs#Track-validator-sets>).
struct ProofRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        let genesis = GenesisResponse(encode: node.genesis)
        table.respond(Routes.genesis) { request, _ in await genesis.answer(request) }
        table.answer(Routes.restarts) { _, _ in RestartsJSON(node.lineage) }
        table.answer(Routes.restartAccount) { _, context in
            let ancestor = try context.path.digest("genesis")
            let address = try queries.address(in: context.path)
            guard let account = await node.restartRecord(ancestor, .account(address)),
                let lanes = await node.restartRecord(ancestor, .lanes(address))
            else {
                throw Problem(
                    .statePruned, "This node does not have the last state of that chain.",
                    hint: "Use a node that took part in the restart.")
            }
            return RestartAccountJSON([account, lanes])
        }
        table.answer(Routes.receiptProof) { _, context in
            guard let place = await node.transactionPlace(try context.path.digest("hash")),
                let block = await finalizedBlock(place.height),
                block.receipts.indices.contains(place.index),
                let finality = await node.blockProof(place.height)
            else {
                throw Problem(
                    .transactionNotFound, "This node cannot prove such a transaction.",
                    hint: "It may be pending, or in a pruned block.")
            }
            // Every receipt of the block is encoded and hashed.
            WorkMeter.charge(
                block.receipts.reduce(block.events.count) { $0 + 1 + $1.events.count }, .item)
            return ReceiptProofJSON(at: place.index, in: block, finality)
        }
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
