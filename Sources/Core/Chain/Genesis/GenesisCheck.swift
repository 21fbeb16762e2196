import Cryptography

extension Genesis {
    /// Every rule that the genesis breaks, each with its path, in the order of the file; empty if
    /// a chain can start from it.
    public func check() -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        if time == Timestamp(0) {
            problems.add("time", "is not set")
        }
        if !(1...Genesis.prefixBytesMax).contains(prefix.utf8.count)
            || !prefix.utf8.allSatisfy(isLowercaseLetter)
        {
            problems.add("prefix", "must have 1 to \(Genesis.prefixBytesMax) letters from a to z")
        }
        if let problem = nativeAsset.problem {
            problems.add("nativeAsset", problem)
        }
        for (id, _) in parameters.all where id.revision > revision {
            problems.add("parameters.\(id.name)", "needs version \(id.revision.name)")
        }
        let multiples = Genesis.selfBondMultiples
        if !multiples.contains(selfBondMultiple) {
            problems.add(
                "selfBondMultiple",
                "must be from \(multiples.lowerBound) to \(multiples.upperBound)")
        } else if selfBondMultiple != multiples.lowerBound, !revision.hasSelfBondMultiple {
            problems.add("selfBondMultiple", "needs version \(Revision.seven.name)")
        }
        problems += communityProblems()
        problems += committeeProblems()
        if let continuation { return problems + self.problems(of: continuation) }
        for problem in parameters.validate(supply: supply, revision, decimals: nativeAsset.decimals)
        {
            problems.add("parameters.\(problem.parameter)", problem.message)
        }
        problems += accountProblems()
        problems += authorityProblems()
        problems += invitationProblems()
        problems += balanceProblems(of: treasury, at: "treasury")
        problems += entryProblems()
        problems += delegationProblems()
        problems += totalProblems()
        return problems
    }

    private func accountProblems() -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        var addresses = Duplicates<Address>()
        var names = Duplicates<String>()
        let modules = ModuleID.allCases.map(\.address)
        for (index, account) in accounts.enumerated() {
            let path = "accounts[\(index)]"
            if let first = addresses.insert(account.address, at: index) {
                problems.add("\(path).address", "duplicates that of accounts[\(first)]")
            }
            if modules.contains(account.address) {
                problems.add("\(path).address", "is a reserved module account")
            }
            problems += balanceProblems(of: account.balances, at: "\(path).balances")
            guard let name = account.name else { continue }
            if kind != .development {
                problems.add("\(path).name", "account names are only allowed in a dev genesis")
            }
            if !isPlainText(name, bytesMax: GenesisAccount.nameBytesMax) {
                problems.add(
                    "\(path).name",
                    "must have 1 to \(GenesisAccount.nameBytesMax) bytes, "
                        + "no control characters")
            }
            if let first = names.insert(name, at: index) {
                problems.add("\(path).name", "duplicates that of accounts[\(first)]")
            }
        }
        if accounts.count > Genesis.accountsMax {
            problems.add("accounts", "has more than \(Genesis.accountsMax) accounts")
        }
        return problems
    }

    private func authorityProblems() -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        let modules = ModuleID.allCases.map(\.address)
        let operators = validators.map(\.operatorAddress)
        var rest = accounts.indices[...]
        for authority in authorities {
            guard let index = rest.first(where: { accounts[$0].address == authority.address })
            else { return problems + [GenesisProblem("accounts", "an authority has no account")] }
            rest = rest[(index + 1)...]
            let (path, signers) = ("accounts[\(index)].authority", authority.custody.signers)
            if revision < .two { problems.add(path, "needs version \(Revision.two.name)") }
            if operators.contains(authority.address) {
                problems.add(path, "an operator must start with the key in its entry")
            }
            if !signers.isWellFormed {
                problems.add(
                    path,
                    "must have 1 to \(Authority.keysMax) distinct keys with positive weights, and "
                        + "a threshold from 1 to their total weight")
            }
            // Nobody signs along here, so a mistyped key has to show otherwise.
            for (place, signer) in signers.keys.enumerated() where !signer.key.isUsable {
                problems.add("\(path).keys[\(place)]", "is not a valid public key")
            }
            if signers.isWellFormed, authority.custody.hasPasskeysAlone {
                problems.add(path, "needs guardians, or enough keys that are not passkeys")
            }
            guard let guardians = authority.custody.guardians,
                !guardians.isWellFormed(for: authority.address, on: kind)
                    || guardians.accounts.contains(where: modules.contains)
            else { continue }
            problems.add(
                "\(path).guardians",
                "must be 2 to 8 other accounts, with a majority threshold and a delay of 1 to 30 "
                    + "days")
        }
        return problems
    }

    private func balanceProblems(
        of balances: [AssetBalance], at path: String
    ) -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        var assets = Duplicates<AssetID>()
        for (index, balance) in balances.enumerated() {
            if balance.asset != .native {
                problems.add("\(path)[\(index)].asset", "there is no asset \(balance.asset)")
            }
            if assets.insert(balance.asset, at: index) != nil {
                problems.add("\(path)[\(index)].asset", "is a duplicate")
            }
            if balance.amount == .zero {
                problems.add("\(path)[\(index)].amount", "is 0")
            }
        }
        return problems
    }

    private func entryProblems() -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        var keys = Duplicates<PublicKey>()
        var monikers = Duplicates<String>()
        for (index, entry) in validators.enumerated() {
            let path = "validators[\(index)]"
            for problem in entry.problems(chainID: chainID, revision) {
                problems.add("\(path).\(problem.path)", problem.message)
            }
            for (name, key) in [
                ("operatorKey", entry.operatorKey), ("consensusKey", entry.consensusKey),
                ("networkKey", entry.networkKey),
            ] {
                if let first = keys.insert(key, at: index), first != index {
                    problems.add("\(path).\(name)", "is already a key of validators[\(first)]")
                }
            }
            let moniker =
                revision >= .two
                ? ValidatorProfile.likeness(of: entry.moniker) : entry.moniker
            if let first = monikers.insert(moniker, at: index) {
                problems.add("\(path).moniker", "duplicates that of validators[\(first)]")
            }
            if entry.selfBond < parameters.minSelfBond {
                problems.add(
                    "\(path).selfBond",
                    "is \(entry.selfBond), below staking.minSelfBond "
                        + "(\(parameters.minSelfBond))")
            } else if entry.selfBond == .zero {
                problems.add("\(path).selfBond", "is 0")
            }
        }
        let count = UInt64(validators.count)
        if count < max(1, parameters.minValidators) {
            problems.add(
                "validators",
                "has \(count); staking.minValidators is \(max(1, parameters.minValidators))")
        }
        if count > parameters.maxValidators {
            problems.add(
                "validators", "has \(count); staking.maxValidators is \(parameters.maxValidators)")
        }
        return problems
    }

    private func delegationProblems() -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        var pairs = Duplicates<[Address]>()
        let operators = Set(validators.map(\.operatorAddress))
        let modules = ModuleID.allCases.map(\.address)
        for (index, delegation) in delegations.enumerated() {
            var path: String { "delegations[\(index)]" }
            let pair = [delegation.delegator, delegation.validator]
            if let first = pairs.insert(pair, at: index) {
                problems.add(path, "duplicates delegations[\(first)]")
            }
            if !operators.contains(delegation.validator) {
                problems.add("\(path).validator", "is not an operator in this genesis")
            }
            if delegation.delegator == delegation.validator {
                problems.add("\(path).delegator", "an operator's own stake is its self-bond")
            }
            if modules.contains(delegation.delegator) {
                problems.add("\(path).delegator", "is a reserved module account")
            }
            if delegation.amount < parameters.minDelegation || delegation.amount == .zero {
                problems.add(
                    "\(path).amount",
                    "is \(delegation.amount), below staking.minDelegation "
                        + "(\(parameters.minDelegation))")
            }
        }
        if delegations.count > Genesis.delegationsMax {
            problems.add("delegations", "has more than \(Genesis.delegationsMax) delegations")
        }
        return problems
    }

    /// The sums: supply and power.
    private func totalProblems() -> [GenesisProblem] {
        guard supply != nil else {
            return [
                GenesisProblem(
                    "", "balances, treasury and bonds sum to more than \(Limits.supplyMax)")
            ]
        }
        guard let bonds else { return [] }
        var problems: [GenesisProblem] = []
        for (index, (entry, bond)) in zip(validators, bonds).enumerated() where revision >= .two {
            let (most, overflow) = entry.selfBond.value.multipliedReportingOverflow(
                by: selfBondMultiple)
            guard !overflow, bond.value > most else { continue }
            problems.add(
                "validators[\(index)].selfBond",
                "lets only \(most) of the \(bond.value) bonded count: total stake is limited to "
                    + "\(selfBondMultiple) times the self-bond")
        }
        guard problems.isEmpty else { return problems }
        var total = Amount.zero
        for (index, bond) in bonds.enumerated() {
            guard let sum = total.adding(bond), sum.value <= Limits.totalPowerMax else {
                return [
                    GenesisProblem(
                        "validators[\(index)].power",
                        "the power of all validators is above \(Limits.totalPowerMax)")
                ]
            }
            total = sum
        }
        return []
    }
}

/// Finds the second appearance of a value.
struct Duplicates<Value: Hashable> {
    private var firstIndex: [Value: Int] = [:]

    /// The index at which the value came first, or nil if it is new.
    mutating func insert(_ value: Value, at index: Int) -> Int? {
        if let first = firstIndex[value] { return first }
        firstIndex[value] = index
        return nil
    }
}

extension [GenesisProblem] {
    mutating func add(_ path: String, _ message: String) {
        append(GenesisProblem(path, message))
    }
}
