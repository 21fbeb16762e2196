import API
import Chain
import Ledger
import Metering

/// Lets one request at a time run contracts, so that clients who pay nothing take one core at most.
/// The limit of connections bounds the line.
actor ContractTurns {
    /// All handlers of a process share its cores, also those for an earlier state.
    static let shared = ContractTurns()

    private var isTaken = false
    private var line: [CheckedContinuation<Void, Never>] = []

    func begin() async {
        if isTaken { await withCheckedContinuation { line.append($0) } }
        isTaken = true
    }

    func end() {
        if line.isEmpty { isTaken = false } else { line.removeFirst().resume() }
    }
}

extension Handlers {
    /// Runs what may call contracts in its turn, and charges its gas.
    func inTurn<Value>(
        _ body: () async -> (Value, gas: UInt64)
    ) async -> (Value, gas: UInt64) {
        await ContractTurns.shared.begin()
        let (value, gas) = await body()
        await ContractTurns.shared.end()
        WorkMeter.charge(Int(gas), .gas)
        return (value, gas)
    }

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
            return await inTurn(simulate).0
        }
        let (answer, gas) = await simulate()
        WorkMeter.charge(Int(gas), .gas)
        return answer
    }
}

extension Action {
    fileprivate var mayRunContracts: Bool {
        switch self {
        case .contract, .submitProposal, .proposeWithDocuments, .executeProposal,
            .committee(.execute):
            true
        case .community(let action): action.submission != nil
        case .transfer, .addDeposit, .castBallot, .cancelProposal, .claimDeposit, .staking,
            .claimStream, .representation, .signPetition, .token, .account, .committee, .misplaced:
            false
        }
    }
}
