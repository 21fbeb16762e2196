import Metering

/// Lets one request at a time run contracts, so that clients who pay nothing take one core at most.
/// The limit of connections bounds the line.
package actor ContractTurns {
    /// All handlers of a process share its cores, also those for an earlier state.
    package static let shared = ContractTurns()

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

extension StateRoutes {
    /// Runs what may call contracts in its turn, and charges its gas.
    package func inTurn<Value>(
        _ body: () async -> (Value, gas: UInt64)
    ) async -> (Value, gas: UInt64) {
        await node.contractTurns?.begin()
        let (value, gas) = await body()
        await node.contractTurns?.end()
        WorkMeter.charge(Int(gas), .gas)
        return (value, gas)
    }
}
