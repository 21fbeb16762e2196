import API
import Chain
import Cryptography
import Terminal

/// The committee of `--as`. A command builds its actions as if the committee sent them, and
/// `TransactionPlanner` wraps them in a motion that the member opens.
package struct ActingCommittee {
    package let committee: CommitteeJSON
    package let address: Address
    package let member: Address
    let memberName: String
    /// The committee's native balance.
    let balance: Amount
    let lifetime: UInt64
    private let title: String?

    /// Nil without `--as`.
    init?(_ options: WriteOptions, members: [String], _ client: Client, _ chain: ChainInfo)
        async throws
    {
        guard let name = options.committee else {
            guard options.motionTitle != nil || options.motionLifetime != nil else { return nil }
            throw CommandError(
                "committee.missing", "--motion-title and --motion-lifetime need a committee",
                hint: "add --as COMMITTEE; nothing was sent", exit: .usage)
        }
        guard members.count == 1 else {
            throw CommandError(
                "motion.one_member", "only one member can open a motion",
                hint: "pass a single name to --from", exit: .usage)
        }
        lifetime =
            try options.motionLifetime.map { try DurationHint.parse($0, "--motion-lifetime") }
            ?? Motion.defaultLifetime
        title = options.motionTitle ?? (options.memo.isEmpty ? nil : options.memo)
        guard (1...Motion.lifetimeMax).contains(lifetime) else {
            throw CommandError(
                "motion.lifetime", "--motion-lifetime must be positive and at most 30d",
                exit: .usage)
        }
        if let title, !isPlainText(title, bytesMax: MotionContent.titleBytesMax) {
            throw CommandError(
                "motion.title",
                "a motion's title must be one line of 1 to \(MotionContent.titleBytesMax) bytes",
                hint: "set it with --motion-title", exit: .usage)
        }
        memberName = members[0]
        member = try chain.address(memberName, home: options.client.home)
        committee = try await CommitteeLookup(client, chain, home: options.client.home)
            .find(name, of: member).value
        address = try chain.address(committee.address)
        balance =
            try await client.get(Routes.account, chain.text(address)).balances
            .first { $0.asset == .native }?.amount ?? .zero
    }

    /// How long its approved motions wait, in milliseconds.
    package var delay: UInt64 { committee.delay?.value ?? 0 }

    package func content(_ actions: [Action]) throws -> MotionContent {
        guard actions.allSatisfy(\.isAllowedInMotion) else { throw CommandError.notAllowedInMotion }
        return MotionContent(
            committee: address, title: title ?? MotionContent.defaultTitle(for: actions),
            actions: actions)
    }
}

extension CommandError {
    static let notAllowedInMotion = CommandError(
        "motion.action_not_allowed", "a committee cannot run this command",
        hint: "leave out --as to act as yourself. A motion cannot manage keys, validators or other "
            + "motions, stand in an election, accept an invitation or retry a proposal",
        exit: .usage)
}

extension Transaction {
    package var openedMotion: MotionContent? {
        for case .committee(.open(let content, _)) in actions { return content }
        return nil
    }
}

extension TransactionJSON {
    package var openedMotion: MotionID? {
        for case .motionOpened(let id, _, _, _, _, _, _) in events { return id }
        return nil
    }
}

extension AccountJSON {
    /// Also true after the committee has dissolved.
    package var isCommittee: Bool {
        if case .module("committee") = authority { true } else { false }
    }
}
