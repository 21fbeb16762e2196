import Chain
import Cryptography
import Texts

extension ContractActionJSON {
    /// What it runs, where it names the code.
    public var run: (code: Digest, method: String, arguments: [UInt8])? {
        switch self {
        case .createContract(let code, _, let arguments, _, _):
            (code, ContractInterface.initName, arguments.bytes)
        case .migrateContract(_, let code, let arguments, _):
            (code, ContractInterface.migrateName, arguments.bytes)
        case .callContract(_, let code, let method, let arguments, _, _):
            code.wrappedValue.map { ($0, method, arguments.bytes) }
        default: nil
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
