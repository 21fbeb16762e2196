/// Pays out grants evenly between two dates, and nothing before a cliff.
///
/// A recipient never gets more than is due, and what is due never shrinks.
@main enum Vesting: Contract {
    struct Grant: Value {
        let giver: Address, to: Address, asset: Asset
        var total: Amount, claimed: Amount = 0
        var start: UInt64, cliff: UInt64, end: UInt64, isRevocable: Bool
        static var type: StaticString {
            """
            giver: address, to: address, asset: asset, total: u64, claimed: u64, start: u64, \
            cliff: u64, end: u64, isRevocable: bool
            """
        }

        var due: Amount {
            guard date < end else { return total }
            return date < cliff ? 0 : share(total, date - start, of: end - start)
        }
    }

    static let last = Global<UInt64>(0, 0)
    static let grants = Table<UInt64, Grant>(1)

    static func grant(to: Address, start: UInt64, cliff: UInt64, end: UInt64, isRevocable: Bool)
        throws(Failure) -> UInt64
    {
        let payment = try onlyPayment()
        try require(start <= cliff && cliff <= end && start < end, "the dates are out of order")
        // A span that the giver mistook for a date would make all of it due at once.
        try require(end > date, "the end is not in the future")
        try require(to != ownAddress, "the contract cannot pay itself")
        let id = last.value + 1
        last.value = id
        grants[id] = Grant(
            giver: caller, to: to, asset: payment.asset, total: payment.amount, start: start,
            cliff: cliff, end: end, isRevocable: isRevocable)
        return id
    }

    /// Anybody may claim for the recipient, which may have no tokens for a fee yet.
    static func claim(id: UInt64) throws(Failure) {
        var grant = try grantOf(id)
        let amount = grant.due - grant.claimed
        try require(amount > 0, "nothing is due")
        grant.claimed += amount
        keep(grant, id)
        pay(amount, grant.asset, to: grant.to)
    }

    /// Ends a grant today. The recipient can still claim what is due.
    static func revoke(id: UInt64) throws(Failure) {
        var grant = try grantOf(id)
        try require(caller == grant.giver, "only the giver revokes")
        try require(grant.isRevocable, "the grant cannot be revoked")
        let rest = grant.total - grant.due
        grant.total -= rest
        (grant.end, grant.isRevocable) = (min(grant.end, date), false)
        keep(grant, id)
        pay(rest, grant.asset, to: caller)
    }

    static func grantOf(_ id: UInt64) throws(Failure) -> Grant {
        guard let grant = grants[id] else { throw Failure("there is no such grant") }
        return grant
    }

    static func keep(_ grant: Grant, _ id: UInt64) {
        grants[id] = grant.claimed < grant.total ? grant : nil
    }

    static func methods(_ m: inout Methods) {
        m.add("grant", "to", "start", "cliff", "end", "revocable", grant)
        m.add("claim", "id", claim)
        m.add("revoke", "id", revoke)
        m.add("grantOf", "id", grantOf)
    }
}
