import Chain
import Cryptography
import Ledger
import Replica
import StateTree

extension AdmissionFacts {
    /// What the mempool needs from the finalized state about a transaction that the ledger admits.
    public init(
        _ signed: SignedTransaction, nextSequence: UInt64, source: PublicKey?, _ rules: Rules,
        over state: some StateReader
    ) {
        let transaction = signed.transaction
        self.init(
            nextSequence: nextSequence, source: source,
            payerBalance: Queries.balance(
                of: transaction.feePayer ?? transaction.sender, over: state))
        isBulky = transaction.gasLimit > rules.blockGasLimit / 2
        firstBallotPower = Ledger.firstBallotPower(of: transaction, rules, over: state)
    }
}
