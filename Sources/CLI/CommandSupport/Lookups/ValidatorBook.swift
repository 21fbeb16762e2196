import API
import Chain
import Cryptography
import KeyTool
import Terminal

/// All validators as a node knows them, and the names that people call them by.
package struct ValidatorBook {
    /// A chain that has more is asked for one validator at a time.
    package static let validatorsMax = 2_000

    package let validators: [Answered<ValidatorJSON>]
    private let chain: ChainInfo
    private let home: String?

    package init(_ client: Client, _ chain: ChainInfo, home: String?) async throws {
        self.init(
            try await client.list(Routes.validators, limit: ValidatorBook.validatorsMax), chain,
            home: home)
    }

    /// From the answers of a node.
    init(_ validators: [Answered<ValidatorJSON>], _ chain: ChainInfo, home: String?) {
        self.validators = validators
        self.chain = chain
        self.home = home
    }

    /// The validator that a person means: by its operator's address or the name of that key, its
    /// consensus key, its seat's index, or its moniker if only one has it.
    package func find(_ name: String) throws -> Answered<ValidatorJSON> {
        if let found = try match(name) { return found }
        let near = nearest(to: name, in: validators.map(\.moniker))
        throw CommandError(
            "staking.unknown_validator", "there is no validator `\(printable(name))`",
            hint: near.map { "did you mean `\(printable($0))`?" }
                ?? "`\(NextCommand.text(["validator", "list"]))` lists the validators",
            exit: .notFound)
    }

    private func match(_ text: String) throws -> Answered<ValidatorJSON>? {
        let name = text.trimmingInvisible
        // An address decides, in any of its forms, whatever the validators call themselves.
        let address = Address(given: name, prefix: chain.prefix).map { chain.text($0) }
        if let found = validators.first(where: {
            $0.publicKey.hex == name.lowercased() || $0.operator.text == address
        }) {
            return found
        }
        if let index = UInt64(name) {
            return validators.first { $0.seat.map { UInt64($0.index) } == index }
        }
        let called = validators.filter { $0.moniker == name }
        // A moniker is no proof of anything: any validator can take one that is there.
        guard called.count <= 1 else {
            let operators = called.map {
                "\(printable($0.operator)) (\(chain.text($0.bonded)) bonded)"
            }
            throw CommandError(
                "validator.ambiguous",
                "\(called.count) validators are named \(printable(name))",
                hint: "use an operator address: \(operators.joined(separator: ", "))",
                exit: .usage)
        }
        let own = (try? chain.address(name, home: home)).map { chain.text($0) }
        let ofKey = validators.first { $0.operator.text == own }
        if let ofKey, let other = called.first, other.operator.text != own {
            throw CommandError(
                "validator.ambiguous",
                "`\(name)` is both a key name and another validator's moniker",
                hint: "use an operator address: \(printable(ofKey.operator)) or "
                    + "\(printable(other.operator))", exit: .usage)
        }
        return ofKey ?? called.first
    }

    func validator(_ address: AddressJSON) -> ValidatorJSON? {
        validators.first { $0.operator == address }?.value
    }

    /// `moniker (alth1…)`.
    package func title(_ validator: ValidatorJSON) -> String {
        "\(printable(validator.moniker)) (\(printable(validator.operator)))"
    }

    /// The moniker of a validator, with its address if another one calls itself so too; the
    /// address alone if the validator is no more.
    package func name(_ address: AddressJSON) -> String {
        let text = printable(address)
        guard let moniker = validator(address)?.moniker else { return text }
        let isOnlyOne = validators.count { $0.moniker == moniker } == 1
        return printable(moniker) + (isOnlyOne ? "" : " (\(text))")
    }

    func name(_ address: Address) -> String { name(AddressJSON(chain.text(address))) }
}
