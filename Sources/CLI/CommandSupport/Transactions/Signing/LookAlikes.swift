import API
import Chain
import Cryptography
import KeyTool

/// Warns before the first payment to an address that looks like a known one: of a key, of a
/// contact, or one that the account has paid.
package struct LookAlikes {
    private let chain: ChainInfo
    private let home: String?
    private let client: Client?
    /// The last ones that the account has paid; nil as long as nobody has asked.
    private(set) var recipients: [Address]?

    static let recipientsMax = 100

    package init(_ chain: ChainInfo, home: String?, _ client: Client?, recipients: [Address]? = nil)
    {
        self.recipients = recipients
        self.chain = chain
        self.home = home
        self.client = client
    }

    /// Asks the node only about an address that the home does not know.
    package mutating func warnings(about transaction: Transaction) async -> [String] {
        await warnings(about: transaction.actions, of: transaction.sender)
    }

    package mutating func warnings(about actions: [Action], of sender: Address) async -> [String] {
        var paid: [Address] = []
        for case .transfer(let recipient, _, _) in actions { paid.append(recipient) }
        for case .community(.payFromStream(_, let recipient, _, _)) in actions {
            paid.append(recipient)
        }
        for draft in actions.compactMap(\.proposalDraft) {
            for case .community(let decision) in draft.decisions {
                switch decision {
                case .budget(let manager, _, _, _): paid.append(manager)
                case .grant(let recipient, let reviewer, _, _): paid += [recipient, reviewer]
                case .vesting(let plan): paid.append(plan.recipient)
                case .describe: break
                }
            }
            for case .spend(let spend) in draft.decisions {
                paid += spend.payments.map(\.recipient)
            }
        }
        guard !paid.isEmpty else { return [] }
        var known = (try? Keystore.open(home: home).knownAddresses()) ?? []
        known.append(("the sender", sender))
        func isNew(_ address: Address) -> Bool { !known.contains { $0.address == address } }
        guard paid.contains(where: isNew) else { return [] }
        if recipients == nil { recipients = await history(of: sender) }
        known += (recipients ?? []).map { ("an earlier recipient", $0) }
        return paid.filter(isNew).compactMap { new in
            known.first { $0.address.looksLike(new, prefix: chain.prefix) }.map { name, address in
                "this new recipient's address resembles that of \(name). This may be address "
                    + "poisoning: compare every character.\n  recipient    "
                    + "\(chain.text(new))\n  known        \(chain.text(address))"
            }
        }
    }

    /// Only those whom the account chose itself: a thief can put any address into its history.
    private func history(of sender: Address) async -> [Address] {
        let own = chain.text(sender)
        let history = try? await client?.unverifiedList(
            Routes.history, own, query: [("kind", HistoryKind.transfers.rawValue)],
            limit: Self.recipientsMax
        ).unmarked(.advice)
        var recipients: [Address] = []
        for entry in history ?? [] {
            let isMotion = entry.events.contains { event in
                guard case .motionEnded(_, let committee, let status) = event else { return false }
                return committee.text == own && status == .executed
            }
            guard entry.sender?.text == own || isMotion else { continue }
            for case .streamPaid(_, _, let recipient, _, _) in entry.events {
                if let address = try? chain.address(recipient) { recipients.append(address) }
            }
            guard isMotion || entry.actions.allSatisfy({ $0 == "transfer" }) else { continue }
            for case .transferred(let payer, let recipient, _, _) in entry.events
            where payer.text == own {
                if let address = try? chain.address(recipient) { recipients.append(address) }
            }
        }
        return recipients
    }
}
