import API
import Chain
import Cryptography
import KeyTool
import Terminal

/// Groups of the keys of a home, by what they are on the chain.
package struct KeyGroups {
    /// Groups of a chain that nobody was asked about.
    package static let unknown = KeyGroups(operators: [])

    /// The accounts that operate its validators.
    private let operators: Set<Address>

    init(operators: Set<Address>) {
        self.operators = operators
    }

    package init(_ client: Client, _ chain: ChainInfo) async throws {
        let validators = try await client.list(
            Routes.validators, limit: ValidatorBook.validatorsMax)
        operators = Set(try validators.map { try chain.address($0.operator) })
    }

    /// `@validators` are the keys that operate a validator, and `@accounts` all others. Where none
    /// of them does, those count whose names begin with validator.
    package func names(of group: String, in keystore: Keystore) throws -> [String] {
        let all = try keystore.accountNames()
        var validators = all.filter { name in
            (try? keystore.address(named: name)).map { operators.contains($0) } ?? false
        }
        if validators.isEmpty { validators = all.filter { $0.hasPrefix("validator") } }
        let names: [String]
        switch group {
        case "@validators": names = validators
        case "@accounts": names = all.filter { !validators.contains($0) }
        default:
            throw CommandError(
                "group.unknown", "there is no group \(group)",
                hint: "groups are @validators and @accounts", exit: .usage)
        }
        guard !names.isEmpty else {
            throw CommandError(
                "group.empty", "the keystore has no key in \(group)", exit: .notFound)
        }
        return names
    }

    /// The keys that `--from` stands for, each once: one, several with commas, or a group.
    func names(in list: String, in keystore: Keystore) throws -> [String] {
        let names = try list.split(separator: ",").map(String.init).flatMap { name in
            name.hasPrefix("@") ? try self.names(of: name, in: keystore) : [name]
        }
        guard !names.isEmpty else {
            throw CommandError(
                "from.missing", "no signing key is selected", hint: "pass a key name to --from",
                exit: .usage)
        }
        for name in names where name == "validators" || name == "accounts" {
            guard try !keystore.names().contains(name), (try? keystore.account(name)) == nil
            else { continue }
            throw CommandError(
                "keys.not_found", "there is no key \(name)", hint: "did you mean `@\(name)`?",
                exit: .notFound)
        }
        var seen: Set<String> = []
        return names.filter { seen.insert($0).inserted }
    }
}
