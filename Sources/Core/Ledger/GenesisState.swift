import Chain
import Cryptography
import StateTree

extension Ledger {
    /// The state that a chain starts from, at version 0 over an empty state, and the validators of
    /// its epochs 0 and 1.
    ///
    /// - Precondition: `genesis.check()` found nothing, and it continues no other chain.
    public static func genesis(
        _ genesis: Genesis
    ) -> (changes: StateChanges, validators: ValidatorSet) {
        self.genesis(genesis, seeding: [])
    }

    /// The same with more holders than a genesis may list, for benchmarks.
    public static func genesis(
        _ genesis: Genesis, seeding holders: [SeededHolder]
    ) -> (changes: StateChanges, validators: ValidatorSet) {
        let problems = genesis.check()
        precondition(problems.isEmpty, "the genesis was checked: \(problems)")
        precondition(genesis.continuation == nil, "the genesis has all of its state")
        let empty = MemoryState()
        var state = State(over: empty)
        let validators: ValidatorSet
        do {
            validators = try genesis.validatorSet()
            try GenesisState.write(genesis, validators: validators, holders, into: &state)
        } catch {
            preconditionFailure("a genesis without problems is a state: \(error)")
        }
        // Benchmarks measure a settled chain, not its first blocks.
        while !holders.isEmpty, genesis.revision.linksStakeKeys,
            !KeyLinks.isComplete(in: state)
        {
            KeyLinks.extend(in: &state)
        }
        let changes = StateTree.apply(
            list: state.takeWriteList(), version: Height.genesis.value, over: empty)
        return (changes, validators)
    }
}

public typealias SeededHolder = (
    balance: Amount, stake: GenesisDelegation, representation: RepresentationAction?
)

private enum GenesisState {
    static func write(
        _ genesis: Genesis, validators: ValidatorSet, _ holders: [SeededHolder],
        into state: inout State
    ) throws {
        state.write(.chainFacts, genesis.facts)
        Decisions.store(genesis.parameters, in: &state)
        if genesis.selfBondMultiple != Genesis.selfBondMultiples.lowerBound {
            state.write(.staking(.selfBondMultiple), genesis.selfBondMultiple)
        }
        state.write(.asset(.native), genesis.nativeAsset)
        guard let supply = genesis.supply else {
            preconditionFailure("the sums of a checked genesis fit")
        }
        state.write(.supply(.native), supply)
        for module in ModuleID.allCases {
            state.write(
                .account(module.address),
                Account(sequence: 0, authority: .module(module.rawValue)))
        }
        for account in genesis.accounts {
            for balance in account.balances {
                try state.credit(account.address, balance.amount, asset: balance.asset)
            }
        }
        for authority in genesis.authorities {
            Custodies.begin(authority.custody, of: authority.address, in: &state)
        }
        for balance in genesis.treasury {
            try state.credit(ModuleAccounts.treasury, balance.amount, asset: balance.asset)
        }
        Epochs.writeGenesis(genesis, validators: validators, into: &state)
        try writeStake(genesis, into: &state)
        try Vesting.writeGenesis(genesis, into: &state)
        try Invitations.writeGenesis(genesis, into: &state)
        try Appointments.writeGenesis(genesis, into: &state)
        if !genesis.community.isEmpty {
            Profiles.store(genesis.community, of: ModuleAccounts.treasury, in: &state)
        }
        let block = BlockContext(
            height: .genesis, view: .zero, parentView: .zero, headerTime: genesis.time,
            parentTimestamp: genesis.time, proposer: 0,
            gasLimit: genesis.parameters.blockGasLimit, revision: genesis.revision)
        if !holders.isEmpty { try seed(holders, beside: genesis, at: block, into: &state) }
        if genesis.revision > .one {
            state.write(.upgrades(.version), ProtocolVersion(at: genesis.revision))
            Upgrades.begin(genesis.revision, at: block, in: &state)
        }
    }

    private static func seed(
        _ holders: [SeededHolder], beside genesis: Genesis, at block: BlockContext,
        into state: inout State
    ) throws(Rejection) {
        var unseeded = MemoryState()
        unseeded.apply(Ledger.genesis(genesis).changes)
        let rules = Rules(over: unseeded)
        var supply = state.supply()
        for (balance, stake, representation) in holders {
            supply = supply.advanced(by: balance.value).advanced(by: stake.amount.value)
            try state.credit(stake.delegator, balance)
            try bond(stake.amount, of: stake.delegator, with: stake.validator, in: &state)
            guard let representation else { continue }
            let context = ActionContext(sender: stake.delegator, block: block, rules: rules)
            try Representation.set(representation, context, in: &state)
        }
        state.write(.supply(.native), supply)
    }

    /// Self-bonds come first, so that every pool begins with its operator's. All of it is new
    /// tokens.
    private static func writeStake(_ genesis: Genesis, into state: inout State) throws(Rejection) {
        for entry in genesis.validators {
            Staking.register(
                ValidatorRecord(
                    operatorAddress: entry.operatorAddress, consensusKey: entry.consensusKey,
                    profile: entry.profile, commission: entry.commission, status: .active),
                genesis.revision, in: &state)
            try bond(
                entry.selfBond, of: entry.operatorAddress, with: entry.operatorAddress,
                in: &state)
        }
        for delegation in genesis.delegations {
            try bond(
                delegation.amount, of: delegation.delegator, with: delegation.validator,
                in: &state)
        }
    }

    private static func bond(
        _ amount: Amount, of delegator: Address, with validator: Address, in state: inout State
    ) throws(Rejection) {
        guard amount > .zero else { return }
        try state.credit(ModuleAccounts.bondedPool, amount)
        try Staking.deposit(
            amount.value, of: delegator, into: validator, at: .genesis, in: &state)
    }
}
