import API
import Chain
import Ledger
import Metering
import StateQueries

extension TransactionRoutes {

    /// Simulates a transaction; one that runs no contract waits for no other.
    func trial(of signed: SignedTransaction) async -> SimulationAnswer {
        func simulate() async -> (SimulationAnswer, gas: UInt64) {
            let answer = await node.simulate(signed)
            // A violation leaves no receipt, however much work preceded it.
            let isBroken = answer.failure?.code == BrokenInvariant.refusal.code
            return (
                answer,
                answer.simulation?.receipt.gasUsed
                    ?? (isBroken ? min(signed.transaction.gasLimit, 1 << 30) : 0)
            )
        }
        if signed.transaction.actions.contains(where: \.mayRunContracts) {
            return await queries.inTurn(simulate).0
        }
        let (answer, gas) = await simulate()
        WorkMeter.charge(Int(gas), .gas)
        return answer
    }
}

extension Action {
    fileprivate var mayRunContracts: Bool {
        switch self {
        case .contract, .executeProposal, .committee(.execute): true
        default: proposalDraft != nil
        }
    }
}
