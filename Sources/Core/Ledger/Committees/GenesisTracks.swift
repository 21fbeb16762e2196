import Chain

extension Genesis {
    /// The track that a committee records for starting with these funds; nil without any.
    public func track(ofCommitteeFunds funds: Amount) -> Track? {
        guard funds > .zero else { return nil }
        let spend = TreasuryPayment(
            recipient: ModuleAccounts.treasury, asset: .native, amount: funds)
        return Tracks.spendTrack(of: [spend]) { _ in
            funds.advanced(by: treasury.first?.amount.value ?? 0)
        }
    }
}
