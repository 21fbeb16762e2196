import Codec
import Cryptography

/// A vesting stream that starts at the genesis time.
public struct GenesisVesting: CanonicalCodable, Hashable, Sendable {
    public static let countMax = 10_000

    public let plan: VestingPlan
    /// How much of the recipient's genesis stake is part of this allocation.
    public let staked: Amount

    public init(_ plan: VestingPlan, staked: Amount = .zero) {
        self.plan = plan
        self.staked = staked
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (plan, staked) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(plan, staked)
    }

    /// The stream's initial balance, which adds to the supply.
    public var unstaked: Amount { plan.amount.lowered(by: staked.value) }
}

extension Genesis {
    var hasCommunitySection: Bool {
        !vesting.isEmpty || !community.isEmpty || !invitations.isEmpty || !committees.isEmpty
    }

    /// Each account's self-bond and delegations together.
    public var stakeByAccount: [Address: Amount] {
        let bonds =
            validators.map { ($0.operatorAddress, $0.selfBond) }
            + delegations.map { ($0.delegator, $0.amount) }
        return Dictionary(bonds) { $0.advanced(by: $1.value) }
    }

    func communityProblems() -> [GenesisProblem] {
        guard hasCommunitySection else { return [] }
        // With invitations or committees alone, only the check for reserved accounts applies.
        guard !vesting.isEmpty || !community.isEmpty else { return vestingProblems() }
        var problems: [GenesisProblem] = []
        let path = vesting.isEmpty ? "community" : "vesting"
        if !revision.hasCommunityFeatures {
            problems.add(path, "needs version \(Revision.three.name)")
        }
        // In the encoding, a genesis without accounts continues another chain.
        if accounts.isEmpty { problems.add(path, "needs a genesis with at least one account") }
        if let (field, rule) = community.problem { problems.add("community.\(field)", rule) }
        return problems + vestingProblems()
    }

    var reservedAccounts: Set<Address> {
        let modules = (0...InvitationID.moduleID).map { Address(module: $0) }
        let streams = vesting.indices.map { StreamID(UInt64($0 + 1)).account }
        return Set(
            modules + streams + invitations.indices.map { InvitationID(UInt64($0 + 1)).account })
    }

    public func vestingProblems() -> [GenesisProblem] {
        guard vesting.count <= GenesisVesting.countMax else {
            return [GenesisProblem("vesting", "has more than \(GenesisVesting.countMax) streams")]
        }
        var problems: [GenesisProblem] = []
        let stake = stakeByAccount
        var advanced: Set<Address> = []
        let reserved = reservedAccounts
        for (index, account) in accounts.enumerated() where reserved.contains(account.address) {
            problems.add("accounts[\(index)].address", "is a reserved module account")
        }
        for (index, entry) in vesting.enumerated() {
            let (path, plan) = ("vesting[\(index)]", entry.plan)
            if reserved.contains(plan.recipient) {
                problems.add(path, "is for a reserved module account")
            }
            if plan.amount == .zero { problems.add(path, "the amount is 0") }
            if !(1...StreamSchedule.spanMax).contains(plan.over) {
                problems.add(path, "the vesting period must be above 0 and at most ten years")
            }
            if plan.cliff > plan.over { problems.add(path, "the cliff is after the end") }
            guard entry.staked > .zero else { continue }
            if entry.staked > min(plan.amount, stake[plan.recipient] ?? .zero) {
                problems.add(path, "the staked part exceeds the amount or the account's stake")
            }
            if !advanced.insert(plan.recipient).inserted {
                problems.add(path, "only one vesting stream per account can be staked")
            }
        }
        return problems
    }
}
