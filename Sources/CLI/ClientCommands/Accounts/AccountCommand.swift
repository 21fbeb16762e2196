import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal
import Texts

/// `althing account`: what the chain knows of accounts.
package struct AccountCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Inspect accounts; manage multisig, key rotation, guardians and session keys.",
        subcommands: [
            List.self, Show.self, History.self, Describe.self, Create.self, Grant.self, Revoke.self,
            SetAuthority.self, SetGuardians.self, Recover.self, Stop.self,
        ])

    package init() {}

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show", abstract: "Show an account's balances, keys and guardians.",
            discussion: "Example:\n  althing account show alice")

        @Argument(help: "An address, or the name of a key, contact or committee.")
        var account: String

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let own = try await options.account(toInspect: account, client, chain)
            let address = chain.text(own)
            let account = try await client.get(Routes.account, address)
            var lines: [Line] = []
            if options.format == .table, !options.quiet {
                let names = await options.names(in: account.value, client, chain)
                    .adding(account.authority.signers, client, chain)
                let book = try await AssetBook(chain).adding(in: account.sessions ?? [], client)
                let keys = try Keystore.open(home: options.home).readableEntries().map(\.accountKey)
                let text = AccountText(chain: chain, names: names, book: book, ownKeys: keys)
                let name = names.brief(address)
                lines = [.title(name == address ? "account" : "account \(name)")]
                lines += text.changes(of: account.value, called: names.argument(address))
                lines += await text.wards(of: address, client)
                if let signers = account.authority.signers {
                    lines += await FormerKeys(of: own, now: signers, client, chain, names).lines()
                }
                let rounded = options.output.rounded
                lines.append(.field("address", address))
                lines += chain.texts(account.balances).map { .field("balance", rounded($0)) }
                lines += [
                    .field("bonded", rounded(chain.text(account.bonded)))
                        .verbose(if: account.bonded == .zero),
                    .field("sequence", "\(account.sequence.value)").verbose,
                ]
                if let purpose = names.purpose(of: address) {
                    lines.append(.field("purpose", printable(purpose)))
                }
                lines += try await Self.streams(of: address, client, chain)
                if chain.revision.hasCommunityFeatures {
                    lines += try await client.get(Routes.profile, address).value.value.lines
                }
                lines += names.warnings(about: address) + text.rights(of: account.value)
                lines += try await CommitteeText.lines(of: account.value, names, client, chain)
                lines += await ClaimableDeposits.lines(of: address, client, names)
            }
            options.output.show(account, id: address) { lines }
            guard !options.quiet else { return }
            let keys = (try? Keystore.open(home: options.home).entry(self.account)).map { [$0] }
            await KeyAccounts.note(
                keys ?? [], except: [address], client, NameBook(chain, home: options.home))
        }

        /// Vested tokens are not part of the balance until they are claimed.
        private static func streams(of address: String, _ client: Client, _ chain: ChainInfo)
            async throws -> [Line]
        {
            let found = try? await client.list(
                Routes.streams, query: [("recipient", address)], limit: 20)
            let streams = (found ?? []).map(\.value).filter { $0.managed == nil }
            let book = try await AssetBook(chain).adding(streams.map(\.asset), client)
            return streams.map {
                Line.field(
                    "stream",
                    "\($0.id): \(book.text($0.claimable, of: $0.asset)) claimable of "
                        + book.text($0.unclaimed, of: $0.asset))
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List your accounts, and find others that your keys sign for.",
            discussion: "Example:\n  althing account list")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let keystore = try Keystore.open(home: options.home)
            var list: [Owned<AccountJSON>] = []
            let keys = try keystore.readableEntries().map(\.accountKey)
            let own = try keystore.accountNames().map { ($0, try keystore.address(named: $0)) }
            for (name, address) in try own + keystore.contacts.all().map({ ($0.name, $0.address) })
            {
                let account = try await client.get(Routes.account, chain.text(address))
                if !account.value.isSigned(by: keys, at: address) {
                    guard own.contains(where: { $0.0 == name }) else { continue }
                    Console.note("warning: no local key can sign for \(name) any more")
                }
                if account.change != nil || account.recovery?.stopped == false {
                    let show = NextCommand.text(["account", "show", name])
                    Console.note("warning: \(name) may have a pending key change: `\(show)`")
                }
                list.append(Owned(field: "name", owner: name, answer: account))
            }
            options.output.show(
                list: list, id: { printable($0.answer.address) },
                header: ["name", "address", "balance"]
            ) { account in
                [
                    account.owner, printable(account.answer.address),
                    chain.texts(account.answer.balances).map(options.output.rounded).joined(
                        separator: ", "),
                ]
            }
            guard !options.quiet else { return }
            await KeyAccounts.note(
                try keystore.readableEntries(), except: list.map(\.answer.address.text), client,
                NameBook(chain, home: options.home))
        }
    }
}

extension ChainInfo {
    /// What an account has, each with its unit; 0 of the native asset if it has nothing.
    func texts(_ balances: [BalanceJSON]) -> [String] {
        guard !balances.isEmpty else { return [text(.zero)] }
        return balances.map {
            AmountText.print($0.amount, unit: $0.symbol, decimals: $0.decimals)
        }
    }
}
