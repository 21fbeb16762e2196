import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

extension CommitteeCommand {
    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Create a self-governed committee, for a permanent deposit.",
            discussion: """
                The name is public but not unique. If it is free in your home directory, it is \
                saved as a contact. Only a proposal can create an elected committee.

                Example:
                  althing committee create crew --members alice,bob,carol --threshold 2 \\
                    --from alice
                """)

        @Argument(help: "Up to 32 lowercase letters, digits or hyphens.") var name: String
        @OptionGroup var roster: RosterOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            try options.refuseCommittee()
            guard Committee.isValid(name: name) else {
                throw CommandError(
                    "committee.name", "`\(printable(name))` is not a valid committee name",
                    hint:
                        "use up to 32 lowercase letters, digits or hyphens, starting with a letter",
                    exit: .usage)
            }
            let builder = try await TransactionBuilder(options, hasOtherID: true)
            _ = try builder.onlySender(orElse: "committee.one_account")
            let (roster, lines) = try roster.review(builder)
            let isFree =
                (try? builder.keystore.checkIsFree(name)) != nil
                && !builder.chain.electedCommittees.contains(name)
            if !isFree {
                builder.warn([
                    "`\(name)` already names another account; use the new committee's address"
                ])
            }
            try await builder.send(
                [.committee(.create(name: name, roster))],
                summary: "create the self-governed committee \(name)", effects: lines)
            guard let address = builder.finalized.first?.createdCommittees.first else { return }
            builder.report("committee", builder.chain.text(address), isID: true)
            guard isFree else { return }
            try builder.keystore.contacts.add(Contacts.Contact(name: name, address: address))
            options.note("saved as the contact \(name)")
        }
    }

    struct Resign: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resign", abstract: "Leave a committee, which voids its open motions.",
            discussion: "Example:\n  althing committee resign crew --from dave")

        @Argument(help: "The committee's name or address.") var committee: String
        @OptionGroup var options: WriteOptions

        func run() async throws {
            try options.refuseCommittee()
            let builder = try await TransactionBuilder(options)
            let member = try builder.account(
                of: builder.onlySender(orElse: "committee.one_account"))
            let found = try await CommitteeLookup(
                builder.client, builder.chain, home: options.client.home
            ).find(committee, of: member).value
            try await builder.send(
                [.committee(.resign(committee: builder.chain.address(found.address)))],
                summary: "resign from \(builder.names.long(found.address.text))",
                details: { _ in
                    builder.warn(found.resignationWarnings)
                    return []
                })
        }
    }

    struct SetMembers: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set-members",
            abstract: "Open a motion to replace a self-governed committee's members.",
            discussion: """
                List all future members, including those who stay.

                Example:
                  althing committee set-members crew --members alice,bob,dave --threshold 2 \\
                    --from alice
                """)

        @Argument(help: "The committee's name or address.") var committee: String
        @OptionGroup var roster: RosterOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let builder = try await TransactionBuilder(options.acting(as: committee))
            let roster = try roster.review(builder).roster
            let change = builder.planner.acting.map {
                RosterChange($0.committee, to: roster, builder.chain)
            }
            try await builder.send(
                [.committee(.setMembers(roster))],
                summary: "replace the members, and void all other open motions",
                effects: change?.lines(builder.names) ?? [])
        }
    }

    struct RosterOptions: ParsableArguments {
        @Option(help: "1 to 16 comma-separated accounts.") var members: String
        @Option(help: "How many members must approve a motion.") var threshold: UInt8

        func review(_ builder: TransactionBuilder) throws -> (roster: Roster, lines: [Line]) {
            let accounts = try members.split(separator: ",").map {
                try builder.address(named: "\($0)")
            }
            let roster = try Roster.checked(accounts, threshold: threshold)
            let names = builder.names
            let lines = accounts.map { Line.field("member", names.long(builder.chain.text($0))) }
            return (roster, lines + [Line.field("threshold", "\(threshold) of \(accounts.count)")])
        }
    }
}

extension Roster {
    /// - Throws: an error that says whether `--members` or `--threshold` is wrong.
    static func checked(_ accounts: [Address], threshold: UInt8) throws -> Roster {
        let roster = Roster(accounts, threshold: threshold)
        if roster.isWellFormed { return roster }
        let problem =
            if !(1...membersMax).contains(accounts.count) {
                "--members needs 1 to \(membersMax) accounts, but has \(accounts.count)"
            } else if Set(accounts).count < accounts.count {
                "--members lists an account twice"
            } else {
                "--threshold must be from 1 to \(accounts.count), the number of members"
            }
        throw CommandError("committee.members", problem, exit: .usage)
    }
}

extension WriteOptions {
    /// For commands that always open a motion.
    fileprivate func acting(as name: String) throws -> WriteOptions {
        guard committee ?? name == name else {
            throw ValidationError("--as names another committee; leave it out")
        }
        committee = name
        return self
    }
}
