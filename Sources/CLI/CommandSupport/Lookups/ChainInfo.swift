import API
import Chain
import Cryptography
import KeyTool
import Terminal
import Texts

/// What a client must know of the chain before it shows an amount or signs.
package final class ChainInfo: Sendable {
    package let chainID: ChainID
    package let genesisHash: Digest
    package let kind: ChainKind
    package let prefix: String
    package let symbol: String
    package let decimals: UInt8
    package let parameters: Parameters
    /// As the node lists them, with the range that a proposal may set.
    package let listedParameters: [ParameterJSON]
    /// For telling actions as a node would.
    package let description: ChainDescription
    /// The names of the elected committees; empty unless they were loaded.
    package let electedCommittees: [String]

    package convenience init(_ client: Client) async throws {
        try self.init(try await client.get(Routes.chain).value)
    }

    /// Also loads the elected committees, so that their names work as accounts.
    convenience init(_ answer: ChainJSON, committeesFrom client: Client) async throws {
        var names: [String] = []
        if try ChainInfo(answer).revision.hasCommittees {
            // A command that names no committee must not depend on this request.
            let found = try? await client.list(
                Routes.committees, query: [("elected", "1")], limit: CommitteeLookup.listMax)
            names = (found ?? []).map(\.name).filter(Committee.isValid)
        }
        try self.init(answer, electedCommittees: names)
    }

    /// From the answer of a node.
    package init(_ answer: ChainJSON, electedCommittees: [String] = []) throws {
        guard let chainID = ChainID(answer.chainID), let kind = ChainKind(name: answer.kind),
            answer.asset.decimals <= Asset.decimalsMax
        else {
            throw CommandError(
                "node.answer", "the node returned invalid chain information",
                hint: "check that the node and the CLI run compatible versions", exit: .notReached)
        }
        self.chainID = chainID
        genesisHash = answer.genesisHash
        self.kind = kind
        self.electedCommittees = electedCommittees
        prefix = answer.prefix
        symbol = answer.asset.symbol
        decimals = answer.asset.decimals
        description = ChainDescription(
            chainID: chainID, genesisHash: genesisHash, kind: answer.kind, addressPrefix: prefix,
            symbol: symbol, decimals: decimals, genesisTime: answer.genesisTimeMs,
            validatorCount: 0)
        listedParameters = answer.parameters
        var parameters = Parameters(kind: kind, decimals: decimals)
        // A parameter that only a newer node knows means nothing to this client.
        for item in answer.parameters {
            guard let id = ParameterID(name: item.name),
                let value = try? ParameterText.parse(
                    item.text, for: id, symbol: symbol, decimals: decimals)
            else { continue }
            try? parameters.set(id, to: value)
        }
        if let number = answer.protocolVersion {
            parameters = parameters.under(Revision(rawValue: number) ?? .newest)
        }
        self.parameters = answer.rules == "mainnet" ? parameters.rehearsal : parameters
    }

    /// The protocol version in force, or the newest that this binary knows.
    package var revision: Revision { parameters.revision }

    package func amount(_ text: String, _ name: String) throws -> Amount {
        try AmountHint.parse(text, name, symbol: symbol, decimals: decimals)
    }

    /// The time from which a signed date is counted. Only a devnet's clock, which can be warped,
    /// comes from the node.
    package func now(_ client: Client) async throws -> Timestamp {
        guard kind == .development else { return .now }
        return try await client.unverified(Routes.status).marked.timeMs
    }

    /// How many blocks a busy chain makes in a span; at least one.
    func blocks(in milliseconds: UInt64) -> UInt64 {
        max(1, milliseconds / max(1, parameters.blockInterval))
    }

    package func text(_ amount: Amount) -> String {
        AmountText.print(amount, symbol: symbol.uppercased(), decimals: decimals)
    }

    package func text(_ address: Address) -> String { address.text(prefix: prefix) }

    package func text(_ value: ParameterValue, of id: ParameterID) -> String {
        ParameterText.print(value, for: id, symbol: symbol.uppercased(), decimals: decimals)
    }

    /// Asks on a terminal; elsewhere a chain whose tokens are worth something needs `--yes`.
    package func confirm(_ question: String) throws {
        guard kind != .development else { return }
        guard Console.isInputTerminal, Console.isErrorTerminal else {
            guard kind == .main else { return }
            throw CommandError(
                "confirm.required",
                "a mainnet transaction needs confirmation, but no terminal is available",
                hint: "add --yes to confirm", exit: .refused)
        }
        guard Console.confirm(question) else {
            throw CommandError("confirm.declined", "nothing was sent", exit: .refused)
        }
    }

    /// The account that a node names.
    ///
    /// - Throws: `node.answer` if there can be none like it on this chain.
    package func address(_ text: AddressJSON) throws -> Address {
        guard let address = try? Address(text: text.text, prefix: prefix) else {
            throw CommandError(
                "node.answer", "the node returned an invalid address", exit: .notReached)
        }
        return address
    }

    /// The account that a person means: by its address, its public key, a local name, `treasury`
    /// or the name of an elected committee. Anyone can name a self-governed committee, so its name
    /// never counts here.
    package func address(_ text: String, home: String?) throws -> Address {
        let keystore = try Keystore.open(home: home)
        guard text.trimmingInvisible == Keystore.treasury else {
            do {
                return try keystore.account(text, prefix: prefix).address
            } catch let error as CommandError
                where error.code == "keys.not_found"
                && electedCommittees.contains(text.trimmingInvisible)
            {
                return Committee.address(electedAs: text.trimmingInvisible)
            } catch let error as CommandError where error.code == "keys.name" {
                throw CommandError(
                    error.code, error.message,
                    hint:
                        "use an address or a contact; a profile name does not identify an account",
                    exit: error.exit)
            }
        }
        let treasury = ModuleID.treasury.address
        // Release 0.1 let people call a key so.
        guard let own = try? keystore.address(named: Keystore.treasury) else { return treasury }
        throw CommandError(
            "address.ambiguous",
            "`treasury` is ambiguous: it is both the chain's treasury and a local key",
            hint: "use the address: the treasury is \(self.text(treasury)), and your key is "
                + self.text(own), exit: .usage)
    }
}

extension AmountText {
    /// An amount with the unit that a node gives it.
    package static func print(_ amount: Amount, unit: String, decimals: UInt8) -> String {
        print(amount, symbol: printable(unit).uppercased(), decimals: decimals)
    }
}
