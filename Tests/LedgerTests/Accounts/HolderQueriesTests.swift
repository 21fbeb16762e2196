import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

@Suite struct HolderQueriesTests {
    private static let stake = Amount(5_000_000)

    /// Each pattern describes eight accounts in address order: a balance (b), stake (s), both (x)
    /// or neither (-).
    @Test(arguments: ["sbsbxb-s", "bbssxx-b", "ssssssss", "bbbbbbbb"], [1, 3, 100])
    func `holders of a balance, stake or both are listed once, in address order`(
        pattern: String, limit: Int
    ) throws {
        // The first and last lie beyond all other accounts. Trailing 255s carry in range bounds.
        let accounts = [0, 1, 2, 100, 101, 200, 254, 255].map { (first: UInt8) in
            Address([first] + [UInt8](repeating: first == 0 ? 0 : .max, count: 31))
        }
        let holders = zip(accounts, pattern).filter { $1 != "-" }.map { account, kind in
            HolderView(
                account: account, balance: kind == "s" ? .zero : TestChain.fortune,
                bonded: kind == "b" ? .zero : Self.stake)
        }
        let state = Self.state(with: holders)
        var (found, cursor) = ([HolderView](), Address?.none)
        repeat {
            let page = Queries.holders(of: .native, after: cursor, limit: limit, over: state)
            try #require((1...limit).contains(page.found.count) && found.count < 100)
            found += page.found
            cursor = page.next
        } while cursor != nil
        #expect(found.filter { accounts.contains($0.account) } == holders)
        let listed = found.map(\.account.bytes)
        #expect(zip(listed, listed.dropFirst()).allSatisfy { $0.lexicographicallyPrecedes($1) })
        let founder = TestChain.genesis().validators[0]
        #expect(found.first { $0.account == founder.operatorAddress }?.bonded == founder.selfBond)
    }

    private static func state(with holders: [HolderView]) -> MemoryState {
        var genesis = TestChain.genesis()
        let validator = genesis.validators[0].operatorAddress
        genesis.delegations += holders.filter { $0.bonded > .zero }.map {
            GenesisDelegation(delegator: $0.account, validator: validator, amount: $0.bonded)
        }
        var chain = TestChain(genesis)
        chain.edit { state in
            for holder in holders {
                state.write(
                    .balance(holder.account, .native), holder.balance,
                    removingIf: holder.balance == .zero)
            }
        }
        return chain.state
    }
}
