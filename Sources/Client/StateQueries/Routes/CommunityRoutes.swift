import API
import Chain
import Cryptography
import Ledger

extension StateRoutes {
    /// Each entry sums an account's delegated votes on four topics.
    private static let delegatesPerPageMax = 20

    func addCommunityRoutes(to table: inout Table) {
        table.answer(Routes.community) { _, _ in
            PublicProfileJSON(
                Queries.profile(of: ModuleAccounts.treasury, over: await node.state()))
        }
        table.answer(Routes.profile) { _, path in
            let account = try address(in: path)
            return PublicProfileJSON(Queries.profile(of: account, over: await node.state()))
        }
        table.answer(Routes.delegates) { query, _ in try await delegates(query) }
        table.answer(Routes.invitations) { query, path in
            try await invitations(of: address(in: path), query)
        }
        table.answer(Routes.invitation) { _, path in
            let funder = try address(in: path)
            let key = PublicKey(try path.digest("key").bytes)
            guard let view = Queries.invitation(of: funder, key: key, over: await node.state())
            else {
                throw Problem(
                    .invitationNotFound,
                    "The invitation is already accepted, cancelled, expired or not funded yet.",
                    hint: "Ask the person who sent it.")
            }
            return InvitationJSON(view, node.chain, await dates())
        }
    }

    private func delegates(_ query: Query) async throws -> Page<DelegateJSON> {
        let size = min(try query.pageSize(), Self.delegatesPerPageMax)
        let after = try address("cursor", in: query)
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.self) {
            Queries.delegates(after: $0, limit: $1, over: state)
        }
        let items = found.map { account in
            let power = GovernanceQueries.representation(of: account, over: state)
            return DelegateJSON(
                RepresentationJSON(account, power, node.chain),
                Queries.profile(of: account, over: state))
        }
        return Page(items: items, next: next?.text(prefix: node.chain.addressPrefix))
    }

    private func invitations(of funder: Address, _ query: Query) async throws
        -> Page<InvitationJSON>
    {
        let size = try query.pageSize()
        let after = try query.text("cursor").map { text in
            guard let key = PublicKey(hex: text) else { throw Problem.badCursor }
            return key
        }
        let (state, dates) = (await node.state(), await dates())
        let (found, next) = readPage(of: size, after: after, by: \.invitation.key) {
            Queries.invitations(of: funder, after: $0, limit: $1, over: state)
        }
        return Page(items: found.map { InvitationJSON($0, node.chain, dates) }, next: next?.hex)
    }
}
