import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal
import Testing

@testable import GenesisTool
@testable import Ledger

/// Drafts that are corrected by commands, and what is said of their mistakes.
@Suite struct GenesisDraftTests {
    private func run(_ words: String..., home: TemporaryHome) throws {
        let flags = words[0] == "new" ? [] : ["--genesis", file(home), "-q"]
        var command = try GenesisCommand.parseAsRoot(words + flags)
        try command.run()
    }

    private func error(_ words: String..., home: TemporaryHome) -> CommandError? {
        do {
            var command = try GenesisCommand.parseAsRoot(words + ["--genesis", file(home)])
            try command.run()
            return nil
        } catch {
            return error as? CommandError
        }
    }

    private func file(_ home: TemporaryHome) -> String { home.path + "/genesis.json" }

    private func draft() throws -> TemporaryHome {
        let home = try TemporaryHome()
        try run(
            "new", "--chain-id", "sample-1", "--kind", "dev", "--output", file(home), "-q",
            home: home)
        return home
    }

    private func write(_ entry: GenesisEntry, _ home: TemporaryHome) throws -> String {
        let path = home.path + "/entry.json"
        try entry.json.pretty.write(toFile: path, atomically: true, encoding: .utf8)
        return path
    }

    @Test func `a wrong balance is replaced or taken away by a command`() throws {
        let home = try draft()
        let account = Address(GenesisSample.key(50).publicKey).text()
        try run("add-account", account, "5alt", home: home)
        let refusal = error("add-account", account, "6alt", home: home)
        #expect(refusal?.code == "genesis.account_exists")
        #expect(refusal?.message.contains("has 5 ALT in") == true)
        #expect(refusal?.hint?.contains("add-account \(account) 6alt --replace") == true)
        try run("add-account", account, "6alt", "--replace", home: home)
        let balances = try GenesisFile.read(file(home)).accounts.flatMap(\.balances)
        #expect(balances.map(\.amount) == [Amount(6_000_000)])
        try run("remove-account", account, home: home)
        #expect(try GenesisFile.read(file(home)).accounts == [])
        #expect(error("remove-account", account, home: home)?.code == "genesis.no_account")
    }

    @Test func `a new entry takes the place of the same operator's old one`() throws {
        let home = try draft()
        let old = try write(GenesisSample.entry(1), home)
        try run("add-validator", old, home: home)
        let new = try write(GenesisSample.entry(1, website: "https://one.example"), home)
        let refusal = error("add-validator", new, home: home)
        #expect(refusal?.code == "genesis.entry")
        #expect(refusal?.hint?.contains("--replace") == true)
        try run("add-validator", new, "--replace", home: home)
        let validators = try GenesisFile.read(file(home)).validators
        #expect(validators.map(\.website) == ["https://one.example"])
        // A key of somebody else is no reason to replace him.
        let thief = GenesisEntry(
            chainID: GenesisSample.chainID, operatorKey: GenesisSample.key(2),
            consensusKey: GenesisSample.key(101), networkKey: GenesisSample.key(202).publicKey,
            endpoint: "", moniker: "thief", commission: 0, selfBond: Amount(1_000_000_000))
        let theft = error("add-validator", try write(thief, home), "--replace", home: home)
        #expect(theft?.message.contains("consensusKey: duplicates that of `validator1`") == true)
    }

    @Test func `entries are collected from the folder that has the draft`() throws {
        let home = try draft()
        _ = try write(GenesisSample.entry(1), home)
        try run("collect", home.path, home: home)
        #expect(try GenesisFile.read(file(home)).validators == [GenesisSample.entry(1)])
    }

    @Test func `a validator is taken away by its moniker, its address or a key`() throws {
        let home = try draft()
        let entry = GenesisSample.entry(1)
        let names = [
            "validator1", entry.operatorAddress.text(), entry.operatorAddress.text(prefix: "alth"),
            entry.consensusKey.hex,
        ]
        for name in names {
            try run("add-validator", try write(entry, home), home: home)
            try run("remove-validator", name, home: home)
            #expect(try GenesisFile.read(file(home)).validators == [], "\(name)")
        }
        try run("add-validator", try write(entry, home), home: home)
        let refusal = error("remove-validator", "validater1", home: home)
        #expect(refusal?.code == "genesis.no_validator")
        #expect(refusal?.hint == "did you mean `validator1`?")
    }

    @Test func `mistakes are told with names and units`() throws {
        var genesis = GenesisSample.genesis
        genesis.validators = [GenesisSample.entry(1, selfBond: 5_000_000), GenesisSample.entry(2)]
        genesis.accounts.append(genesis.accounts[0])
        genesis.treasury = []
        genesis.accounts[0] = GenesisAccount(
            address: genesis.accounts[0].address,
            balances: [AssetBalance(amount: Amount(1_000_000))], name: "bob")
        let text = ProblemText(genesis)
        let lines = genesis.check().map(text.line)
        #expect(
            lines.contains(
                "validator validator1: selfBond: is 5 ALT, below staking.minSelfBond (100 ALT)"))
        #expect(lines.contains("account alice: address: duplicates that of account bob"))
        #expect(
            text.line(
                GenesisProblem(
                    "parameters.gov.textDeposit",
                    "times gov.depositBase is 10000000, above 0.1 % of the supply"))
                == "parameters.gov.textDeposit: times gov.depositBase is 10 ALT, above 0.1 % of "
                + "the supply")
        #expect(
            text.line(GenesisProblem("", "balances sum to more than 9000000"))
                == "balances sum to more than 9 ALT")
        // No line has a place or a number of units that a person would have to look up.
        #expect(!lines.contains { $0.contains(/\[[0-9]+\]|[0-9]{7}/) }, "\(lines)")
    }

    @Test func `two with one name are told apart by their addresses`() {
        var genesis = GenesisSample.genesis
        let second = GenesisEntry(
            chainID: GenesisSample.chainID, operatorKey: GenesisSample.key(2),
            consensusKey: GenesisSample.key(102), networkKey: GenesisSample.key(202).publicKey,
            endpoint: "", moniker: "Validator 1", commission: 0, selfBond: Amount(1_000_000_000))
        genesis.validators = [GenesisSample.entry(1), second]
        let lines = genesis.check().map(ProblemText(genesis).line)
        let addresses = genesis.validators.map { $0.operatorAddress.text() }
        #expect(
            lines == [
                "validator Validator 1 (\(addresses[1])): moniker: duplicates that of "
                    + "validator validator1 (\(addresses[0]))"
            ])
    }

    @Test func `the turnout advice includes Minimum Yes`() throws {
        var genesis = GenesisSample.genesis
        genesis.parameters = .standard
        try genesis.parameters.set(.track(.constitution, .quorum), to: ParameterValue(Ratio(3, 20)))
        #expect(GenesisAdvice(genesis).turnout.contains("25.0% to lower a quorum"))
    }

    @Test func `what works badly is warned of`() {
        var genesis = GenesisSample.genesis
        let parts = GenesisAdvice(genesis).supplyParts
        #expect(
            parts == [
                "5000000 ALT in accounts", "1000000 ALT in the treasury",
                "2000 ALT staked, in addition to account balances",
            ])
        let sound = GenesisAdvice(genesis).warnings
        genesis.accounts.append(
            GenesisAccount(
                address: Address(GenesisSample.key(51).publicKey),
                balances: [AssetBalance(amount: Amount(1))], name: "poor"))
        let other = GenesisEntry(
            chainID: GenesisSample.chainID, operatorKey: GenesisSample.key(3),
            consensusKey: GenesisSample.key(103), networkKey: GenesisSample.key(203).publicKey,
            endpoint: genesis.validators[0].endpoint, moniker: "other", commission: 0,
            selfBond: Amount(1_000_000_000))
        genesis.validators.append(other)
        let warnings = GenesisAdvice(genesis).warnings.filter { !sound.contains($0) }
        #expect(warnings.contains { $0.hasPrefix("poor has very little: the minimum balance is") })
        #expect(
            warnings.contains {
                $0.hasPrefix("validator1 and other share the endpoint 127.0.0.1:26651")
            })
    }

    @Test func `a warning wraps although a moniker looks like a command`() {
        var genesis = GenesisSample.genesis
        let entry = GenesisEntry(
            chainID: GenesisSample.chainID, operatorKey: GenesisSample.key(3),
            consensusKey: GenesisSample.key(103), networkKey: GenesisSample.key(203).publicKey,
            endpoint: "", moniker: "althing fans", commission: 10_000,
            selfBond: Amount(1_000_000_000))
        genesis.validators.append(entry)
        let advice = GenesisAdvice(genesis)
        let rows = Renderer(columns: 40).render(advice.lines(for: advice.commissionWarnings))
        #expect(rows.contains { $0.contains("althing fans") })
        #expect(rows.allSatisfy { $0.count <= 40 })
    }

    @Test(arguments: [
        (ParameterID.general(.unbonding), ParameterValue.integer(20 * Milliseconds.day)),
        (.general(.warmUp), .integer(11 * Milliseconds.hour)),
    ])
    func `a period that weakens a defence is warned of`(_ id: ParameterID, _ value: ParameterValue)
        throws
    {
        var genesis = GenesisSample.genesis
        genesis.parameters = Parameters.standard.rehearsal
        #expect(!GenesisAdvice(genesis).warnings.contains { $0.contains(id.name) })
        try genesis.parameters.set(id, to: value)
        #expect(GenesisAdvice(genesis).warnings.contains { $0.contains(id.name) })
    }

    @Test(arguments: [(Revision.three, Amount(100)), (.four, Amount(100_000))])
    func `an omitted storage deposit follows the decimals from version 4`(
        _ revision: Revision, _ deposit: Amount
    ) throws {
        var genesis = GenesisSample.genesis
        (genesis.revision, genesis.nativeAsset) = (revision, Asset(symbol: "alt", decimals: 9))
        genesis.parameters = Parameters(kind: .main, decimals: 9, for: revision)
        let json = genesis.json.changing(["parameters", "contracts.byteDeposit"], to: nil)
        #expect(try Genesis(parsing: json.compact).parameters.byteDeposit == deposit)
    }

    @Test(arguments: [Revision.one, .newest])
    func `the least balance is that of the ledger`(_ revision: Revision) {
        var genesis = GenesisSample.genesis
        genesis.revision = revision
        let rules = Rules(
            facts: genesis.facts, parameters: genesis.parameters, revision: revision)
        #expect(genesis.leastBalance == BalanceDeposits.least(rules))
    }

    @Test(arguments: [("--prefix", "Oak 1"), ("--symbol", "A T")])
    func `no draft is written that could not be read again`(_ flag: String, _ value: String) throws
    {
        let home = try TemporaryHome()
        let refusal = #expect(throws: CommandError.self) {
            try run(
                "new", "--chain-id", "sample-1", "--kind", "dev", flag, value, "--output",
                file(home), home: home)
        }
        #expect(refusal?.message.contains("\(flag) `\(value)`") == true)
        #expect(!FileManager.default.fileExists(atPath: file(home)))
    }
}
