import API
import ArgumentParser
import Chain
import Cryptography
import Node
import Terminal
import Testing

@testable import ClientCommands
@testable import CommandSupport
@testable import althing

@Suite struct CommandTests {
    @Test func `the version of a development build says so`() {
        #expect(Althing.configuration.version == "\(Node.version) (development build)")
    }

    @Test(arguments: [
        (["snd"], "did you mean `althing send`?"),
        (["gov", "vot", "1"], "did you mean `althing gov vote`?"),
        (["node", "statsu"], "did you mean `althing node status`?"),
        (["gov", "propose", "parm"], "did you mean `althing gov propose param`?"),
        // What people type who know other chains.
        (["start"], "did you mean `althing node start`?"),
        (["status"], "did you mean `althing node status`?"),
        (["vote", "1", "yes"], "did you mean `althing gov vote`?"),
        (["delegate"], "did you mean `althing stake delegate`?"),
        (["bank", "send"], "did you mean `althing send`?"),
        (["devnet", "stop"], "did you mean `althing devnet down`?"),
        (["tx", "gov", "vote"], "did you mean `althing gov`?"),
        (["query", "bank", "balances"], "did you mean `althing account show`?"),
        (["keys", "add", "bob"], "did you mean `althing keys new`?"),
        (["unjail"], "did you mean `althing validator unjail`?"),
        (
            ["create"],
            "did you mean `althing account create` or `althing committee create` or "
                + "`althing genesis create` or `althing invite create` or "
                + "`althing validator create` or `althing backup create` or "
                + "`althing snapshot create` or `althing token create`?"
        ),
    ])
    func `an unknown word gets the nearest command`(_ words: [String], _ hint: String) {
        #expect(Suggestion.forUnknownWord(in: words, of: Althing.self)?.hint == hint)
    }

    @Test(arguments: [
        ("stop", "SIGTERM"), ("node stop", "SIGTERM"), ("validator stop", "SIGTERM"),
        ("signer stop", "stop althing-signer"), ("node logs", "journalctl"),
        ("node stop", "althing devnet down"), ("node logs", "althing devnet logs"),
    ])
    func `a job without a command gets advice`(typed: String, advice: String) {
        let words = typed.split(separator: " ").map(String.init)
        let hint = Suggestion.forUnknownWord(in: words, of: Althing.self)?.hint
        #expect(hint?.contains(advice) == true)
    }

    @Test func `no suggestion leads to a transaction in another group`() {
        let tree = CommandTree.listed
        let transactions = Set(
            tree.filter { Althing.helpMessage(for: $0.command).contains("--dry-run") }.map(\.path))
        #expect(transactions.isSuperset(of: [["send"], ["account", "stop"]]))
        let foreign = Suggestion.foreign.keys.flatMap { $0.split(separator: " ").map(String.init) }
        let words = Set(transactions.flatMap(\.self) + foreign)
        for (path, command) in tree.dropFirst() where !command.configuration.subcommands.isEmpty {
            for word in words {
                let hint = Suggestion.forUnknownWord(in: path + [word], of: Althing.self)?.hint
                let suggested = (hint ?? "").split(separator: "`")
                    .map { $0.split(separator: " ").dropFirst().map(String.init) }
                let strays = suggested.filter {
                    transactions.contains($0) && $0.first != path.first
                }
                #expect(strays.isEmpty, "\(path) \(word)")
            }
        }
    }

    @Test func `a word far from all gets the list`() {
        let hint = Suggestion.forUnknownWord(in: ["block", "quux"], of: Althing.self)?.hint
        #expect(hint == "available commands: show, list")
    }

    @Test func `what a foreign word leads to is a command`() {
        for (word, words) in Suggestion.foreign {
            let found = Suggestion.forUnknownWord(
                in: words.split(separator: " ").map(String.init), of: Althing.self)
            #expect(found == nil, "\(word) → \(words)")
        }
    }

    @Test func `any command that sends can be built instead, and no other`() throws {
        let built = try TransactionCommand.Build.command(["send", "bob", "1alt", "--from", "a"])
        #expect((built as? SendCommand)?.options.writeTo == "-")
        let named = try TransactionCommand.Build.command(
            ["gov", "vote", "1", "yes", "--write-to", "file"])
        #expect((named as? GovernanceCommand.Vote)?.options.sends == false)
        let error = #expect(throws: CommandError.self) {
            try TransactionCommand.Build.command(["block", "list"])
        }
        #expect(error?.code == "tx.nothing_to_build")
        let unknown = #expect(throws: CommandError.self) {
            try TransactionCommand.Build.command(["vote"])
        }
        #expect(unknown?.code == "command.unknown")
    }

    @Test func `known words and flags get no suggestion`() {
        #expect(Suggestion.forUnknownWord(in: ["gov", "vote"], of: Althing.self) == nil)
        #expect(Suggestion.forUnknownWord(in: ["gov", "--bad"], of: Althing.self) == nil)
    }

    @Test(arguments: ["json", "JSON", "table"])
    func `a format is never taken for a file name`(format: String) throws {
        let calls = [
            "new": "--chain-id mine --kind dev",
            "entry": "--home node --operator olga --self-bond 1alt --moniker olga",
        ]
        let writers = CommandTree.all.filter {
            Althing.helpMessage(for: $0).contains("  --output ")
        }
        #expect(Set(writers.map { $0._commandName }) == Set(calls.keys))
        for (name, flags) in calls {
            let call = "althing genesis \(name) \(flags)"
            let problem = PrintedCommand.problem(of: "\(call) --output \(format)")
            #expect(problem?.contains("names a file, not a format") == true)
            #expect(PrintedCommand.problem(of: "\(call) -o \(format)") != nil)
            #expect(PrintedCommand.problem(of: "\(call) --output ./\(format)") == nil)
        }
    }

    @Test func `help lists each job once`() {
        let listed = CommandTree.listed
        let jobs = Dictionary(grouping: listed) { $0.command.configuration.abstract }
        #expect(jobs.values.filter { $0.count > 1 }.map { $0.map(\.path) }.isEmpty)
        let help = listed.map { Althing.helpMessage(for: $0.command, columns: 1_000) }.joined()
        #expect(!help.contains("The same as `"))
    }

    @Test(arguments: [
        "token list", "token show gold", "query params", "asset create gold", "asset mint 5gold",
        "tx build send bob 1alt",
    ])
    func `a second name of a command works, but help omits it`(call: String) {
        #expect(PrintedCommand.problem(of: "althing " + call) == nil)
        let path = call.split(separator: " ").prefix(2).map(String.init)
        #expect(!CommandTree.listed.contains { $0.path == path })
    }

    @Test func `every leaf has an example in its help`() {
        var open: [(path: String, command: any ParsableCommand.Type)] = [
            ("althing", Althing.self)
        ]
        while let (path, command) = open.popLast() {
            let configuration = command.configuration
            if configuration.subcommands.isEmpty, configuration.shouldDisplay {
                #expect(configuration.discussion.contains("Example"), "\(path)")
            }
            open += configuration.subcommands.map { ("\(path) \($0._commandName)", $0) }
        }
    }

    @Test(arguments: [
        "DPoS", "DAO", "multisig", "smart contract", "mainnet", "timelock", "double-sign",
        "recovery phrase", "unbond", "state sync", "explorer", "gentx",
    ])
    func `the help can be searched by a feature's usual name`(term: String) {
        #expect(
            CommandTree.all.contains { Althing.helpMessage(for: $0, columns: 1_000).contains(term) }
        )
    }

    @Test func `a word of another encoding is refused before its letters are lost`() throws {
        let latin = String(decoding: [0x5A, 0x6F, 0xEB], as: UTF8.self)
        #expect(throws: CommandError.self) {
            try Althing.checkEncoding(of: ["gov", "propose", "text", latin])
        }
        try Althing.checkEncoding(of: ["gov", "propose", "text", "Zoë 👩\u{200D}👧"])
    }

    @Test func `the gas limit covers a signature and a quarter more`() {
        #expect(GasTrial.limit(simulated: 20_000) == 38_700)
        #expect(GasTrial.limit(simulated: .max) == .max)
    }

    @Test func `the gas limit of a call has room for records that its trial did not change`() {
        let terms = CallTerms(depositMax: .zero)
        let call = Action.contract(.call(Address(module: 7), code: nil, method: "post", terms))
        #expect(GasTrial.limit(simulated: 20_000, of: [call]) == 38_700 + 128_000)
        #expect(GasTrial.limit(simulated: .max, of: [call]) == .max)
    }
}

@Suite struct RequiredDepositTests {
    private let parameters = Parameters.standard
    private let to = Address(SigningKey(seed: [UInt8](repeating: 1, count: 32)).publicKey)

    private func spend(_ amounts: [UInt64]) -> [Decision] {
        amounts.map { amount in
            .spend(
                TreasurySpend(payments: [
                    TreasuryPayment(recipient: to, asset: .native, amount: Amount(amount))
                ]))
        }
    }

    private func multiple(_ actions: [Decision]) -> UInt64 {
        let treasury = Amount(1_000_000)
        let deposit = RequiredDeposit.of(actions, parameters: parameters, treasury: treasury)
        return deposit.value / parameters.depositBase.value
    }

    @Test(
        arguments: [
            ([1_000], 1), ([1_001], 3), ([10_000], 3), ([10_001], 10), ([100_000], 10),
            ([100_001], 20), ([500, 501], 3),
        ] as [([UInt64], UInt64)])
    func `the track of a spend is that of its sum`(_ amounts: [UInt64], _ expected: UInt64) {
        #expect(multiple(spend(amounts)) == expected)
    }

    @Test func `a change of parameters needs its track's deposit`() {
        let change = { (name: String) in
            Decision.setParameter(ParameterChange(name: name, value: .integer(1)))
        }
        #expect(multiple([]) == 1)
        #expect(multiple([change("staking.minSelfBond")]) == 3)
        #expect(multiple([change("consensus.blockInterval")]) == 10)
        #expect(multiple([change("staking.minSelfBond"), change("gov.depositBase")]) == 20)
    }
}
