import ContractKit
import Foundation
import Machine
import Testing

/// `ALTHING_CONTRACT_CALLS` sets the number of calls for each contract.
@Suite(.serialized) struct ModelTests {
    private static let models: [any Model.Type] = [
        PricesModel.self, PoolModel.self, MarketModel.self, LendingModel.self, CoinModel.self,
        CollectiblesModel.self, MarginModel.self, VestingModel.self, FundraiserModel.self,
    ]

    @Test(arguments: StandardContract.allCases)
    func `random calls do what plain arithmetic says`(_ contract: StandardContract) throws {
        let model = try #require(ModelTests.models.first { $0.contract == contract })
        let asked = ProcessInfo.processInfo.environment["ALTHING_CONTRACT_CALLS"].flatMap(Int.init)
        let calls = max(asked ?? 0, 8_000)
        let image = try Image(checking: contract.image)
        var missed = Set(model.cases.split(separator: " ").map(String.init))
        var successes = 0
        for seed in 0..<calls / Trial.calls {
            let trial = Trial(image, seed: UInt64(seed))
            try trial.run(model)
            missed.subtract(trial.reached)
            successes += trial.successes
        }
        #expect(missed.isEmpty)
        #expect(successes > calls / 4)
        if asked != nil { print("\(contract): \(successes) of \(calls) calls succeeded") }
    }
}
