import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import KeyTool
import Terminal

extension AccountCommand {
    struct SetAuthority: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "authority",
            abstract: "Rotate an account's keys or make it a multisig, keeping its address.",
            discussion: """
                The current keys must sign, and so must enough new keys to reach the threshold. If \
                some keys are elsewhere, use --save and `tx sign`. Session keys are revoked; \
                guardians remain. With guardians, the change waits for their delay unless they \
                have voted for the same keys.

                Example:
                  althing account authority --keys bob,carol,dave --threshold 2 --from judy
                """)

        @OptionGroup var signers: SignerOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let new = try signers.require(try Keystore.open(home: options.client.home))
            let desk = try await RightsDesk(options, isUrgent: true)
            try await desk.change(to: Custody(new, guardians: try desk.guardians()))
        }
    }

    struct SetGuardians: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "guardians",
            abstract: "Set up social recovery: name guardians who can jointly replace your keys.",
            discussion: """
                Guardians cannot sign, pay or vote for the account, and you can stop a recovery \
                during the delay. Every later change of keys or guardians waits for the same \
                delay. Session keys are revoked.

                Examples:
                  althing account guardians bob,carol,dave --delay 7d --from ivan
                  althing account guardians --none --from ivan
                """)

        @Argument(help: "2 to 8 comma-separated accounts.") var accounts: String?
        @Flag(help: "Remove all guardians.") var none = false
        @Option(help: "How many guardians must agree; more than half (default: a simple majority).")
        var needed: UInt8?
        @Option(help: "How long you have to stop a recovery, from 1d to 30d.") var delay = "7d"
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard (accounts == nil) == none else {
                throw ValidationError("list the guardians, or pass --none")
            }
        }

        func run() async throws {
            let desk = try await RightsDesk(options)
            let guardians = try accounts.map { try read($0, desk) }
            try await desk.change(to: Custody(try desk.signers(), guardians: guardians))
        }

        private func read(_ list: String, _ desk: RightsDesk) throws -> Guardians {
            let all = try list.split(separator: ",").map {
                try desk.builder.address(named: "\($0)")
            }
            let guardians = Guardians(
                accounts: all.sorted(), needed: needed ?? UInt8(clamping: all.count / 2 + 1),
                delay: try DurationHint.parse(delay, "--delay"))
            let problem: String? =
                if !Guardians.counts.contains(all.count) {
                    "list 2 to 8 guardians, so that no guardian can act alone"
                } else if Set(all + [desk.address]).count <= all.count {
                    "guardians must be distinct, and an account cannot be its own guardian"
                } else if !Guardians.delays(on: desk.chain.parameters.rulesKind).contains(
                    guardians.delay)
                {
                    "--delay must be 1d to 30d (at least 1s on a development chain)"
                } else if !guardians.isWellFormed(
                    for: desk.address, on: desk.chain.parameters.rulesKind)
                {
                    "--needed must be \(all.count / 2 + 1) to \(all.count), a majority of the "
                        + "guardians"
                } else {
                    nil
                }
            guard let problem else { return guardians }
            throw CommandError("account.guardians", problem, exit: .usage)
        }
    }

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create", abstract: "Create a multisig account.",
            discussion: """
                Enough of the new keys to reach the threshold must also sign. If some keys are \
                elsewhere, use --save and `tx sign`.

                Example:
                  althing account create --keys alice,bob,carol --threshold 2 \\
                    --name club --from alice
                """)

        @OptionGroup var signers: SignerOptions
        @Option(help: "A local name for the account, for use with --from.") var name: String?
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let keystore = try Keystore.open(home: options.client.home)
            let custody = Custody(try signers.require(keystore))
            let isTold = options.sends && options.wait == .final
            guard name == nil || isTold || options.dryRun || options.save ?? "-" != "-" else {
                throw ValidationError("--name requires --save FILE or --wait final")
            }
            try name.map(keystore.checkIsFree)
            let desk = try await RightsDesk(options, hasOtherID: true)
            try desk.confirmLockout(custody)
            let builder = desk.builder
            try await builder.send(rights: [.create(custody)])
            var groups = builder.finalized.flatMap(\.createdAccounts)
            for group in groups { builder.report("account", builder.chain.text(group), isID: true) }
            guard let name, !options.dryRun else { return }
            if let file = options.save {
                groups = try SharedTransaction(file: file).transaction.createdAccounts
                options.note(
                    "saved as the contact \(name); do not fund it until the transaction file is "
                        + "submitted")
            }
            for group in groups {
                try keystore.contacts.add(Contacts.Contact(name: name, address: group))
            }
        }
    }

    struct Recover: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "recover",
            abstract: "As a guardian, vote to recover an account with new keys.",
            discussion: """
                Confirm the keys with the owner in person or by voice: whoever holds them gets the \
                account. Enough guardians must vote for the same keys within one delay period. The \
                keys take effect after a second delay; an owner who still has the old key can \
                adopt them immediately with `account authority`.

                Example:
                  althing account recover ivan --keys heidi --from bob
                """)

        @Argument(help: "The account that you guard.") var account: String
        @OptionGroup var signers: SignerOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let new = try signers.require(try Keystore.open(home: options.client.home))
            let builder = try await TransactionBuilder(options)
            let ward = try builder.address(named: account)
            let found = try await builder.client.get(Routes.account, builder.chain.text(ward)).value
            builder.warn(await UsedKeys.warnings(about: new, for: ward, found, builder))
            for vote in found.recovery?.votes ?? [] where vote.signersHash != new.hash {
                Console.note(
                    "warning: \(builder.names.short(vote.guardian.text)) voted for different "
                        + "keys; confirm the full keys with the account's owner")
            }
            try await builder.send(rights: [.recover(ward, new)])
            options.note(
                "after the recovery, `account show` lists multisigs that accept an old key")
        }
    }

    struct Stop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stop",
            abstract: "Stop a pending key change or guardian recovery.",
            discussion: "Example:\n  althing account stop --from ivan")

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await RightsDesk(options, isUrgent: true, needsFreshBlock: false)
            if !desk.account.isChanging { Console.note("no key change is pending") }
            try await desk.builder.send(rights: [.stop])
            try await desk.checkIsStopped()
        }
    }
}
