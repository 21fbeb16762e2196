import API
import Chain
import Cryptography
import Ledger
import StateTree

extension StateRoutes {
    func addRepresentationRoutes(to table: inout Table) {
        table.answer(Routes.representatives) { _, path in
            let account = try address(in: path)
            let views = GovernanceQueries.representation(
                of: account, over: await node.state())
            return RepresentationJSON(account, views, node.chain)
        }
        table.answer(Routes.weight) { _, path in
            let id = ProposalID(try path.number("id"))
            let account = try address(in: path)
            let state = await node.state()
            guard let weight = weight(of: account, on: id, over: state) else {
                throw Problem(.proposalNotFound, "There is no proposal \(id).")
            }
            return weight
        }
    }

    func weight(of account: Address, on id: ProposalID, over state: some StateReader) -> WeightJSON?
    {
        let view = GovernanceQueries.weight(
            of: account, on: id, over: state, archived: node.archive.ballot)
        return view.map { view in
            // Read only in elections, because the proofs of earlier releases lack the list.
            let isAllocated = (view.parts.map(\.ballot) + [view.ballot]).contains {
                $0?.allocation != nil
            }
            let candidates = isAllocated ? CommitteeQueries.candidates(of: id, over: state) : nil
            var weight = WeightJSON(view, among: candidates, node.chain)
            weight.cappedPower = GovernanceQueries.cappedPower(view, on: id, over: state)
            return weight
        }
    }
}
