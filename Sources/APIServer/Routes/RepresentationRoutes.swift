import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger

extension Handlers {
    func addRepresentationRoutes(to table: inout RouteTable) {
        table.answer(Routes.representatives) { _, context in
            let account = try address(in: context)
            let views = GovernanceQueries.representation(
                of: account, over: await node.state())
            return RepresentationJSON(account, views, node.chain)
        }
        table.answer(Routes.weight) { _, context in
            let id = ProposalID(try context.number("id"))
            let account = try address(in: context)
            let state = await node.state()
            guard
                let view = GovernanceQueries.weight(
                    of: account, on: id, over: state, archived: node.archive.ballot)
            else {
                throw Problem(.proposalNotFound, "There is no proposal \(id).")
            }
            return WeightJSON(view, node.chain)
        }
    }
}
