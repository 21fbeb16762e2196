import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal

extension AccountCommand {
    struct SetAuthority: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "authority", abstract: "Give an account other keys; its address stays.",
            discussion: """
                The present keys sign, and so many of the new ones as reach the threshold. Where \
                they are in other homes, --write-to makes a file for `tx sign`.

                Example:
                  althing account authority --keys bob,carol,dave --threshold 2 --from judy
                """)

        @Option(help: "Names of keys or public keys, with commas; NAME=2 gives one a weight.")
        var keys: String
        @Option(help: "The weight that must sign.") var threshold: UInt32
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options)
            let members = try keys.split(separator: ",").map { text in
                let parts = text.split(separator: "=").map { String($0).trimmingInvisible }
                guard let name = parts.first, parts.count <= 2,
                    let weight = UInt32(parts.dropFirst().first ?? "1")
                else { throw ValidationError("--keys: `\(text)` is not KEY or KEY=WEIGHT") }
                guard !name.hasPrefix(builder.chain.prefix + "1") else {
                    throw ValidationError(
                        "--keys takes no address; `keys show` prints a public key")
                }
                let key = try PublicKey(hex: name) ?? builder.keystore.entry(name).publicKey
                return WeightedKey(key: key, weight: weight)
            }
            let signers = SignerSet(keys: members.sorted { $0.key < $1.key }, threshold: threshold)
            guard signers.isWellFormed else {
                throw ValidationError(
                    "name 1 to \(Authority.keysMax) different keys with weights above 0, and a "
                        + "threshold from 1 to their sum")
            }
            try await builder.send(telling: [.account(.setAuthority(signers))])
        }
    }
}

extension TransactionCommand {
    struct Sign: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Read what a file of several signers would do, and add a signature.",
            discussion: "Example:\n  althing tx sign payment.json --key carol")

        @Argument(help: "What --write-to wrote; the signature is added to it.") var file: String
        @Option(help: "The name of the key that signs.") var key: String
        @Flag(name: .shortAndLong, help: "Do not ask.") var yes = false
        @OptionGroup var password: PasswordOptions
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let bytes = try GivenText.bytes(file: file, atMost: GivenText.smallBytesMax)
            guard var shared = try SharedTransaction(file: file, bytes) else {
                throw CommandError(
                    "tx.malformed", "\(file) is no transaction that waits for signatures",
                    hint: "one that has them all can be submitted", exit: .usage)
            }
            let (client, chain) = try await options.connect()
            let authority = try await shared.authority(client, chain)
            let keystore = try Keystore.open(home: options.home)
            let own = try keystore.entry(key).publicKey
            let sets = shared.sets(authority, among: [own]) ?? shared.transaction.newSigners
            guard sets.flatMap(\.keys).contains(where: { $0.key == own }) else {
                throw CommandError(
                    "tx.wrong_signers", "the key \(key) does not sign for the account")
            }
            try await show(shared.transaction, client, chain)
            if !yes { try chain.confirm("Sign it?") }
            shared.sign(with: try keystore.signingKey(named: key, password: password))
            try TransactionBuilder.write([shared.text], to: file)
            let isComplete = shared.signed(authority) != nil
            options.output.show(JSON.object(["complete": .bool(isComplete)]), id: file) {
                isComplete
                    ? ["signed; enough keys have"] : ["missing  \(shared.missing(authority))"]
            }
            guard isComplete, !options.quiet else { return }
            Console.note("to send it: " + NextCommand.text(["tx", "submit", file]))
        }

        /// The signer reads what the bytes say; the file has no words of its own.
        private func show(_ transaction: Transaction, _ client: Client, _ chain: ChainInfo)
            async throws
        {
            let names = NameBook(chain, home: options.home)
            let actions = transaction.actions.map { ActionJSON($0, chain.description) }
            let interfaces = await client.interfaces(for: actions)
            let book = try await AssetBook(chain).adding(in: actions, interfaces, client)
            let text = ActionText(chain: chain, names: names, book: book, interfaces: interfaces)
            for action in actions { Console.note(text.sentence(action)) }
            let trial = try await client.simulate(transaction)
            guard !["tx.sequence_too_low", "tx.expired"].contains(trial.code) else {
                throw CommandError(
                    trial.code, "the file has expired, or the account has sent something since",
                    hint: "unless that was this transaction, write a new file")
            }
            try await TransactionBuilder.movements(trial.events, book, names, client)
                .forEach(Console.note)
            for warning in trial.warnings ?? [] { Console.note("warning: " + printable(warning)) }
            Console.note("  from         \(names.long(chain.text(transaction.sender)))")
            Console.note("  highest fee  \(chain.text(transaction.maxFee))")
            Console.note("  valid until  height \(transaction.validUntil)")
            if !transaction.memo.isEmpty {
                Console.note(
                    "  memo         " + printable(String(decoding: transaction.memo, as: UTF8.self))
                )
            }
            Console.note("  dry run      \(printable(trial.error ?? trial.code))")
        }
    }
}
