import API
import Chain
import Discovery
import HTTPTypes
import HummingbirdCore
import Ledger
import NIOCore
import StateTree

/// Answers what follows from one state and its block: in a node that is asked for an earlier state
/// or for a proof, and in a client that finds out by its own program what a node should have said.
public struct StateAnswers: Sendable {
    public enum Answer: Sendable {
        case value(any Encodable & Sendable)
        case problem(ProblemJSON)
    }

    private let routes: [ServedRoute]

    /// - Parameter archived: used only where they match a receipt in the state.
    public init(
        over state: any StateReader & Sendable, after header: Header,
        archived: [ArchivedProposal] = []
    ) {
        self.init(over: state, after: header, onViolation: { _, _ in }) { id in
            archived.first { $0.proposal.id == id }
        }
    }

    init(
        over state: any StateReader & Sendable, after header: Header,
        onViolation: @escaping BrokenInvariant.Handler,
        archived: @escaping @Sendable (ProposalID) -> ArchivedProposal?
    ) {
        var node = NodeAccess(over: state, after: header)
        node.archive.proposal = archived
        node.onViolation = onViolation
        routes = Handlers(
            node: node, feed: FinalityFeed(),
            connections: Connections(countMax: 0, limits: ClientLimits(), proxies: .standard),
            gate: Gate(hosts: HostRule(names: []), proxies: .standard, limits: ClientLimits()),
            metricsNamespace: "", bodyTime: .zero
        ).makeTable().routes.filter(\.description.isOfState)
    }

    /// - Parameter target: path and query as they stand in a request.
    /// - Returns: nil for a path whose answers do not follow from the state.
    public func answer(to target: String) async throws -> Answer? {
        let request = Request(
            head: HTTPRequest(method: .get, scheme: nil, authority: nil, path: target),
            body: RequestBody(buffer: ByteBuffer()))
        let parts = PathPattern.parts(of: request.uri.path)
        for route in routes {
            guard let answer = route.answer, let parameters = route.path.parameters(in: parts)
            else { continue }
            do {
                try route.description.check(request.query)
                return .value(try await answer(request, APIContext(parameters, for: .unknown)))
            } catch let problem as Problem {
                return .problem(problem.document)
            }
        }
        return nil
    }
}
