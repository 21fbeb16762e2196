import Chain
import Cryptography
import Testing

@testable import CommandSupport

@Suite struct JournalRuleTests {
    private static let alice = Address([UInt8](repeating: 1, count: 32))
    private static let bob = Address([UInt8](repeating: 2, count: 32))

    private static func transaction(
        _ actions: [Action] = [.transfer(to: bob, asset: .native, amount: Amount(5))]
    ) throws -> Transaction {
        Transaction(
            chainID: try #require(ChainID("test-1")), sender: alice, sequence: 4,
            validUntil: Height(100), maxFee: .zero, gasLimit: 1, actions: actions)
    }

    @Test func `only the sender, the actions and the memo distinguish a payment`() throws {
        let old = try Self.transaction()
        var new = old
        (new.sequence, new.lane, new.validUntil, new.maxFee) = (9, 3, Height(7), Amount(8))
        #expect(JournalRule.isRepeat(new, of: old))
        var others = [old, old, old]
        others[0].memo = [1]
        others[1].sender = Self.bob
        others[2].actions = [.transfer(to: Self.bob, asset: .native, amount: Amount(6))]
        for other in others { #expect(!JournalRule.isRepeat(other, of: old)) }
    }

    @Test func `a defensive transaction is never a repeat, unless it also pays`() throws {
        let payment = try Self.transaction().actions
        for action in [Action.account(.stop), .account(.revokeAll), .cancellation(by: Self.alice)] {
            let (alone, mixed) = try (
                Self.transaction([action]), Self.transaction([action] + payment)
            )
            #expect(!JournalRule.isRepeat(alone, of: alone))
            #expect(JournalRule.isRepeat(mixed, of: mixed))
        }
    }

    @Test(
        arguments: [
            ([], 0, 4), ([], 5, 4), ([], .max, 4), ([3, 5], .max, 4),
            ([4, 5], 0, 4), ([4, 5], 4, 4), ([4, 5], 5, 5), ([4, 5], 6, 6), ([4, 5, 7], .max, 6),
        ] as [([UInt64], UInt64, UInt64)])
    func `a node cannot move the sequence beyond the recorded transactions`(
        recorded: [UInt64], pending: UInt64, expected: UInt64
    ) {
        let next = JournalRule.sequence(proven: 4, recorded: Set(recorded), pending: pending)
        #expect(next == expected)
    }

    @Test(
        arguments: [
            (4, nil, 99, false), (5, nil, 99, true), (4, nil, 100, true),
            (5, 100, 50, true), (5, 99, 50, false), (0, nil, 99, false),
        ] as [(UInt64, UInt64?, UInt64, Bool)])
    func `a transaction is closed once it has expired, or its sequence stays used until then`(
        proven: UInt64, laneEnd: UInt64?, height: UInt64, expected: Bool
    ) throws {
        let isClosed = JournalRule.isClosed(
            try Self.transaction(), proven: proven, laneEnd: laneEnd.map { Height($0) },
            at: Height(height))
        #expect(isClosed == expected)
    }
}
