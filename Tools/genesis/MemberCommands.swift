import ArgumentParser
import Chain
import Cryptography
import HomeDirectory
import KeyTool
import ListReader
import Terminal
import Texts

extension GenesisCommand {
    struct AddAccounts: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add-accounts",
            abstract: "Import members from a spreadsheet export (CSV), with stake and vesting.",
            discussion: """
                The file needs the columns address and amount. Optional columns: stake, validator, \
                vesting (a period), cliff and vesting amount. The amount includes stake and \
                vesting tokens. To stake, add the validators first.

                Rows without an address become invitations, and their secret links go to a \
                separate file. Complete the links with `genesis links` once the genesis is final.

                Example:
                  althing genesis add-accounts members.csv
                """)

        @Argument(help: "The CSV file; - is standard input.")
        var file: String

        @Option(help: "Stake this share of each amount, like 90%, spread over the validators.")
        var stake: String?

        @Option(help: "The file for the invitation links (default: GENESIS-invitations.csv).")
        var links: String?

        @Option(help: "When unused invitations go to the treasury, at most 180d (default: 90d).")
        var expires: String?

        @Option(help: "Give the amounts of rows without an address to this account instead.")
        var inviter: String?

        @Flag(help: "Leave out rows without an address.")
        var skipMissing = false

        @Flag(help: "Replace the allocations of members who are already in the draft.")
        var replace = false

        @Flag(
            help: """
                With --replace, remove unlisted accounts and invitations, except operators and \
                committees.
                """)
        var removeUnlisted = false

        @OptionGroup var listOptions: ListOptions
        @OptionGroup var options: GenesisOptions
        @OptionGroup var keystore: KeystoreOptions

        func validate() throws {
            guard replace || !removeUnlisted else {
                throw ValidationError("--remove-unlisted needs --replace")
            }
            guard expires == nil || inviter == nil && !skipMissing else {
                throw ValidationError("--expires cannot be used with --inviter or --skip-missing")
            }
        }

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            let list = try readList()
            let (links, lines, notes) = try add(list, to: &genesis)
            // The secrets are durable before the draft refers to them; a repeat reuses them.
            try links?.save(for: genesis)
            (list.summary.dropFirst(options.quiet ? 1 : 0) + notes).forEach(Console.note)
            links?.warnings(for: genesis).forEach(Console.note)
            try options.write(genesis, Renderer().render(lines).joined(separator: "\n"))
        }

        func readList(required: [ListColumn] = [.address, .amount]) throws -> AccountList {
            let list = try AccountList(
                file: file, listOptions, extras: MemberAllocation.columns, required: required)
            if skipMissing, inviter == nil {
                list.skip(because: "no address") { list.cell(.address, of: $0).isEmpty }
            }
            return list
        }

        /// Each person's amount, for a draft that has no validators yet.
        func amounts(in list: AccountList, _ genesis: Genesis) throws -> [Amount] {
            let members = try entries(in: list, genesis).map(\.funds.amount)
            let guests = try guests(in: list, genesis)
            try checkArePeople(guests, beside: members, in: list)
            return members + guests.map(\.amount)
        }

        /// Writes no file.
        func add(_ list: AccountList, to genesis: inout Genesis) throws
            -> (links: GenesisLinks?, lines: [Line], notes: [String])
        {
            let members = try members(in: list, genesis)
            let guests = try guests(in: list, genesis)
            let reserve = guests.map(\.amount).clampedSum
            let lifetime = try lifetimes(in: genesis)
            var links = try linksFile(for: guests, genesis)
            var notes =
                try links.map { try removeInvitations(of: guests, list, $0, in: &genesis) } ?? []
            let listed = Set(members.map(\.address))
            let replaced = genesis.accounts.count { listed.contains($0.address) }
            if replace { genesis.remove(listed) }
            genesis.accounts.removeAll { listed.contains($0.address) }
            if replace { notes += handleUnlisted(in: &genesis) }
            let holders = genesis.accounts.map { $0.address.text(prefix: genesis.prefix) }
            let funded = Set(holders + (links?.people(in: genesis) ?? []))
            ListAliases(list).warn { funded.contains($0) }
            try genesis.add(members, from: list)
            var lines = Self.summary(of: members, genesis)
            if replaced > 0 {
                lines.append(.field("replaced", "the earlier balance of \(replaced) of them"))
            }
            if let inviter, reserve > .zero {
                let address = try keystore.address(of: inviter, prefix: genesis.prefix).address
                // Otherwise each repeated import would add the reserve again.
                guard listed.contains(address) else {
                    throw CommandError(
                        "genesis.no_account", "--inviter \(inviter) is not in the list",
                        hint: "add a row for it, which also funds its fees", exit: .notFound)
                }
                genesis.credit([address], reserve)
                lines.append(
                    .text("\(inviter) also holds \(genesis.print(reserve)) for invitations"))
            } else if !guests.isEmpty {
                try checkArePeople(guests, beside: members.map(\.total), in: list)
                let added = links?.invite(guests, to: genesis, lifetime: lifetime) ?? []
                genesis.invitations += added
                lines += invitationSummary(of: added, genesis)
                list.hasLinksFile = true
            }
            if !guests.isEmpty {
                notes.append("warning: " + Electorate.invitedMembersWait(genesis))
            }
            try genesis.checkSizes()
            genesis = genesis.sorted
            return (links, lines, notes)
        }

        /// The draft does not record which import added an account, so the user must decide.
        ///
        /// - Parameter genesis: without the listed accounts.
        /// - Returns: a line for every other holder, which is either removed or kept.
        private func handleUnlisted(in genesis: inout Genesis) -> [String] {
            let holdings = Dictionary(genesis.allocations) { $0.advanced(by: $1.value) }
            var roles: [Address: String] = [:]
            for entry in genesis.validators { roles[entry.operatorAddress] = "operator" }
            for entry in genesis.committees { roles[entry.committee] = "committee" }
            let others = Set(holdings.keys).subtracting(roles.keys)
            let lines = holdings.sorted { $0.key < $1.key }.map { owner, amount in
                let verb =
                    roles[owner].map { "kept " + $0 } ?? (removeUnlisted ? "removed" : "kept")
                return "\(verb) \(owner.text(prefix: genesis.prefix)) with \(genesis.print(amount))"
            }
            guard removeUnlisted || others.isEmpty else {
                return lines + [
                    "warning: the kept accounts are not in the list; to remove all but the "
                        + "operators and committees, repeat this command with --remove-unlisted"
                ]
            }
            genesis.remove(others)
            genesis.authorities.removeAll { others.contains($0.address) }
            return lines
        }

        private func members(in list: AccountList, _ genesis: Genesis) throws -> [MemberAllocation]
        {
            let share = try stake.map { try PercentText.basisPoints($0, "--stake") } ?? 0
            return try entries(in: list, genesis).compactMap { entry in
                try list.attempt(entry.row) {
                    try MemberAllocation(entry, in: list, share: share, genesis)
                }
            }
        }

        private func entries(in list: AccountList, _ genesis: Genesis) throws -> [AccountList.Entry]
        {
            let keys = try keystore.keystore()
            // An operator's row replaces the balance that `collect --balance` gave it for fees.
            let funded = Set(genesis.accounts.map(\.address)).subtracting(
                genesis.validators.map(\.operatorAddress))
            let existing = replace ? [] : funded.union(genesis.delegations.map(\.delegator))
            let modules = ModuleID.allCases.map(\.address)
            return try list.entries(
                of: list.rows.filter { !list.cell(.address, of: $0).isEmpty }, beforeGuests: true
            ) { text in
                let address = try keys.account(text, prefix: genesis.prefix).address
                if modules.contains(address) { throw ListProblem("this is a module account") }
                guard !existing.contains(address) else {
                    throw ListProblem("the account is already in the draft; pass --replace")
                }
                return address
            } asset: { _ in
                (.native, genesis.nativeAsset)
            }
        }

        private static func summary(of members: [MemberAllocation], _ genesis: Genesis) -> [Line] {
            let parts = [
                ("imported", members.map(\.total)),
                ("staked", members.map(\.stake).filter { $0 > .zero }),
                ("vesting", members.compactMap(\.vesting?.plan.amount)),
            ]
            let totals = parts.map {
                Line.field(
                    $0,
                    "\(genesis.print($1.clampedSum)) for \($1.count) "
                        + ($1.count == 1 ? "account" : "accounts"))
            }
            return totals
                + members.map(\.total).extremes(genesis.print).map { Line.field("accounts", $0) }
        }
    }

    struct AddVesting: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add-vesting",
            abstract: "Add tokens that vest from the genesis time and can be staked meanwhile.",
            discussion:
                "Example:\n  althing genesis add-vesting bob 1000alt --over 730d --cliff 90d"
        )

        @Argument(help: "An address, a public key, or the name of a key in the keystore.")
        var account: String

        @Argument(help: "An amount like 1000alt.")
        var amount: String

        @Option(help: "The vesting period, like 1460d.")
        var over: String

        @Option(help: "The time until the first claim, like 365d.")
        var cliff: String?

        @Option(help: "How much of the account's genesis stake is part of this amount.")
        var staked: String?

        @Flag(help: "Replace the account's existing vesting streams.")
        var replace = false

        @OptionGroup var options: GenesisOptions
        @OptionGroup var keystore: KeystoreOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            try genesis.requireCommunityFeatures()
            let plan = VestingPlan(
                recipient: try keystore.address(of: account, prefix: genesis.prefix).address,
                amount: try genesis.amount(amount, "the amount"),
                cliff: try cliff.map { try PeriodText.parse($0, "--cliff") } ?? 0,
                over: try PeriodText.parse(over, "--over"))
            if replace { genesis.vesting.removeAll { $0.plan.recipient == plan.recipient } }
            guard !genesis.vesting.contains(where: { $0.plan == plan }) else {
                throw CommandError(
                    "genesis.vesting_exists", "\(account) already has this vesting stream",
                    hint: "to change it, pass --replace", exit: .refused)
            }
            let staked = try staked.map { try genesis.amount($0, "--staked") } ?? .zero
            genesis.vesting.append(GenesisVesting(plan, staked: staked))
            if let problem = genesis.vestingProblems().last {
                throw CommandError(
                    "genesis.vesting", ProblemText(genesis).line(problem),
                    hint: "nothing was changed", exit: .usage)
            }
            try genesis.checkSizes()
            try options.write(
                genesis.sorted,
                "\(genesis.print(plan.amount)) vest to "
                    + plan.recipient.text(prefix: genesis.prefix)
                    + " over \(DurationText.print(plan.over))")
        }
    }
}

extension Genesis {
    fileprivate mutating func add(_ members: [MemberAllocation], from list: AccountList) throws {
        accounts += members.map {
            let balances = $0.liquid > .zero ? [AssetBalance(amount: $0.liquid)] : []
            return GenesisAccount(address: $0.address, balances: balances)
        }
        vesting += members.compactMap(\.vesting)
        var spreader = try StakeSpreader(self, total: members.map(\.stake).clampedSum)
        // Chosen validators first, then large stakes. The order of the rows does not matter.
        let ordered = members.filter { $0.stake > .zero }.sorted {
            ($0.validator ?? -1, $0.stake, $0.address) > ($1.validator ?? -1, $1.stake, $1.address)
        }
        delegations += try list.map(ordered, row: \.row) {
            try spreader.place($0.stake, of: $0.address, with: $0.validator)
        }.joined()
    }

    /// Every balance, delegation and unstaked vesting amount.
    var allocations: [(owner: Address, amount: Amount)] {
        let balances = accounts.map { ($0.address, $0.balances.first?.amount ?? .zero) }
        return balances + delegations.map { ($0.delegator, $0.amount) }
            + vesting.map { ($0.plan.recipient, $0.unstaked) }
    }

    /// Removes balances, delegations and vesting streams.
    mutating func remove(_ owners: Set<Address>) {
        accounts.removeAll { owners.contains($0.address) }
        delegations.removeAll { owners.contains($0.delegator) }
        vesting.removeAll { owners.contains($0.plan.recipient) }
    }

    mutating func credit(_ owners: [Address], _ amount: Amount) {
        for owner in owners where amount > .zero {
            let old = accounts.firstIndex { $0.address == owner }.map { accounts.remove(at: $0) }
            let sum = amount.advanced(by: old?.balances.first?.amount.value ?? 0)
            accounts.append(
                GenesisAccount(
                    address: owner, balances: [AssetBalance(amount: sum)], name: old?.name))
        }
    }

    /// A draft beyond these limits could not be read again.
    func checkSizes() throws {
        let limits = [
            ("accounts", accounts.count, Self.accountsMax),
            ("accounts and invitations", accounts.count + invitations.count, Self.accountsMax),
            ("delegations", delegations.count, Self.delegationsMax),
            ("vesting streams", vesting.count, GenesisVesting.countMax),
        ]
        for (name, count, limit) in limits where count > limit {
            throw CommandError(
                "genesis.too_many_accounts",
                "a genesis holds at most \(limit) \(name), and this one would have \(count)",
                hint: "fund the others after launch; nothing was changed", exit: .refused)
        }
        try checkSupply(supply != nil)
    }

    func checkSupply(_ isWithinLimit: Bool) throws {
        guard isWithinLimit else {
            throw CommandError(
                "genesis.supply", "the supply would exceed \(print(Amount(Limits.supplyMax)))",
                hint: "amounts are whole tokens, not base units; nothing was changed", exit: .usage)
        }
    }
}
