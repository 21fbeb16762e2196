import Chain
import Cryptography
import Texts

extension ActionSentences {
    func contractOrToken(_ action: ActionJSON) -> String {
        switch action {
        case .storeCode(let image):
            "Store the code \(Digest(.code, image.bytes)) of \(image.bytes.count) bytes."
        case .createContract(let code, let keeper, let bytes, let payments, let depositMax):
            "Create a contract of the code \(code) by "
                + call(ContractInterface.initName, code, bytes) + costs(payments, depositMax) + " "
                + keeping(keeper)
        case .callContract(let contract, let code, let method, let bytes, let payments, let most):
            "Call \(call(method, code.wrappedValue, bytes)) of \(account(contract))"
                + costs(payments, most)
        case .migrateContract(let contract, let code, let bytes, let depositMax):
            "Give \(account(contract)) the code \(code) by "
                + call(ContractInterface.migrateName, code, bytes) + costs([], depositMax)
        case .setKeeper(let contract, let keeper):
            "Change the keeper of \(account(contract)). " + keeping(keeper)
        case .pauseContract(let contract, let duration):
            "Pause the contract \(account(contract)) for \(DurationText.print(duration.value))."
        case .resumeContract(let contract): "End the pause of the contract \(account(contract))."
        case .createToken(let name, let symbol, let decimals, let minter, let supply):
            "Create the token \(line(symbol)), “\(line(name))”, and get "
                + AmountText.number(supply, decimals: decimals) + " of it. " + minting(minter)
        case .mintToken(let asset, let sum, let recipient):
            "Mint \(amount(sum, asset)) for \(account(recipient))."
        case .burnToken(let asset, let sum): "Destroy \(amount(sum, asset))."
        case .setMinter(let asset, let minter):
            "Give up minting the asset \(asset). " + minting(minter)
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .setAuthority,
            .createValidator, .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate,
            .undelegate, .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn,
            .setParameter, .spend, .stream, .recallStream, .createAsset, .mint, .returnStake,
            .upgrade, .cancelUpgrade, .pause, .resume, .cancelQueued, .unknown:
            preconditionFailure("it concerns neither a contract nor a token: \(action)")
        }
    }

    private func call(_ method: String, _ code: Digest?, _ bytes: BytesJSON) -> String {
        let words = code.flatMap { arguments($0, method, bytes.bytes) }
        let raw = bytes.bytes.isEmpty ? "" : "bytes \(bytes.formText)"
        return "\(String(printable: method.utf8))(\(words ?? raw))"
    }

    private func costs(_ payments: [CallPaymentJSON], _ depositMax: Amount) -> String {
        payments.map { ", pay \(amount($0.amount, $0.asset))" }.joined()
            + ", deposit at most \(amount(depositMax, .native))."
    }

    private func keeping(_ keeper: Nullable<AddressJSON>) -> String {
        keeper.wrappedValue.map { "Its code can be changed by \(account($0))." }
            ?? "Its code can never be changed."
    }

    private func minting(_ minter: Nullable<AddressJSON>) -> String {
        minter.wrappedValue.map { "More can be minted by \(account($0))." }
            ?? "There will never be more of it."
    }
}
