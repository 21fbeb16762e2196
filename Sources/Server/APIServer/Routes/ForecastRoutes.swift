import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import StateQueries

/// What an early vote or an upgrade would do.
struct ForecastRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.openingDelay) { request, _ in try await openingDelay(request) }
        table.answer(Routes.upgradePreview) { _, context in
            let version = try context.path.digest("version")
            let state = await node.state()
            let shifts = Revision(version: version).map {
                Queries.powerShifts(upgradingTo: $0, over: state)
            }
            let elections = GovernanceQueries.unfinished(over: state).filter(\.isElection)
            WorkMeter.charge(elections.count, .item)
            return UpgradePreviewJSON(
                version, from: Queries.revision(over: state), shifts ?? [],
                openElections: elections.map(\.id).sorted(), node.chain)
        }
        table.answer(Routes.proposalWarnings) { _, context in
            let view = try queries.proposal(context.path, over: await node.state())
            return ProposalWarningsJSON(await Warnings(sources: sources).warnings(about: view))
        }
    }

    private func openingDelay(_ request: Request) async throws -> OpeningDelayJSON {
        let status = await node.status()
        let point = await queries.point(of: status)
        let state = await node.state()
        let early = try request.query.integer("proposal").flatMap {
            queries.earlyVote(
                on: try queries.proposal(ProposalID($0), over: state), at: point, over: state)
        }
        return OpeningDelayJSON(
            GovernanceQueries.openingDelay(at: point, over: state),
            earlyVote: early, DeadlineDates(after: status))
    }
}
