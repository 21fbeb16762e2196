import API
import ArgumentParser
import Chain
import Cryptography
import GenesisTool
import KeyTool
import Terminal

extension AccountCommand {
    struct SetAuthority: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "authority", abstract: "Give an account other keys; its address stays.",
            discussion: """
                The present keys sign, and so many of the new ones as reach the threshold. Where \
                they are in other homes, --save makes a file for `tx sign`. Session keys end, and \
                guardians stay. With guardians the change waits for their delay, unless they have \
                voted for these keys.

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
            abstract: "Name accounts that together can give yours new keys.",
            discussion: """
                They can never sign, pay or vote for it, and its keys can stop them during the \
                delay. From then on every change of keys or guardians waits as long. Session keys \
                end.

                Examples:
                  althing account guardians bob,carol,dave --delay 7d --from ivan
                  althing account guardians --none --from ivan
                """)

        @Argument(help: "2 to 8 accounts, with commas.") var accounts: String?
        @Flag(help: "Have none.") var none = false
        @Option(help: "How many must agree, more than half; else just that.") var needed: UInt8?
        @Option(help: "For how long the keys can stop a recovery, 1d to 30d.") var delay = "7d"
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard (accounts == nil) == none else {
                throw ValidationError("name the guardians, or give --none")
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
                    "name 2 to 8 guardians, so that none acts alone"
                } else if Set(all + [desk.address]).count <= all.count {
                    "each guardian stands once, and no account guards itself"
                } else if !Guardians.delays(on: desk.chain.parameters.rulesKind).contains(
                    guardians.delay)
                {
                    "--delay is 1d to 30d; on a chain of development from 1s on"
                } else if !guardians.isWellFormed(
                    for: desk.address, on: desk.chain.parameters.rulesKind)
                {
                    "--needed is \(all.count / 2 + 1) to \(all.count): more than half of them"
                } else {
                    nil
                }
            guard let problem else { return guardians }
            throw CommandError("account.guardians", problem, exit: .usage)
        }
    }

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create", abstract: "Create an account that belongs to a group of keys.",
            discussion: """
                So many of the keys sign along as reach the threshold. Where they are in other \
                homes, --save makes a file for `tx sign`.

                Example:
                  althing account create --keys alice,bob,carol --threshold 2 \\
                    --name club --from alice
                """)

        @OptionGroup var signers: SignerOptions
        @Option(help: "What this home calls it; --from takes that name.") var name: String?
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let keystore = try Keystore.open(home: options.client.home)
            let action = AccountAction.create(Custody(try signers.require(keystore)))
            let isTold = options.sends && options.wait == .final
            guard name == nil || isTold || options.dryRun || options.save ?? "-" != "-" else {
                throw ValidationError("--name needs --save FILE, or waiting until it is final")
            }
            try name.map(keystore.checkIsFree)
            let builder = try await RightsDesk(options, hasOtherID: true).builder
            var groups: [Address] = []
            for case .accountCreated(let group, _) in try await builder.send(rights: [action]) {
                builder.report("account", printable(group), isID: true)
                groups.append(try builder.chain.address(group))
            }
            guard let name, !options.dryRun else { return }
            if let file = options.save {
                groups = try SharedTransaction(file: file).transaction.createdAccounts
                options.note(["\(name) names it here; pay nothing to it before the file is sent"])
            }
            for group in groups {
                try keystore.contacts.add(Contacts.Contact(name: name, address: group))
            }
        }
    }

    struct Recover: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "recover", abstract: "Vote as a guardian that an account gets new keys.",
            discussion: """
                Hear the keys from the owner in person or by voice: who holds them gets the \
                account. Enough guardians must name the same keys within one delay. They count \
                after another delay; an owner who still has the old key takes them at once with \
                `account authority`.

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
            let votes = try await builder.client.get(Routes.account, builder.chain.text(ward))
                .recovery?.votes
            for vote in votes ?? [] where vote.signersHash != new.hash {
                Console.note(
                    "warning: \(builder.names.short(vote.guardian.text)) has voted for other keys "
                        + "than these; compare each digit with the owner")
            }
            try await builder.send(rights: [.recover(ward, new)])
        }
    }

    struct Stop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stop",
            abstract: "Stop a planned change of keys, and a recovery by the guardians.",
            discussion: "Example:\n  althing account stop --from ivan")

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await RightsDesk(options, isUrgent: true)
            if !desk.account.isChanging { Console.note("no change is on its way now") }
            try await desk.builder.send(rights: [.stop])
            try await desk.checkIsStopped()
        }
    }
}
