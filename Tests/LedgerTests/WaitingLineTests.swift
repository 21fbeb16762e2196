import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger

/// Who opens while a track's line waits (<doc:Governance#Voting-slots>).
@Suite struct WaitingLineTests {
    private static let day = Milliseconds.day

    /// Votes of this track take 30 days, and five of them may be open.
    private func world(revision: Revision) throws -> GovernanceWorld {
        var parameters = Parameters.development
        try parameters.set("gov.paramPeriod", to: .integer(30 * Self.day))
        return GovernanceWorld(parameters: parameters, revision: revision)
    }

    private let change = [Decision.set("staking.minDelegation", 2)]

    /// A new asset needs one of five places; what it spends besides needs one of the first three.
    private func greedy(_ symbol: String = "gold") -> [Decision] {
        let asset = AssetCreation(
            name: "Gold", asset: Asset(symbol: symbol, decimals: 2), mintAuthority: .governance,
            allotments: [])
        return [.createAsset(asset), .pay(50_000_000)]
    }

    /// With more than half of what the greedy have, so that these cannot buy a place.
    private func submitChange(_ world: inout GovernanceWorld) throws -> ProposalID {
        try world.submit(change, deposit: Amount(60_000_000))
    }

    private func status(
        _ ids: [ProposalID], in world: GovernanceWorld
    ) -> [ProposalStatus] {
        ids.map { world.status($0) }
    }

    @Test(arguments: Revision.newestTwo)
    func `a head that needs more free places lets others go first`(revision: Revision) throws {
        var world = try world(revision: revision)
        let first = try (0..<3).map { _ in try submitChange(&world) }
        world.advance()
        #expect(status(first, in: world) == [.voting, .voting, .voting])
        let head = try world.submit(greedy())
        #expect(world.proposal(head).track == world.proposal(first[0]).track)
        let next = try (0..<3).map { _ in try submitChange(&world) }
        world.advance()
        #expect(world.status(head) == .deposit)
        #expect(status(next, in: world) == [.voting, .voting, .deposit])
        #expect(world.isSound)
    }

    @Test(arguments: Revision.newestTwo)
    func `nobody is passed for ever`(revision: Revision) throws {
        var world = try world(revision: revision)
        for _ in 0..<3 { _ = try submitChange(&world) }
        world.advance()
        let head = try world.submit(greedy())
        let quarter = Governance.waitingPeriod / 4
        let since = world.block.now
        // In the last millisecond, and not one later.
        world.advance(to: since.advanced(by: quarter - 2))
        let early = try submitChange(&world)
        world.advance()
        #expect(world.status(early) == .voting)
        let late = try submitChange(&world)
        world.advance()
        #expect(status([head, late], in: world) == [.deposit, .deposit])
        world.advance(by: Self.day)
        #expect(status([head, late], in: world) == [.deposit, .deposit])
        // The first three end, and both have room.
        world.advance(by: 15 * Self.day)
        #expect(status([head, late], in: world) == [.voting, .voting])
        #expect(world.isSound)
    }

    @Test(arguments: Revision.newestTwo)
    func `a few that find no place are passed in one block and no more`(revision: Revision) throws {
        var world = try world(revision: revision)
        for _ in 0..<3 { _ = try submitChange(&world) }
        world.advance()
        for number in 0..<3 {
            try world.submit(greedy("gold\(number)"))
        }
        let behind = try submitChange(&world)
        world.advance()
        #expect(world.status(behind) == .voting)
        try world.submit(greedy("silver"))
        let last = try submitChange(&world)
        world.advance()
        #expect(world.status(last) == .deposit)
    }
}
