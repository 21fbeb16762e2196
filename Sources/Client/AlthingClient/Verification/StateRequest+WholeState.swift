import API
import Chain
import StateQueries
import StateTree

extension StateRequest {
    /// Derives the response from a state that needs no proof, such as a trusted genesis state.
    package func derive(fromWhole state: MemoryState, after header: Header) async -> Outcome? {
        let routes = StateRoutes(StateSource(over: state, after: header))
        let path = PathParameters(route.description, names)
        switch try? await routes.answer(route.description, path, Query(query)) {
        case .success(let value): return (value as? Answer).map(Outcome.value)
        case .failure(let problem): return .problem(problem.document)
        case nil: return nil
        }
    }
}
