import Chain

extension Mempool {
    /// What stands against a transaction as it is, whether or not anybody has signed it; nil if the
    /// pool would take it, or has it.
    func objection(
        to signed: SignedTransaction, facts: AdmissionFacts, height: Height
    ) -> Refusal? {
        let content = signed.transaction
        do throws(MempoolError) {
            _ = try victims(of: try standing(of: signed, facts: facts, height: height))
            return nil
        } catch .known {
            return nil
        } catch {
            var refusal = error.refusal
            refusal.leastFee = rival(of: content, error)?.raised(forGas: content.gasLimit)
            return refusal
        }
    }

    /// The offer that a transaction has to exceed; nil where no fee helps.
    private func rival(of content: Transaction, _ error: MempoolError) -> GasOffer? {
        switch error {
        case .replacementUnderpriced:
            offer(at: content.sequence, in: Lane(sender: content.sender, number: content.lane))
        case .poolFull: offerToExceed
        case .known, .sequenceTooLow, .sequenceTooFarAhead, .laneFull, .accountFull, .sourceFull,
            .feesExceedBalance, .expired:
            nil
        }
    }
}

extension Replica {
    /// Why a client's transaction would not get into the pool now; nil if it would.
    public func objection(
        to transaction: SignedTransaction, facts: AdmissionFacts
    ) -> Refusal? {
        mempool.objection(to: transaction, facts: facts, height: finalized.height)
    }
}
