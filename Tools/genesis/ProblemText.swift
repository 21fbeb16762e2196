import Chain
import Cryptography
import Terminal

/// What is wrong with a genesis, for people who made it with commands: accounts and validators by
/// their names instead of their places in the file, and amounts with their unit.
struct ProblemText {
    private let genesis: Genesis

    init(_ genesis: Genesis) {
        self.genesis = genesis
    }

    /// `validator olga: selfBond: is 5 ALT, below staking.minSelfBond (100 ALT)`.
    func line(_ problem: GenesisProblem) -> String {
        let message = amounts(in: named(problem.message))
        guard let place = problem.path.prefixMatch(of: ProblemText.place) else {
            return problem.path.isEmpty ? message : "\(problem.path): \(message)"
        }
        let rest = problem.path[place.range.upperBound...].drop { $0 == "." }
        return [name(place.1, place.2), String(rest), message].filter { !$0.isEmpty }
            .joined(separator: ": ")
    }

    private static var place: Regex<(Substring, Substring, Substring)> {
        /\b(accounts|validators|delegations|vesting|committees)\[([0-9]+)\]/
    }

    private func named(_ text: String) -> String {
        text.replacing(ProblemText.place) { name($0.1, $0.2) }
    }

    private func name(_ list: Substring, _ number: Substring) -> String {
        guard let index = Int(number) else { return "\(list)[\(number)]" }
        switch list {
        case "accounts" where genesis.accounts.indices.contains(index):
            return "account " + title(of: genesis.accounts[index])
        case "validators" where genesis.validators.indices.contains(index):
            return "validator " + title(of: genesis.validators[index])
        case "delegations" where genesis.delegations.indices.contains(index):
            let delegation = genesis.delegations[index]
            let validator = genesis.validators.first {
                $0.operatorAddress == delegation.validator
            }
            return "delegation of \(delegation.delegator.text(prefix: genesis.prefix)) to "
                + (validator.map(title) ?? delegation.validator.text(prefix: genesis.prefix))
        case "vesting" where genesis.vesting.indices.contains(index):
            return "vesting of "
                + genesis.vesting[index].plan.recipient.text(prefix: genesis.prefix)
        case "committees" where genesis.committees.indices.contains(index):
            return "committee " + printable(genesis.committees[index].name)
        default: return "\(list)[\(number)]"
        }
    }

    /// Only a genesis of development has names.
    func title(of account: GenesisAccount) -> String {
        account.name.map(printable) ?? account.address.text(prefix: genesis.prefix)
    }

    /// With the operator's address where the name alone does not tell which one is meant.
    func title(of validator: GenesisEntry) -> String {
        let likeness = ValidatorProfile.likeness(of: validator.moniker)
        let isOnlyOne =
            genesis.validators.count {
                ValidatorProfile.likeness(of: $0.moniker) == likeness
            } == 1
        let address = validator.operatorAddress.text(prefix: genesis.prefix)
        return printable(validator.moniker) + (isOnlyOne ? "" : " (\(address))")
    }

    /// The rules of a chain speak in base units. These are the forms that have amounts.
    private func amounts(in text: String) -> String {
        func amount(_ digits: Substring) -> String {
            guard let units = UInt64(digits), genesis.nativeAsset.problem == nil else {
                return String(digits)
            }
            return genesis.print(Amount(units))
        }
        return
            text
            .replacing(
                /\bis ([0-9]+), below (staking\.[a-zA-Z]+|the minimum invitation) \(([0-9]+)\)/
            ) {
                "is \(amount($0.1)), below \($0.2) (\(amount($0.3)))"
            }
            .replacing(/depositBase is ([0-9]+), above/) {
                "depositBase is \(amount($0.1)), above"
            }
            .replacing(/\bsum to more than ([0-9]+)/) { "sum to more than \(amount($0.1))" }
            .replacing(/\blets only ([0-9]+) of the ([0-9]+) bonded count/) {
                "lets only \(amount($0.1)) of the \(amount($0.2)) bonded count"
            }
            .replacing(/\bvalidators is above ([0-9]+)/) {
                "validators is above \(amount($0.1))"
            }
    }
}
