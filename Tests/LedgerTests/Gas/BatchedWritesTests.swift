import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// On a large state, a block's time follows the number of records that it changes. Version 2
/// charges too little gas per record for batched transfers and vote delegation.
@Suite struct BatchedWritesTests {
    private static let versions = [Revision.two, .newest]

    private static func address(_ number: Int) -> Address {
        Address(Digest(.address, encoding: UInt64(number)).bytes)
    }

    private static func pay(_ number: Int) -> Action {
        .transfer(to: address(number), asset: .native, amount: .whole(1))
    }

    private static func representatives(for group: TopicGroup, from first: Int) -> Action {
        let list = (first..<first + 4).map(address).sorted().map {
            Representative(account: $0, weight: 2_500)
        }
        return .representation(RepresentationAction(group: group, representatives: list))
    }

    private func gasPerRecord(of actions: [Action], on net: Mainnet) throws -> UInt64 {
        var idle = net.chain
        let overhead = try idle.append().execution.changes.writes.count
        let signed = net.chain.signed(net.chain.transaction(actions, from: Mainnet.alice))
        let execution = try net.chain.append([signed]).execution
        let receipt = try #require(execution.receipts.first)
        #expect(receipt.status == .ok)
        return receipt.gasUsed / UInt64(execution.changes.writes.count - overhead)
    }

    @Test(arguments: versions)
    func `batched transfers pay for each record`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let batch = try gasPerRecord(of: (1...64).map(Self.pay), on: net)
        #expect((batch >= 9_000) == (revision != .two), "\(batch)")
    }

    @Test(arguments: versions)
    func `staking pays for each representative that it updates`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        for (index, group) in TopicGroup.allCases.enumerated() {
            try net.send(Self.representatives(for: group, from: 4 * index))
        }
        let stake = Action.staking(.delegate(validator: Community.operators[0], amount: .whole(1)))
        let gas = try gasPerRecord(of: [stake], on: net)
        #expect((gas >= 7_000) == (revision != .two), "\(gas)")
    }
}
