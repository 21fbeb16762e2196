import Chain
import Cryptography
import Texts

/// What an account asks for about contracts; in a proposal the treasury asks for it.
public enum ContractActionJSON: Codable, Sendable {
    case storeCode(image: BytesJSON)
    case createContract(
        code: Digest, keeper: Nullable<AddressJSON>, arguments: BytesJSON,
        payments: [CallPaymentJSON], depositMax: Amount)
    case callContract(
        contract: AddressJSON, code: Nullable<Digest>, method: String, arguments: BytesJSON,
        payments: [CallPaymentJSON], depositMax: Amount)
    case migrateContract(
        contract: AddressJSON, code: Digest, arguments: BytesJSON, depositMax: Amount)
    case setKeeper(contract: AddressJSON, keeper: Nullable<AddressJSON>)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case storeCode, createContract, callContract, migrateContract, setKeeper
    }

    init(_ action: ContractAction, _ chain: ChainDescription) {
        let text = chain.text(_:)
        switch action {
        case .store(let image): self = .storeCode(image: BytesJSON(image))
        case .create(let code, let keeper, let terms):
            self = .createContract(
                code: code, keeper: Nullable(keeper.map(text)),
                arguments: BytesJSON(terms.arguments),
                payments: terms.payments.map { CallPaymentJSON($0) }, depositMax: terms.depositMax)
        case .call(let contract, let code, let method, let terms):
            self = .callContract(
                contract: text(contract), code: Nullable(code), method: method,
                arguments: BytesJSON(terms.arguments),
                payments: terms.payments.map { CallPaymentJSON($0) }, depositMax: terms.depositMax)
        case .migrate(let contract, let code, let arguments, let depositMax):
            self = .migrateContract(
                contract: text(contract), code: code, arguments: BytesJSON(arguments),
                depositMax: depositMax)
        case .setKeeper(let contract, let keeper):
            self = .setKeeper(contract: text(contract), keeper: Nullable(keeper.map(text)))
        }
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> ContractAction {
        switch self {
        case .storeCode(let image): .store(image: image.bytes)
        case .createContract(let code, let keeper, let arguments, let payments, let most):
            .create(
                code: code, keeper: try chain.address(keeper, "keeper"),
                CallTerms(
                    arguments: arguments.bytes, payments: payments.map(\.value), depositMax: most))
        case .callContract(let to, let code, let method, let arguments, let payments, let most):
            .call(
                try chain.address(to, "contract"), code: code.wrappedValue, method: method,
                CallTerms(
                    arguments: arguments.bytes, payments: payments.map(\.value), depositMax: most))
        case .migrateContract(let contract, let code, let arguments, let depositMax):
            .migrate(
                try chain.address(contract, "contract"), code: code, arguments: arguments.bytes,
                depositMax: depositMax)
        case .setKeeper(let contract, let keeper):
            .setKeeper(try chain.address(contract, "contract"), try chain.address(keeper, "keeper"))
        }
    }

    /// What it runs, where it names the code.
    public var run: (code: Digest, method: String, arguments: [UInt8])? {
        switch self {
        case .createContract(let code, _, let arguments, _, _):
            (code, ContractInterface.initName, arguments.bytes)
        case .migrateContract(_, let code, let arguments, _):
            (code, ContractInterface.migrateName, arguments.bytes)
        case .callContract(_, let code, let method, let arguments, _, _):
            code.wrappedValue.map { ($0, method, arguments.bytes) }
        case .storeCode, .setKeeper: nil
        }
    }
}

extension [ActionJSON] {
    /// What these actions ask of contracts, directly or in their motions and proposals.
    public var ofContracts: [ContractActionJSON] {
        var own = self
        for case .committee(.openMotion(_, _, let actions, _)) in self { own += actions }
        let all = own + own.flatMap { $0.proposed?.actions ?? [] }
        return all.compactMap { if case .contract(let action) = $0 { action } else { nil } }
    }
}

extension ActionSentences {
    func sentence(_ action: ContractActionJSON) -> String {
        switch action {
        case .storeCode(let image):
            "Store the code \(Digest(.code, image.bytes)) of \(image.bytes.count) bytes."
        case .createContract(let code, let keeper, let bytes, let payments, let depositMax):
            "Deploy a contract with the code \(code) by "
                + call(ContractInterface.initName, code, bytes) + costs(payments, depositMax) + " "
                + keeping(keeper)
        case .callContract(let contract, let code, let method, let bytes, let payments, let most):
            "Call \(call(method, code.wrappedValue ?? presentCode[contract], bytes)) on "
                + account(contract) + costs(payments, most)
                + (code.wrappedValue.map { " It must still have the code \($0)." } ?? "")
        case .migrateContract(let contract, let code, let bytes, let depositMax):
            "Upgrade \(account(contract)) to the code \(code) by "
                + call(ContractInterface.migrateName, code, bytes) + costs([], depositMax)
        case .setKeeper(let contract, let keeper):
            "Change the admin of \(account(contract)). " + keeping(keeper)
        }
    }

    private func call(_ method: String, _ code: Digest?, _ bytes: BytesJSON) -> String {
        let words = code.flatMap { interfaces[$0]?[method] }.flatMap {
            ContractText.words(bytes.bytes, as: $0.arguments, prefix: prefix, symbol: symbol)
        }
        let raw = bytes.bytes.isEmpty ? "" : "bytes \(bytes.formText)"
        return "\(String(printable: method.utf8))(\(words ?? raw))"
    }

    private func costs(_ payments: [CallPaymentJSON], _ depositMax: Amount) -> String {
        payments.map { ", pay \(amount($0.amount, $0.asset))" }.joined()
            + ", deposit at most \(amount(depositMax, .native))."
    }

    private func keeping(_ keeper: Nullable<AddressJSON>) -> String {
        keeper.wrappedValue.map { "Its code can be upgraded by \(account($0))." }
            ?? "Its code can never be changed."
    }
}
