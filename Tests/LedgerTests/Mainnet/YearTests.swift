import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// One year of a community under mainnet rules. Every wait ends with an audit of the books.
@Suite(.slow) struct YearTests {
    private let net: Mainnet

    init() throws {
        net = try Mainnet(age: 0)
    }

    @Test func `a community lives through a year`() throws {
        try stake()
        let stream = try net.approve(.streamToBob(9_000, from: net.now, days: 300))
        try decideOnEveryTrack()
        try slashAndRefund()
        try jailAndUnjail()
        try unbond()
        let end = net.chain.genesis.time.advanced(by: 365 * Milliseconds.day)
        let before = net.tokens(of: Mainnet.bob)
        try net.send(.claimStream(StreamID(1)), from: Mainnet.bob)
        while net.now < end { try net.wait(days: 1) }
        try net.send(.claimStream(StreamID(1)), from: Mainnet.bob)
        #expect((8_999...9_000).contains(net.tokens(of: Mainnet.bob) - before))

        #expect(try net.proposal(stream).isReceipt)
        for id in 1...GovernanceQueries.lastProposal(over: net.chain.state).value {
            try net.send(.claimDeposit(ProposalID(id)))
        }
        #expect(Queries.balance(of: ModuleAccounts.depositEscrow, over: net.chain.state) == .zero)
        #expect(Queries.balance(of: ModuleAccounts.slashEscrow, over: net.chain.state) == .zero)
        try net.chain.audit()
        // About a tenth of the supply is staked, and inflation is capped at 30 % of that.
        let initial = try #require(net.chain.genesis.supply).value
        #expect((102...104).contains(100 * Queries.supply(over: net.chain.state).value / initial))
    }

    private func stake() throws {
        var power: UInt64 { net.chain.instance.validators.totalPower / Community.token }
        try net.send(
            .staking(.delegate(validator: Community.operators[1], amount: .whole(300_000))))
        try net.wait(days: 1)
        #expect((1_200_001...1_330_000).contains(power))
        try net.wait(days: 14)
        #expect(power > 1_500_000)
    }

    private func decideOnEveryTrack() throws {
        let decisions: [Decision] = [
            .pause(ModulePause(module: .contracts, duration: Milliseconds.day)), .payBob(500),
            .payBob(5_000), .payBob(50_000), .setting(.minDelegation, to: 2_000_000),
            .setting(.maxValidators, to: 30), .setting(.blockGasLimit, to: 50_000_000),
            .setting(.depositPeriod, to: 10 * Milliseconds.day),
        ]
        let ids = try [net.approve()] + decisions.map { try net.approve($0) }
        #expect(try Set(ids.map { try net.proposal($0).track }) == Set(Track.allCases))
        for id in ids { #expect(try net.outcome(of: id) == .executed) }
        #expect(net.chain.parameters.maxValidators == 30)
    }

    private func slashAndRefund() throws {
        try net.chain.append(evidence: net.chain.doubleSigning(by: 5))
        let slash = try #require(StakeQueries.escrows(limit: 1, over: net.chain.state).first)
        try net.wait(days: 8)
        #expect(net.chain.instance.validators.count == 5)
        #expect(try net.outcome(of: net.approve(.returnStake(slash.id))) == .executed)
        let before = net.tokens(of: slash.escrow.validator)
        try net.send(.staking(.claimReturn(slash.id)), from: slash.escrow.validator)
        #expect(net.tokens(of: slash.escrow.validator) > before + 5_000)
    }

    private func jailAndUnjail() throws {
        let start = net.events.count
        net.chain.absentSeat = 4
        try net.wait(hours: 10)
        net.chain.absentSeat = nil
        try net.wait(days: 1)
        #expect(net.chain.instance.validators.count == 4)
        for case .staking(.jailed(let validator, _, _)) in net.events[start...] {
            try net.send(.staking(.unjail), from: validator)
        }
        try net.wait(days: 1)
        #expect(net.chain.instance.validators.count == 5)
    }

    private func unbond() throws {
        let before = net.tokens(of: Mainnet.alice)
        try net.send(.staking(.undelegate(from: .pool(Community.operators[1]), amount: .all)))
        try net.wait(days: 20)
        try net.send(.staking(.claim))
        #expect(net.tokens(of: Mainnet.alice) <= before)
        try net.wait(days: 8)
        try net.send(.staking(.claim))
        #expect(net.tokens(of: Mainnet.alice) > before + 300_000)
    }
}
