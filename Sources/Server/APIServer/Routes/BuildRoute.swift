import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import NIOCore
import StateQueries
import StateTree
import Texts

extension TransactionRoutes {
    func addBuildRoute(to table: inout RouteTable) {
        table.answer(Routes.build) { request, context in
            await build(try await readIntent(request, context, TransactionIntent.init))
        }
    }

    func readIntent<Intent>(
        _ request: Request, _ context: APIContext,
        _ read: ([UInt8], ChainDescription) throws(IntentProblem) -> Intent
    ) async throws -> Intent {
        let body = try await request.collectBody(
            limit: TransactionIntent.bytesMax, within: sources.bodyTime, context)
        WorkMeter.charge(body.readableBytes, .parsedJSONByte)
        do throws(IntentProblem) {
            return try read(Array(buffer: body), node.chain)
        } catch {
            throw Problem(
                .malformedIntent,
                error.place.isEmpty ? error.detail : "\(error.place): \(error.detail)",
                hint: "Actions have the same format as in /v1/txs. See the manual for an "
                    + "example.",
                details: ["place": error.place])
        }
    }

    /// How many heights ahead a transaction stays valid. By chance: two clients that build the same
    /// at once must not get the same bytes, of which one would be for nothing.
    private static let validityHeights: ClosedRange<UInt64> = 1_000...9_999

    private func build(_ intent: TransactionIntent) async -> BuildJSON {
        let status = await node.status()
        let state = await node.state()
        let stored = Queries.nextSequence(
            of: intent.sender, lane: intent.lane, at: status.height.advanced(by: 1), over: state)
        let pending = await node.nextSequence(intent.sender, intent.lane) ?? 0
        var transaction = Transaction(
            chainID: node.chain.chainID, sender: intent.sender,
            sequence: intent.sequence ?? max(stored, pending), lane: intent.lane,
            validUntil: intent.validUntil
                ?? status.height.advanced(by: .random(in: Self.validityHeights)),
            maxFee: .zero, gasLimit: 0, feePayer: intent.feePayer, actions: intent.actions,
            memo: intent.memo)
        (transaction.expiresAt, transaction.rightsVersion) = (
            intent.expiresAt, intent.rightsVersion
        )
        // Only where it is required, because clients compare the bytes with their own.
        if intent.rightsVersion == nil, intent.actions.contains(where: \.changesRights),
            let rights = Queries.rights(of: intent.sender, over: state), rights.isGuarded
        {
            transaction.rightsVersion = rights.version
        }
        let parameters = Queries.parameters(over: state)
        transaction.gasLimit = min(
            await gasLimit(of: transaction, parameters), parameters.blockGasLimit)
        let rivals = [status.offerToExceed, await gas.congestionPrice()].compactMap(\.self)
        transaction.maxFee =
            intent.maxFee
            ?? leastFee(
                forGas: transaction.gasLimit, parameters, rivals.max { $0.isLess(than: $1) })
        let signed = SignedTransaction(transaction: transaction, signatures: [])
        let answer = await trial(of: signed)
        var simulation = SimulationJSON(
            answer, isSigned: false, objection: await objection(to: signed, answer), node.chain,
            DeadlineDates(after: status))
        simulation.warnings = await Warnings(sources: sources).warnings(about: transaction, answer)
        let sentences = await sentences(for: transaction, over: state)
        return BuildJSON(transaction, simulation, sentences, node.chain)
    }

    /// For so many codes one request runs the description; arguments for others stay bytes.
    private static let descriptionsMax = 8

    private func sentences(
        for transaction: Transaction, over state: some StateReader
    ) async -> ActionSentences {
        var sentences = ActionSentences(amount: { amount, asset in
            Queries.asset(asset, over: state).map {
                AmountText.print(amount, symbol: $0.symbol.uppercased(), decimals: $0.decimals)
            } ?? "\(amount) base units of asset \(asset)"
        })
        sentences.symbol = { Queries.asset($0, over: state)?.symbol }
        sentences.prefix = node.chain.addressPrefix
        let motions = ReviewedMotion.all(in: transaction.actions, over: state).map(\.content)
        for content in motions { sentences.add(content, node.chain) }
        let actions = (transaction.actions + motions.flatMap(\.actions))
            .map { ActionJSON($0, node.chain) }.ofContracts
        for case .callContract(let contract, _, _, _, _, _) in actions {
            let address = try? Address(text: contract.text, prefix: node.chain.addressPrefix)
            sentences.presentCode[contract] = address.flatMap {
                Queries.contract($0, over: state)?.record.code
            }
        }
        // The present code would mislead a signer where the transaction itself replaces it.
        for case .migrateContract(let contract, _, _, _) in actions {
            sentences.presentCode[contract] = nil
        }
        var new: [Digest: [UInt8]] = [:]
        for case .storeCode(let image) in actions { new[Digest(.code, image.bytes)] = image.bytes }
        let codes = Set(actions.compactMap { $0.run?.code } + sentences.presentCode.values)
        for code in codes.sorted().prefix(Self.descriptionsMax) {
            guard let image = new[code] ?? Queries.image(code, over: state) else { continue }
            (sentences.interfaces[code], _) = await queries.inTurn { Queries.describe(image) }
        }
        return sentences
    }

    private func leastFee(
        forGas gas: UInt64, _ parameters: Chain.Parameters, _ offer: GasOffer?
    ) -> Amount {
        let least = Fees.minimumFee(gasLimit: gas, floor: parameters.priceFloor)
        return max(least ?? Amount(.max), offer?.raised(forGas: gas) ?? .zero)
    }

    /// What a transaction asks for, by dry runs at the least price.
    private func gasLimit(
        of transaction: Transaction, _ parameters: Chain.Parameters
    ) async -> UInt64 {
        var trial = GasTrial(most: parameters.blockGasLimit)
        while true {
            var attempt = transaction
            attempt.gasLimit = trial.limit
            attempt.maxFee = leastFee(forGas: trial.limit, parameters, nil)
            let answer = await self.trial(
                of: SignedTransaction(transaction: attempt, signatures: []))
            if trial.retries(after: answer.failure?.code ?? "") { continue }
            guard case .executed(let done) = answer else { return trial.limit }
            return trial.finalLimit(
                simulated: done.receipt.gasUsed, of: attempt.actions,
                signatures: attempt.feePayer == nil ? 1 : 2)
        }
    }
}
