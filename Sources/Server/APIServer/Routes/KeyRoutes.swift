import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import StateQueries

// A multisig lists keys, not accounts, so rotating or recovering an account does not update it.
/// Finds accounts by their current and former keys.
struct KeyRoutes: RouteGroup {
    let sources: RouteSources
    private let keyIndex = KeyIndex()

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.keyAccounts) { request, context in
            try await keyAccounts(request.query, context)
        }
        table.answer(Routes.formerKeys) { request, context in
            try await formerKeys(of: queries.address(in: context.path), request.query)
        }
    }

    private func keyAccounts(_ query: Query, _ context: APIContext) async throws -> Page<
        KeyAccountJSON
    > {
        guard let key = AccountKey(text: context.path.parameter("key")) else {
            throw Problem.badParameter("key", "Write a key as HEX, p256:HEX or passkey:HEX.")
        }
        let (size, last) = (try query.pageSize(), try queries.address("cursor", in: query))
        let head = await node.status().height
        let state = await node.state()
        var found: [KeyAccountJSON] = []
        for account in await keyIndex.candidates(for: key, at: head, over: state, feed) {
            guard found.count <= size else { break }
            guard last.map({ $0 < account }) ?? true,
                let rights = Queries.rights(of: account, over: state),
                let item = KeyAccountJSON(account, rights, key: key, node.chain)
            else { continue }
            found.append(item)
        }
        return Page(first: size, of: found) { $0.address.text }
    }

    private static let keyChangesMax = 256

    func formerKeys(of account: Address, _ query: Query) async throws -> Page<FormerKeyJSON> {
        let (size, last) = (try query.pageSize(), try queries.address("cursor", in: query))
        let (head, state) = (await node.status().height, await node.state())
        guard let current = Queries.rights(of: account, over: state)?.custody.signers else {
            return Page(items: [], next: nil)
        }
        var keys = await installedKeys(of: account)
        if let first = await keyIndex.firstKey(of: account, at: head, over: state, feed) {
            keys.insert(first)
        }
        keys.subtract(current.keys.map(\.key))
        var candidates: Set<Address> = []
        for key in keys {
            candidates.formUnion(await keyIndex.candidates(for: key, at: head, over: state, feed))
        }
        var found: [FormerKeyJSON] = []
        for other in candidates.sorted() where last.map({ $0 < other }) ?? true {
            guard found.count <= size else { break }
            let signers = Queries.rights(of: other, over: state)?.custody.signers.keys ?? []
            let accepted = signers.map(\.key).filter(keys.contains)
            guard signers.count > 1, !accepted.isEmpty else { continue }
            found.append(FormerKeyJSON(other, keys: accepted, node.chain))
        }
        return Page(first: size, of: found) { $0.address.text }
    }

    /// The keys that rotations and recoveries in the retained blocks gave an account.
    private func installedKeys(of account: Address) async -> Set<AccountKey> {
        let history = await node.history(
            HistoryQuestion(
                account: account, activity: .keys, before: nil, limit: Self.keyChangesMax))
        var keys: Set<AccountKey> = []
        // The history runs backwards, so the outcome of a request comes before the request.
        var tookEffect = false
        for place in history.places where !WorkMeter.isPageFull {
            guard let block = await finalizedBlock(place.height),
                let (receipt, transaction) = block.entry(at: place, among: block.items)
            else { continue }
            var steps: [AccountEvent.Step] = []
            for case .account(let event) in receipt.events where event.account == account {
                steps.append(event.step)
            }
            if steps.contains(.changed) { tookEffect = true }
            if tookEffect, !steps.isEmpty, let transaction {
                keys.formUnion(
                    transaction.signers(requestedFor: account).flatMap(\.keys).map(\.key))
            }
            if steps.contains(.stopped) { tookEffect = false }
        }
        return keys
    }
}

extension Transaction {
    fileprivate func signers(requestedFor account: Address) -> [SignerSet] {
        actions.compactMap { action in
            if case .account(.recover(account, let signers)) = action { return signers }
            guard sender == account, case .account(.setAuthority(let custody)) = action else {
                return nil
            }
            return custody.signers
        }
    }
}
