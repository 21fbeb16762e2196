import API
import Chain
import CommandSupport
import Cryptography
import Terminal

extension Proposer {
    /// Reads a proposal file, or the output of a dry run.
    func read(file path: String) async throws -> DraftFile {
        let bytes = Array(try GivenText.read(fileOrInput: path, missing: "file.read").utf8)
        let amounts = (try? JSON(parsing: bytes))?.values(named: "amount") ?? []
        let desk = DraftDesk(
            chain: builder.chain, book: try await builder.assets(in: amounts.compactMap(\.text)),
            now: try await builder.chain.now(builder.client),
            home: options.write.client.home,
            groups: try await KeyGroups(builder.client, builder.chain))
        var draft = try DraftFile.parse(bytes, name: path, desk)
        draft.decisions = await pinned(draft.decisions)
        return draft
    }

    /// With the code that each call would run now, so that the proposer reads its arguments in
    /// words. The ledger would write the same, except behind a migration of the contract.
    private func pinned(_ all: [Decision]) async -> [Decision] {
        var decisions = all
        var migrated: Set<Address> = []
        for (index, decision) in all.enumerated() {
            if case .contract(.migrate(let contract, _, _, _)) = decision {
                migrated.insert(contract)
            }
            guard case .contract(.call(let contract, nil, let method, let terms)) = decision,
                !migrated.contains(contract)
            else { continue }
            let name = builder.chain.text(contract)
            let code = try? await builder.client.get(Routes.contract, name).code
            decisions[index] = .contract(.call(contract, code: code, method: method, terms))
        }
        return decisions
    }
}
