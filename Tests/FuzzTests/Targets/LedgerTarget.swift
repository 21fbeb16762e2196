import Chain

@testable import LedgerFixtures

extension FuzzTarget {
    /// The first step's bytes select the chain; the rest is a `RandomHistory` program.
    static let ledger = FuzzTarget(
        name: "ledger",
        summary: "every action and decision in the block executor, with supply and escrow audits",
        bytesMax: 400 * RandomHistory.stepBytes,
        seeds: {
            Revision.allCases.indices.map {
                [UInt8($0), 0, 0, 0] + RandomHistory.program(seed: UInt64($0), steps: 20)
            }
        },
        run: { input throws(FuzzFailure) in
            var setup = ByteProgram(input)
            var history = RandomHistory(
                setup.element(of: Revision.allCases.reversed()) ?? .newest,
                kind: setup.flag() ? .main : .development)
            do throws(AuditFailure) {
                try history.run(Array(input.dropFirst(RandomHistory.stepBytes)))
            } catch {
                throw FuzzFailure(description: error.description)
            }
        })
}
