import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Which pauses stop the clock that all contracts share.
@Suite struct ContractPauseTests {
    private let day = Milliseconds.day
    private let paused = Address(creator: Mainnet.alice, lane: 0, sequence: 0, actionIndex: 1)
    private let other = Address(creator: Mainnet.alice, lane: 0, sequence: 0, actionIndex: 2)

    /// A chain with two contracts that return their `now`.
    private func deployed(_ revision: Revision) throws -> Mainnet {
        let net = try Mainnet(revision, age: 0)
        let image = Assembler.image(["go": [.host(.facts, [.buffer]), .tell(88)]])
        try #require(try net.attempt(.store(image), .create(image), .create(image)) == "ok")
        return net
    }

    private func lagDays(of contract: Address, on net: Mainnet) throws -> UInt64 {
        let call = net.chain.signed(net.chain.transaction([.call(contract)], from: Mainnet.bob))
        let facts = try #require(try net.chain.append([call]).execution.receipts[0].callResult)
        return try (net.now.value - UInt64(decoding: Array(facts.suffix(8)))) / day
    }

    @Test(arguments: [Revision.three, .six])
    func `pausing one contract does not stop another's deadlines`(revision: Revision) throws {
        let net = try deployed(revision)
        try net.outcome(of: net.approve(.pauseContract(paused, duration: 7 * day)))
        try net.wait(days: 3)
        #expect(try net.attempt(.call(paused)) == "contract.paused")
        #expect(try lagDays(of: other, on: net) == (revision == .three ? 3 : 0))
    }

    @Test(
        arguments: [
            (.two, false, 0), (.two, true, 0), (.three, false, 5), (.three, true, 3),
            (.six, false, 2), (.six, true, 2),
        ] as [(Revision, Bool, UInt64)])
    func `deadlines do not run while the module is paused`(
        revision: Revision, isResumed: Bool, lag: UInt64
    ) throws {
        let net = try deployed(revision)
        _ = try net.approve(.pause(ModulePause(module: .contracts, duration: 2 * day)))
        try net.wait(days: 1)
        _ = try net.approve(.pauseContract(paused, duration: 4 * day))
        try net.wait(days: 2)
        if isResumed { _ = try net.approve(.resumeContract(paused)) }
        try net.wait(days: 7)
        #expect(try [paused, other].map { try lagDays(of: $0, on: net) } == [lag, lag])
    }

    @Test func `a single contract cannot be paused`() throws {
        let net = try deployed(.newest)
        let pause = try net.submission([.pauseContract(paused, duration: day)])
        #expect(try net.attempt(pause) == "tx.action_removed")
    }

    @Test(arguments: [PausableModule.transfers, .assets])
    func `contracts and their clock stop while payments are paused`(module: PausableModule) throws {
        let net = try deployed(.newest)
        _ = try net.approve(.pause(ModulePause(module: module, duration: 6 * day)))
        _ = try net.approve(.pause(ModulePause(module: .contracts, duration: day)))
        try net.outcome(of: net.approve(.resume(.contracts)))
        try net.wait(days: 3)
        #expect(try net.attempt(all: [.call(other)]) == "gov.paused")
        try net.outcome(of: net.approve(.resume(module)))
        try net.wait(days: 4)
        #expect(try lagDays(of: other, on: net) == 3)
    }

    @Test func `a pause of transfers from version 6 stops the clock from the upgrade`() throws {
        let net = try deployed(.six)
        try net.wait(days: 15)
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 19, hours: 12)
        _ = try net.approve(.pause(ModulePause(module: .transfers, duration: 5 * day)))
        try net.activate(upgrade)
        try net.wait(days: 5)
        #expect(try lagDays(of: other, on: net) == 3)
    }

    @Test(arguments: [false, true])
    func `a pause from version 3 stops the clock until that pause ends`(isResumed: Bool) throws {
        let net = try deployed(.three)
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 19)
        _ = try net.approve(.pauseContract(paused, duration: 5 * day))
        try net.activate(upgrade)
        try net.wait(days: 1)
        if isResumed { _ = try net.approve(.resumeContract(paused)) }
        try net.wait(days: 4)
        #expect(try lagDays(of: other, on: net) == (isResumed ? 3 : 5))
    }
}
