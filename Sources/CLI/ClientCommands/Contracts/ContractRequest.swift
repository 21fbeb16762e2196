import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Ledger
import Terminal

struct DepositOptions: ParsableArguments {
    @Option(
        help: "The maximum storage deposit (default: slightly more than the dry run needs).")
    var depositMax: String?
}

/// Something that runs a contract's code, which an account sends or holders are asked to decide.
struct ContractRequest {
    let code: ContractCode
    let method: ContractInterface.Method
    /// The action, for a limit of its deposit.
    let action: (_ depositMax: Amount) -> ContractAction

    /// The words that `contract deploy` and `gov propose deploy` share.
    struct Deploy: ParsableArguments {
        @Argument(help: ContractCode.help) var code: String
        @OptionGroup var call: CallOptions
        @Option(help: "The admin who may upgrade the code, like treasury; none forbids upgrades.")
        var keeper = "none"
        @OptionGroup var build: BuildOptions

        func request(_ builder: TransactionBuilder) async throws -> ContractRequest {
            let desk = CallDesk(builder)
            let code = try await ContractCode(named: code, build, builder.options.client)
            let method = code.hook(ContractInterface.initName)
            let terms = try await desk.terms(call, for: method).terms
            let keeper = try builder.account(orMe: keeper)
            return ContractRequest(code: code, method: method) {
                .create(code: code.digest, keeper: keeper, terms.limited(to: $0))
            }
        }
    }

    struct Call: ParsableArguments {
        @Argument(help: "The contract's address.") var contract: String
        @Argument(help: "The method's name.") var method: String
        @OptionGroup var call: CallOptions

        func request(_ builder: TransactionBuilder) async throws -> ContractRequest {
            let desk = CallDesk(builder)
            let (address, code) = try await desk.contract(contract)
            let method = try code.method(method)
            let terms = try await desk.terms(call, for: method).terms
            return ContractRequest(code: code, method: method) {
                .call(address, code: code.digest, method: method.name, terms.limited(to: $0))
            }
        }
    }

    struct Migrate: ParsableArguments {
        @Argument(help: "The contract's address.") var contract: String
        @Argument(help: ContractCode.help) var code: String
        @OptionGroup var call: CallOptions
        @OptionGroup var build: BuildOptions

        func validate() throws {
            guard call.pay.isEmpty else { throw ValidationError("a migration takes no --pay") }
        }

        func request(_ builder: TransactionBuilder) async throws -> ContractRequest {
            let desk = CallDesk(builder)
            let address = try await desk.contract(contract).address
            let code = try await ContractCode(named: code, build, builder.options.client)
            let method = code.hook(ContractInterface.migrateName)
            let arguments = try await desk.terms(call, for: method).terms.arguments
            return ContractRequest(code: code, method: method) {
                .migrate(address, code: code.digest, arguments: arguments, depositMax: $0)
            }
        }
    }

    /// Sends it, behind the code if the chain does not have that yet.
    func send(_ builder: TransactionBuilder, _ deposit: DepositOptions) async throws {
        let store: [Action] =
            try await isStored(builder.client) ? [] : [.contract(.store(image: code.image))]
        let senders = try builder.senders.map { try builder.account(of: $0) }
        let limit = try await depositMax(deposit, builder.chain) {
            try await neededDeposit(after: store, of: senders, builder)
        }
        let desk = CallDesk(builder)
        let results = try await builder.send(
            telling: store + [.contract(action(limit))],
            interfaces: code.interface.map { [code.digest: $0] } ?? [:])
        for contract in builder.finalized.flatMap(\.createdContracts) {
            builder.report("contract", builder.chain.text(contract), isID: true)
        }
        for event in results.flatMap(\.events) {
            // Only the receipt knows the address of a contract that a motion creates.
            if case .contractCreated(let contract, _, _) = event,
                let acting = builder.planner.acting
            {
                let found = try await builder.client.get(Routes.contract, contract.text)
                guard found.code == code.digest,
                    found.creator.text == builder.chain.text(acting.address)
                else {
                    throw CommandError(
                        "proof.refused",
                        "the node named a contract that this motion did not create",
                        hint: "the motion may have executed; check it on another node")
                }
                builder.report("contract", printable(contract), isID: true)
            } else if case .tokenCreated(_, let symbol, _, _) = event {
                builder.report("token", printable(symbol))
            } else if case .contractCalled(_, _, _, let result) = event,
                let words = await desk.words(result.bytes, of: method, hasSymbols: true)
            {
                builder.report("result", words)
            }
        }
    }

    func propose(_ proposer: Proposer, _ deposit: DepositOptions, title: String) async throws {
        let builder = proposer.builder
        guard try await isStored(builder.client) else {
            throw CommandError(
                "contract.unknown_code", "a proposal can only use code that is stored on chain",
                hint: "upload the code with `contract store` first", exit: .notFound)
        }
        let limit = try await depositMax(deposit, builder.chain) {
            try await proposer.storageDeposit(for: action(.zero))
        }
        try await proposer.submit([.contract(action(limit))], title: title)
    }

    private func isStored(_ client: Client) async throws -> Bool {
        do {
            _ = try await ContractCode(code.digest, client)
            return true
        } catch let error as CommandError where error.code == ProblemKind.codeNotFound.code {
            return false
        }
    }

    /// Others may change the contract's storage until the block comes, so the limit has room for
    /// so many bytes more than a trial needed.
    private static let spareBytes: UInt64 = 256

    private func depositMax(
        _ options: DepositOptions, _ chain: ChainInfo, needed: () async throws -> Amount
    ) async throws -> Amount {
        if let text = options.depositMax { return try chain.amount(text, "--deposit-max") }
        let spare = multiplyDividingDown(chain.parameters.byteDeposit.value, Self.spareBytes, by: 1)
        return try await needed().advanced(by: spare ?? 0)
    }

    private func neededDeposit(
        after first: [Action], of senders: [Address], _ builder: TransactionBuilder
    ) async throws -> Amount {
        let chain = builder.chain
        let actions = first + [.contract(action(Amount(.max)))]
        var most = Amount.zero
        for sender in senders {
            var events: [EventJSON] = []
            do {
                events = try await builder.planner.plan({ _, _ in actions }, of: sender, named: "")
                    .outcome.events
            } catch  where senders.count > 1 {
                // A group continues without that member; the dry run that follows decides.
            }
            for case .transferred(_, let payee, _, let amount) in events
            where payee.text == chain.text(ModuleAccounts.deposits) {
                most = max(most, amount)
            }
        }
        return most
    }
}

extension CallTerms {
    fileprivate func limited(to depositMax: Amount) -> CallTerms {
        CallTerms(arguments: arguments, payments: payments, depositMax: depositMax)
    }
}
