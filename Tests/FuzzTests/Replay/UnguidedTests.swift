import API
import Chain
import Foundation
import Ledger
import TestScale
import Testing

@testable import LedgerFixtures

/// Seeded random inputs, for the targets that give every input a meaning.
@Suite struct UnguidedTests {
    private static let environment = ProcessInfo.processInfo.environment

    private static func input(for target: FuzzTarget, seed: UInt64) -> [UInt8] {
        let dice = Dice(seed: seed)
        return (0..<target.bytesMax).map { _ in UInt8(dice.below(256)) }
    }

    @Test(.slow)
    func `the ledger target's chain has every kind of address, and most actions succeed`()
        throws
    {
        let book = AddressBook(try FuzzTarget.history(after: []).chain)
        #expect(
            [book.multisigs, book.streams, book.invitations, book.contracts].allSatisfy {
                !$0.isEmpty
            })
        #expect(book.committees.contains { !$0.committee.queue.isEmpty })
        #expect(book.committees.contains { $0.committee.isElected })
        var inMotions: Set<ActionType> = []
        var missing = Set(ActionType.ofAccounts).subtracting([
            .misplaced, .executeProposal, .claimReturn,
        ])
        for seed in 0..<UInt8(8) where seed < 4 || !missing.isEmpty {
            let input = [seed] + Self.input(for: .ledger, seed: UInt64(seed)).dropFirst()
            let history = try FuzzTarget.history(after: input)
            missing.subtract(history.succeededActions)
            inMotions.formUnion(history.succeededInMotions)
        }
        #expect(inMotions.count >= 10)
        #expect(missing == [])
    }

    @Test(.slow) func `the API target gets past the checks of every route`() throws {
        let api = try InProcessAPI.shared.get()
        let book = AddressBook(api.history.chain)
        try #require(api.routes.count <= 128)
        let unreached = try api.routes.filter { route in
            try !(0..<UInt64(500)).contains { seed in
                try api.send(
                    CallGenerator(api.history, book, seed: seed, isHostile: true).call(to: route)
                ).status < 300
            }
        }
        // It has no peers, no document files and no restart.
        #expect(
            Set(unreached.map(\.path)) == [
                "/readyz", "/v1/documents/:root/:length", "/v1/documents/:root/:length/:index",
                "/v1/restarts/:genesis/accounts/:address",
            ])
        for seed in 0..<UInt64(10) { try FuzzTarget.api.run(Self.input(for: .api, seed: seed)) }
    }

    /// `Tools/fuzz --unguided` runs this. Each input is saved first, because a trap leaves no time.
    @Test(.enabled(if: environment["ALTHING_FUZZ"] != nil))
    func campaign() throws {
        let target = try #require(
            FuzzTarget.all.first { $0.name == Self.environment["ALTHING_FUZZ"] })
        let file = URL(fileURLWithPath: try #require(Self.environment["ALTHING_FUZZ_INPUT"]))
        guard let seconds = Self.environment["ALTHING_FUZZ_SECONDS"].flatMap({ Int($0) }) else {
            return try target.run(Array(Data(contentsOf: file)))
        }
        let end = ContinuousClock.now + .seconds(seconds)
        while .now < end {
            let input = Self.input(for: target, seed: .random(in: 0...UInt64.max))
            try Data(input).write(to: file)
            try target.run(input)
            FuzzCounts.add(1, "inputs")
        }
        try FileManager.default.removeItem(at: file)
        for (name, count) in FuzzCounts.all {
            print("\(count) \(name), \(count * 1_000_000 / clock()) per CPU second")
        }
    }
}
