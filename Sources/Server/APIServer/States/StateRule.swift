import API
import Chain
import Codec
import HTTPTypes
import HummingbirdCore
import Ledger
import Metering
import StateQueries
import StateTree
import Synchronization

/// Answers questions about a certain state, and those for a proof (<doc:Proofs>): the same handlers
/// answer them, over a node that knows nothing but that state.
struct StateRule: Sendable {
    let node: NodeAccess

    /// Nil for a question about the newest state without a proof, which its route answers.
    func respond(to request: Request, _ route: RouteDescription, _ path: PathParameters)
        async throws -> Response?
    {
        let query = request.query
        guard [.get, .head].contains(request.method),
            query.text("at") != nil || query.text("proof") != nil
        else { return nil }
        let hasProof = try query.flag("proof")
        let height = try query.height("at")
        let state: FinalState
        do throws(StateAbsence) {
            state = try await node.finalState(height)
        } catch {
            throw Problem(error)
        }
        // For the second route table.
        WorkMeter.charge(2, .request)
        let recorder = StateRecorder(state.reader)
        var source = StateSource(over: recorder, after: state.block.header)
        source.onViolation = node.onViolation
        source.contractTurns = .shared
        source.archive.proposal = { id in
            let record = node.archive.proposal(id)
            if let record { recorder.archived.withLock { $0.append(record) } }
            return record
        }
        source.archive.motion = { id, withContent in
            let record = node.archive.motion(id, withContent)
            if let record { recorder.motions.withLock { $0[id] = record } }
            return record
        }
        source.archive.motions = { committee, before, limit in
            // The client lists the records that it gets, so it needs one past the page too.
            let ids = node.archive.motions(committee, before, limit)
            for id in ids { recorder.motions.withLock { $0[id] = node.archive.motion(id, false) } }
            return ids
        }
        let routes = StateRoutes(source)
        let answer = try await routes.answer(route, path, query)
        if hasProof, Rules(over: state.reader).revision >= .four {
            // Clients read the version history to learn which records they can rely on.
            _ = State(over: recorder).read(.revisions, as: RevisionHistory.self)
        }
        if route.path == Routes.representatives.description.path,
            let account = try? routes.address(in: path)
        {
            // The response comes from a history, whose latest entry no proof can identify.
            _ = recorder.value(for: StateKey.representation(.representatives(account)).bytes)
        }
        let records = hasProof ? try await recorder.records() : []
        var proof = hasProof ? ProofJSON(records, state.block) : nil
        let archived = recorder.archived.withLock { $0 }
        if !archived.isEmpty { proof?.archived = archived.map { HexJSON($0.encoded()) } }
        let motions = recorder.motions.withLock { $0 }.sorted { $0.key < $1.key }
        if !motions.isEmpty { proof?.motions = motions.map { HexJSON($0.value.encoded()) } }
        switch answer {
        case .success(let value):
            return request.compressedAnswer(WithProof(answer: value, proof: proof))
        case .failure(let problem):
            // That there is nothing is proven, too.
            return problemResponse(
                WithProof(
                    answer: problem.document, proof: problem.kind.status == 404 ? proof : nil),
                status: problem.kind.status)
        }
    }
}

/// An answer with one field more.
private struct WithProof: Encodable {
    enum CodingKeys: CodingKey {
        case proof
    }

    let answer: any Encodable
    let proof: ProofJSON?

    func encode(to encoder: any Encoder) throws {
        try answer.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encodeIfPresent(proof, forKey: .proof)
    }
}

extension Query {

    fileprivate func height(_ name: String) throws(Problem) -> Height? {
        guard let text = text(name) else { return nil }
        guard let height = UInt64(decimal: text), height > 0 else {
            throw .badParameter(name, "The height must be a positive integer.")
        }
        return Height(height)
    }
}
