import Chain
import Cryptography
import ListReader
import Terminal

/// Places members' stake with the genesis validators, keeping their voting power as even as their
/// self-bonds allow.
struct StakeSpreader {
    /// Half of the positions that an account may hold, so that it can still redelegate.
    private static let positionsMax = 8

    private let genesis: Genesis
    private let operators: [Address]
    private var bonds: [UInt64]
    private let limits: [UInt64]
    private let minimum: UInt64
    /// Stake above this is split, so that one large holder does not create a dominant validator.
    private let portion: UInt64

    /// - Parameter total: all the stake that is to be placed.
    init(_ genesis: Genesis, total: Amount) throws {
        self.genesis = genesis
        operators = genesis.validators.map(\.operatorAddress)
        bonds = genesis.bonds?.map(\.value) ?? operators.map { _ in .max }
        limits = genesis.validators.map(genesis.stakeLimit)
        minimum = max(genesis.parameters.minDelegation.value, 1)
        portion = total.value / UInt64(max(8 * operators.count, 1))
        guard total > genesis.stakeCapacity else { return }
        guard !operators.isEmpty else {
            throw CommandError(
                "genesis.no_validator", "the draft has no validators to stake with",
                hint: "run `genesis collect` first; nothing was changed", exit: .refused)
        }
        let missing = total.lowered(by: genesis.stakeCapacity.value).value
        let more = genesis.roundedUp(missing / (genesis.selfBondMultiple - 1) + 1)
        throw CommandError(
            "genesis.stake_capacity",
            "the members stake \(genesis.print(total)), but the validators have room for "
                + genesis.print(genesis.stakeCapacity),
            hint: "stake less, or raise the self-bonds by \(genesis.print(more)) in total: a "
                + "validator holds at most \(genesis.selfBondMultiple) times its self-bond. "
                + "Nothing was changed", exit: .refused)
    }

    /// - Parameter chosen: the index of the validator that the member asked for.
    mutating func place(_ stake: Amount, of member: Address, with chosen: Int?) throws(ListProblem)
        -> [GenesisDelegation]
    {
        var placed: [Int: UInt64] = [:]
        var rest = stake.value
        let step = max(portion, minimum, rest / UInt64(Self.positionsMax) + 1)
        while rest > 0 {
            let candidates = operators.indices.lazy.filter { [self, placed, rest] index in
                index == chosen ?? index && operators[index] != member
                    && part(of: rest, upTo: step, for: index) >= minimum
                    && (placed.count < Self.positionsMax || placed[index] != nil)
            }
            guard let index = candidates.min(by: { bonds[$0] < bonds[$1] }) else {
                throw ListProblem(
                    (chosen == nil ? "no validator has" : "the validator has no")
                        + " room for \(genesis.print(Amount(rest))) of this stake; stake less, or "
                        + "raise self-bonds")
            }
            let amount = part(of: rest, upTo: step, for: index)
            placed[index, default: 0] += amount
            bonds[index] += amount
            rest -= amount
        }
        return placed.map {
            GenesisDelegation(delegator: member, validator: operators[$0], amount: Amount($1))
        }
    }

    /// Never leaves a remainder below the minimum delegation.
    private func part(of rest: UInt64, upTo step: UInt64, for index: Int) -> UInt64 {
        let room = limits[index] - min(bonds[index], limits[index])
        let divisible = rest - min(rest, minimum)
        return rest <= room && divisible < step ? rest : min(step, room, divisible)
    }
}

extension Genesis {
    /// How much more stake the validators' self-bonds allow.
    var stakeCapacity: Amount {
        zip(validators, bonds ?? []).reduce(.zero) {
            $0.advanced(by: Amount(stakeLimit(of: $1.0)).lowered(by: $1.1.value).value)
        }
    }

    fileprivate func stakeLimit(of entry: GenesisEntry) -> UInt64 {
        min(entry.selfBond.value, Limits.supplyMax / selfBondMultiple) * selfBondMultiple
    }

    /// To whole tokens.
    fileprivate func roundedUp(_ units: UInt64) -> Amount {
        let token = (0..<nativeAsset.decimals).reduce(UInt64(1)) { unit, _ in unit * 10 }
        return Amount((units + token - 1) / token * token)
    }
}
