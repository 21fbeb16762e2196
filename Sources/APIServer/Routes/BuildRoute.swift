import API
import Chain
import Cryptography
import Hummingbird
import Ledger
import Texts

extension Handlers {
    func addBuildRoute(to table: inout RouteTable) {
        table.answer(Routes.build) { request, context in
            let body = try await request.collectBody(
                limit: TransactionIntent.bytesMax, within: bodyTime, context)
            do throws(IntentProblem) {
                let intent = try TransactionIntent(reading: Array(buffer: body), node.chain)
                return await build(intent, context)
            } catch {
                throw Problem(
                    .malformedIntent,
                    error.place.isEmpty ? error.detail : "\(error.place): \(error.detail)",
                    hint: "The manual shows an example; actions have the form of /v1/txs.",
                    details: ["place": error.place])
            }
        }
    }

    /// How many heights ahead a transaction stays valid. By chance: two clients that build the same
    /// at once must not get the same bytes, of which one would be for nothing.
    private static let validityHeights: ClosedRange<UInt64> = 1_000...9_999

    private func build(_ intent: TransactionIntent, _ context: APIContext) async -> BuildJSON {
        let status = await node.status()
        let state = await node.state()
        let stored = Queries.nextSequence(
            of: intent.sender, lane: intent.lane, at: status.height.advanced(by: 1), over: state)
        let pending = await node.nextSequence(intent.sender, intent.lane) ?? 0
        var transaction = Transaction(
            chainID: node.chain.chainID, sender: intent.sender,
            sequence: intent.sequence ?? max(stored, pending), lane: intent.lane,
            validUntil: status.height.advanced(by: .random(in: Handlers.validityHeights)),
            maxFee: .zero, gasLimit: 0, feePayer: intent.feePayer, actions: intent.actions,
            memo: intent.memo)
        let parameters = Queries.parameters(over: state)
        transaction.gasLimit = min(
            await gasLimit(of: transaction, parameters, context), parameters.blockGasLimit)
        transaction.maxFee =
            intent.maxFee
            ?? leastFee(forGas: transaction.gasLimit, parameters, status.offerToExceed)
        let signed = SignedTransaction(transaction: transaction, signatures: [])
        let answer = await trial(of: signed, context)
        var simulation = SimulationJSON(
            answer, isSigned: false, objection: await objection(to: signed, answer), node.chain,
            DeadlineDates(after: status))
        simulation.warnings = await warnings(about: transaction)
        let sentences = ActionSentences(amount: { amount, asset in
            Queries.asset(asset, over: state).map {
                AmountText.print(
                    amount, symbol: $0.symbol.uppercased(), decimals: $0.decimals)
            } ?? "\(amount) base units of asset \(asset)"
        })
        return BuildJSON(transaction, simulation, sentences, node.chain)
    }

    private func leastFee(
        forGas gas: UInt64, _ parameters: Chain.Parameters, _ offer: GasOffer?
    ) -> Amount {
        let least = Fees.minimumFee(gasLimit: gas, floor: parameters.priceFloor)
        return max(least ?? Amount(.max), offer?.raised(forGas: gas) ?? .zero)
    }

    /// What a transaction asks for, by dry runs at the least price.
    private func gasLimit(
        of transaction: Transaction, _ parameters: Chain.Parameters, _ context: APIContext
    ) async -> UInt64 {
        var trial = GasTrial(most: parameters.blockGasLimit)
        while true {
            var attempt = transaction
            attempt.gasLimit = trial.limit
            attempt.maxFee = leastFee(forGas: trial.limit, parameters, nil)
            let answer = await self.trial(
                of: SignedTransaction(transaction: attempt, signatures: []), context)
            let code = answer.failure?.code ?? ""
            if GasTrial.shortOfFunds.contains(code), trial.isTooDear() { continue }
            if GasTrial.shortOfGas.contains(code), trial.isTooLittle() { continue }
            guard case .executed(let done) = answer else { return trial.limit }
            return GasTrial.limit(
                simulated: done.receipt.gasUsed, signatures: attempt.feePayer == nil ? 1 : 2)
        }
    }
}
