import API
import Chain
import Codec
import Foundation
import Ledger
import LightClient
import StateQueries

/// A request whose response a client derives from proven records, ignoring the node's own fields.
package struct StateRequest<Answer: Codable & Sendable>: Sendable {
    package enum Outcome: Sendable {
        case value(Answer)
        case problem(ProblemJSON)
    }

    package struct Derived: Sendable {
        package let outcome: Outcome
        /// No proof shows that a list is complete.
        package let hasLists: Bool
        /// The state commits to only part of an archived proposal.
        package let usesArchive: Bool
    }

    package let route: Route<Answer>
    package let names: [String]
    package let query: [(String, String)]

    package init(_ route: Route<Answer>, _ names: [String], _ query: [(String, String)]) {
        (self.route, self.names, self.query) = (route, names, query)
    }

    /// - Returns: nil if the proof lacks a record that the response needs.
    package func derive(
        from state: ProvenState, after header: Header, _ proof: ProofJSON
    ) async -> Derived? {
        // An unreadable record leaves a verified receipt, and must not skip verification.
        let archive = (proof.archived ?? []).compactMap {
            try? ArchivedProposal(decoding: $0.bytes)
        }
        let motions = (proof.motions ?? []).compactMap { try? ArchivedMotion(decoding: $0.bytes) }
        let isMotionList = query.contains { $0 == ("archived", "1") }
        return await ProvenReader.read(state) { reader in
            var source = StateSource(over: reader, after: header)
            source.archive.proposal = { id in archive.first { $0.proposal.id == id } }
            source.archive.motion = { id, _ in motions.first { $0.motion.id == id } }
            source.archive.motions = { _, _, _ in motions.map(\.motion.id) }
            let path = PathParameters(route.description, names)
            let outcome: Outcome? =
                switch try? await StateRoutes(source).answer(route.description, path, Query(query))
                {
                case .success(let value): (value as? Answer).map(Outcome.value)
                case .failure(let problem): .problem(problem.document)
                case nil: nil
                }
            return outcome.map {
                Derived(
                    outcome: $0, hasLists: reader.hasLists || isMotionList,
                    usesArchive: !archive.isEmpty)
            }
        }
    }
}
