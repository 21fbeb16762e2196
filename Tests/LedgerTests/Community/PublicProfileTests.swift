import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct PublicProfileTests {
    private let profile = PublicProfile(name: "Docs", statement: "Hello", link: "https://a.example")

    @Test func `a profile holds a deposit by size until it is removed`() throws {
        let net = try Mainnet(age: 0)
        let price = net.chain.parameters.byteDeposit.value
        for (value, bytes) in [
            (profile, 157), (PublicProfile(name: "D"), 132), (PublicProfile(), 0),
        ] {
            try net.send(.community(.setProfile(value)))
            #expect(Queries.profile(of: Mainnet.alice, over: net.chain.state) == value)
            #expect(net.units(of: ModuleAccounts.deposits) == UInt64(bytes) * price)
        }
        #expect(net.communityEntries == 0)
        for bad in [PublicProfile(name: "a\nb"), PublicProfile(link: "javascript:alert(1)")] {
            #expect(try net.attempt(.setProfile(bad), by: Mainnet.bob) == "account.profile")
        }
    }

    @Test func `a vote renames the community, and the directory lists only members`() throws {
        let net = try Mainnet { $0.community.name = "Harbour" }
        let community = { Queries.profile(of: ModuleAccounts.treasury, over: net.chain.state) }
        #expect(community().name == "Harbour")
        #expect(try net.outcome(of: net.approve(.community(.describe(profile)))) == .executed)
        #expect(community() == profile)
        try net.send(.community(.setProfile(profile)))
        let list = [Representative(account: Mainnet.bob, weight: 10_000)]
        try net.send(.representation(RepresentationAction(group: .treasury, representatives: list)))
        let expected = [Mainnet.alice, Mainnet.bob].sorted()
        #expect(Queries.delegates(after: nil, limit: 9, over: net.chain.state) == expected)
        #expect(
            Queries.delegates(after: expected[0], limit: 9, over: net.chain.state) == [expected[1]])
    }
}
