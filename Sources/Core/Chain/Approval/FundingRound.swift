extension FundingRound {
    /// For each bid, the spend or stream that pays it.
    public var decisions: [Decision] {
        bids.map { bid in
            guard bid.over > 0 else {
                let payment = TreasuryPayment(
                    recipient: bid.recipient, asset: asset, amount: bid.amount)
                return .spend(TreasurySpend(payments: [payment]))
            }
            let start = Timestamp(0)
            let schedule = StreamSchedule.linear(
                amount: bid.amount, start: start, cliff: start, end: Timestamp(bid.over))
            return .stream(
                StreamPlan(recipient: bid.recipient, asset: asset, afterExecution: schedule))
        }
    }
}
