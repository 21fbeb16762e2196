import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

extension Mainnet {
    static let carol = Community.members[2]

    var state: State { State(over: chain.state) }

    func units(of account: Address) -> UInt64 { state.balance(of: account).value }

    func stream(_ id: StreamID) -> StreamView? { Queries.stream(id, at: now, over: chain.state) }

    /// Passes a decision, and returns the stream that it creates.
    func fund(_ decision: CommunityDecision) throws -> StreamID {
        try #require(try outcome(of: approve(.community(decision))) == .executed)
        return try #require(state.read(.streams(.lastStream), as: StreamID.self))
    }

    func attempt(_ action: CommunityAction, by sender: Address) throws -> String {
        try attempt(chain.signed(chain.transaction([.community(action)], from: sender)))
    }

    func pause(_ module: PausableModule) throws {
        let pause = ModulePause(module: module, duration: Milliseconds.day)
        try #require(try outcome(of: approve(.pause(pause))) == .executed)
    }

    /// How many state entries the community features hold, apart from their counter.
    var communityEntries: Int {
        [112, 113, 115, 116, 117, 118].reduce(0) { (sum, kind: UInt8) in
            sum + state.entries(in: StateKeyRange(.governance, kind: kind), limit: .max).count
        }
    }
}
