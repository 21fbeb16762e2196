import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

extension TransactionCommand {
    package struct Sign: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "sign",
            abstract: "Review a multisig or offline transaction and add your signature.",
            discussion: """
                Examples:
                  althing tx sign payment.json --key carol
                  althing tx sign payment.json --key dave --offline
                """)

        @Argument(help: "A file from --save; it is updated in place.") var file: String
        @Option(help: "The signing key's name.") var key: String
        @Flag(name: .shortAndLong, help: "Skip the confirmation.") var yes = false
        @OptionGroup var password: PasswordOptions
        @OptionGroup var options: ReadingOptions

        package init() {}

        package func run() async throws {
            var shared = try SharedTransaction(file: file)
            try shared.checkIsWhole(file)
            let keystore = try Keystore.open(home: options.client.home)
            let own = try keystore.entry(key).accountKey
            let view = try await SignerView(of: shared, options)
            guard view.parties?.counting([own], for: shared.transaction).isEmpty != true else {
                throw CommandError(
                    "tx.wrong_signers", "the key \(key) is not a signer of the account",
                    hint: "`\(NextCommand.text(["tx", "show", file]))` lists the missing signers")
            }
            try await view.show(shared, toSign: true)
            if !yes { try view.confirm() }
            try await shared.sign(with: keystore.signer(keystore.entry(key), password))
            try TransactionBuilder.write([shared.text], to: file)
            options.client.output.note("signed with \(key)")
            view.report(shared, in: file, options.client.output)
        }
    }

    package struct Combine: AsyncParsableCommand {
        package static let configuration = CommandConfiguration(
            commandName: "combine",
            abstract: "Merge the signatures from several copies of a transaction file.",
            discussion: "Example:\n  althing tx combine by-bob.json by-carol.json --save both.json")

        @Argument(help: "Files with the same transaction.") var files: [String]
        @Option(help: "The output file, which can be one of the inputs.") var save: String
        @OptionGroup var options: ReadingOptions

        package init() {}

        package func run() async throws {
            let copies = try files.map { try SharedTransaction(file: $0) }
            var all = copies[0]
            for (file, copy) in zip(files, copies) {
                guard copy.transaction == all.transaction, copy.genesisHash == all.genesisHash
                else {
                    throw CommandError(
                        "tx.different", "\(file) and \(files[0]) contain different transactions",
                        hint: "build the transaction once, and have everyone sign a copy of that "
                            + "file",
                        exit: .refused)
                }
                for one in copy.invalid {
                    Console.note("dropped from \(file): \(one) is not valid")
                }
                all.add(copy.signatures)
            }
            try SharedTransaction.checkLoss(
                in: save, keeping: all.keys, of: all.transaction, sparesOthers: true)
            let view = try await SignerView(of: all, options)
            if let counting = view.parties?.counting(all.keys, for: all.transaction) {
                for key in all.keys where !counting.contains(key) {
                    Console.note("dropped: \(view.names.long(key)) is not a signer of the account")
                }
                all.keep(counting)
            }
            try TransactionBuilder.write([all.text], to: save)
            if save != "-" { view.report(all, in: save, options.client.output) }
        }
    }
}
