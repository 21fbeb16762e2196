import API
import AlthingClient
import Chain
import Cryptography
import HomeDirectory
import KeyTool
import Terminal

/// The way of a write (<doc:UseTheCLI#Send-a-transaction>): build, dry run, show what and its
/// highest fee, sign, submit, print the hash first, wait for finality; the exit code is the result.
package final class TransactionBuilder {
    package let options: WriteOptions
    /// Whether `-q` keeps the hash from standard output, because the command prints another id.
    let hasOtherID: Bool
    package let client: Client
    package let chain: ChainInfo
    package let keystore: Keystore
    /// The accounts of `--from`, by name.
    private let signers: [String]
    package var planner: TransactionPlanner
    /// Keys that are already decrypted, so that several transactions ask for a password once.
    package var openKeys: [AccountKey: any TransactionSigner] = [:]
    /// Whether the user has already seen the warnings and confirmed, as for a whole list.
    package var isReviewed = false
    /// Called with each signed transaction before it leaves this process.
    package var willRelease: (Transaction) throws -> Void = { _ in }
    /// Runs once the node has the transactions, before the wait for their results.
    package var didSubmit: (() async throws -> Void)?
    /// What this builder signed and saw in a block. Created addresses are derived from these.
    package internal(set) var finalized: [Transaction] = []
    var shownWarnings: Set<String> = []
    /// The last review, whose label column the hash and the results continue.
    package internal(set) var review: [Line] = []

    /// - Parameters:
    ///   - isUrgent: whether it takes the place of what is next in the pools.
    ///   - loadsCommittees: whether an argument may name an elected committee.
    package init(
        _ options: WriteOptions, hasOtherID: Bool = false, isUrgent: Bool = false,
        loadsCommittees: Bool = true, needsFreshBlock: Bool = true
    ) async throws {
        self.options = options
        self.hasOtherID = hasOtherID
        // Who signs and how long to wait is settled before anything is asked.
        let from = try options.from()
        _ = try options.timeoutMilliseconds()
        client = try options.client.client(needsFreshBlock: needsFreshBlock)
        keystore = try Keystore.open(home: options.client.home)
        let answer = try await client.get(Routes.chain).value
        chain =
            try await loadsCommittees
            ? ChainInfo(answer, committeesFrom: client) : ChainInfo(answer)
        let groups: KeyGroups =
            from.contains("@") ? try await KeyGroups(client, chain) : .unknown
        signers = try groups.names(in: from, in: keystore)
        planner = TransactionPlanner(
            options: options, client: client, chain: chain, keystore: keystore,
            isUrgent: isUrgent && options.file == nil)
        planner.acting = try await ActingCommittee(options, members: signers, client, chain)
    }

    /// The accounts that act, by name: the committee of `--as`, or else those of `--from`.
    package var senders: [String] {
        guard planner.acting != nil, let committee = options.committee else { return signers }
        return [committee]
    }

    /// The address of a sender, as the API has it.
    package func address(of sender: String) throws -> String {
        chain.text(try account(of: sender))
    }

    /// An account that has changed its keys is a contact or an address in the homes of the new
    /// ones.
    package func account(of sender: String) throws -> Address {
        if let acting = planner.acting, sender == options.committee { return acting.address }
        if chain.electedCommittees.contains(sender), sender != Keystore.treasury {
            return try address(named: sender)
        }
        return try keystore.account(sender, prefix: chain.prefix).address
    }

    /// The account that a person names, by the keys of this home.
    package func address(named text: String) throws -> Address {
        try chain.address(text, home: options.client.home)
    }

    /// The sender of a command that looks at what it has, so that there can be only one.
    package func onlySender(orElse code: String) throws -> String {
        guard senders.count == 1 else {
            throw CommandError(
                code, "this command supports only one account at a time",
                hint: "pass a single name to --from", exit: .usage)
        }
        return senders[0]
    }

    /// The assets that a person names in amounts.
    package func assets(in amounts: [String]) async throws -> AssetBook {
        try await AssetBook(client, chain, reading: amounts)
    }

    /// What the home calls addresses.
    package var names: NameBook { NameBook(chain, home: options.client.home) }

    /// Is told what came of all, and says of the ones that failed why that is no failure of the
    /// command; nil if it is one.
    package typealias Excuse = ([TransactionJSON]) async throws -> (TransactionJSON) -> String?

    /// Tells what follows from a dry run, in lines for people.
    package typealias Details = (SimulationJSON) async throws -> [Line]

    /// Sends the same actions from every sender of `--from`. What the chain refuses to one of them
    /// keeps back none of the others, and is told at the end.
    ///
    /// - Parameters:
    ///   - actions: the same for every sender, or for each what its fee and balance allow.
    ///   - summary: what happens, in one line for people.
    ///   - effects: what follows from it, a line for each thing.
    ///   - details: what follows as the dry run says.
    /// - Returns: the final transactions that ran the actions; none while their motion is open.
    @discardableResult
    package func send(
        _ actions: [Action], summary: String, effects: [Line] = [],
        details: Details = { _ in [] },
        excuse: Excuse = { _ in { _ in nil } }
    ) async throws -> [TransactionJSON] {
        try await send(
            { _, _ in actions }, summary: summary, effects: effects, details: details,
            excuse: excuse)
    }

    @discardableResult
    func send(
        _ actions: @escaping TransactionPlan.Actions, summary: String,
        effects: [Line] = [], details: Details = { _ in [] },
        excuse: Excuse = { _ in { _ in nil } }
    ) async throws -> [TransactionJSON] {
        var failures = GroupFailures(of: senders.count)
        var plans: [TransactionPlan] = []
        let lock =
            options.file == nil ? FileLock.editing(nil) : SavedLanes.lock(home: options.client.home)
        defer { lock.release() }
        for sender in senders {
            try await failures.collect(of: sender) {
                plans.append(
                    try await planner.plan(
                        actions, of: try account(of: sender), named: sender))
            }
        }
        guard !plans.isEmpty else { throw failures.error }
        for plan in plans { try await planner.refuseRepeat(plan.transaction) }
        if !isReviewed { try await warn(about: plans) }
        review =
            try await lines(of: plans, summary: summary, effects: effects, details: details)
            + failures.lines.map { .field("skipped", $0.replacing(/\n */, with: " ")) }
        options.note(review)
        guard !options.dryRun else {
            for plan in plans {
                showDryRun(plan)
            }
            try failures.check()
            return []
        }
        if let file = options.file {
            let saver = TransactionSaver(builder: self)
            try await saver.write(plans, to: file)
            for plan in plans { saver.reserveLane(of: plan, for: file) }
            try failures.check()
            return []
        }
        if !isReviewed { try confirm() }
        let sender = TransactionSender(builder: self)
        var sent: [TransactionSender.Sent] = []
        for (index, plan) in plans.enumerated() {
            try await failures.collect(of: plan.sender, isUnderway: true) {
                // The others are final by the time that the last one is.
                let isLast = index == plans.count - 1 && didSubmit == nil
                sent.append(try await sender.submit(plan, waits: isLast && options.wait == .final))
            }
        }
        try await didSubmit?()
        if let motion = plans[0].transaction.openedMotion {
            let opened = try await sender.settle(sent, &failures, { _ in { _ in nil } })
            let executed = try await conclude(motion, openedBy: opened.first)
            // Until now, repeating the command would have opened and executed a second motion.
            if !opened.isEmpty { sent.forEach(sender.forget) }
            return executed
        }
        let results = try await sender.settle(sent, &failures, excuse)
        try failures.check()
        return results
    }

    package static func write(_ lines: [String], to file: String) throws {
        guard file != "-" else { return lines.forEach(Console.write) }
        try (lines.joined(separator: "\n") + "\n").save(as: file)
    }

}
