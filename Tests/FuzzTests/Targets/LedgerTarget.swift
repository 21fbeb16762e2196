import Chain

@testable import APIServer
@testable import LedgerFixtures

extension FuzzTarget {
    /// Each is built once. The version 3 chain upgrades within about 16 steps.
    private static let preparedChains = [Revision.newest, .newest, .two, .one, .three].enumerated()
        .map {
            index, revision in
            MadeOnce {
                Result {
                    var history = try RandomHistory.prepared(
                        revision, kind: index % 2 == 0 ? .main : .development)
                    if revision == .three { try history.scheduleUpgrade() }
                    return history
                }
            }
        }

    /// The first step's bytes select the chain and the focus; the rest is a `RandomHistory`
    /// program.
    static let ledger = FuzzTarget(
        name: "ledger",
        summary: "signed and unsigned transactions on prepared chains, audited after each block",
        bytesMax: 64 * RandomHistory.stepBytes,
        seeds: {
            preparedChains.indices.map {
                [UInt8($0), 0, 0, 0] + RandomHistory.program(seed: UInt64($0), steps: 3)
            }
        },
        run: { input throws(FuzzFailure) in _ = try history(after: input) })

    static func history(after input: [UInt8]) throws(FuzzFailure) -> RandomHistory {
        var setup = ByteProgram(input)
        do {
            var history = try preparedChains[setup.choice(of: preparedChains.count)].value.get()
            let before = history.executedCount
            try history.runCrowded(
                Array(input.dropFirst(RandomHistory.stepBytes)), focus: UInt64(setup.uint16()))
            FuzzCounts.add(history.executedCount - before, "transactions in blocks")
            FuzzCounts.add(history.simulatedCount, "simulated transactions")
            return history
        } catch {
            throw FuzzFailure(description: "\(error)")
        }
    }
}
