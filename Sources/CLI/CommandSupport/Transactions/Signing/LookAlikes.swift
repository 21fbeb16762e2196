import API
import Chain
import Cryptography
import KeyTool
import Ledger
import Terminal

/// Finds recipients that are neither keys nor contacts, but look like one of those or like an
/// address that the account has paid.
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

    /// - Throws: `address.lookalike` if there is a warning.
    package static func refuse(_ warnings: [String]) throws {
        guard !warnings.isEmpty else { return }
        let add = NextCommand.text(["contacts", "add", "NAME", "ADDRESS"], isOfHome: true)
        throw CommandError(
            "address.lookalike", warnings.joined(separator: "\n"),
            hint: "nothing was signed; confirm the address with its owner, save it with `\(add)`, "
                + "and repeat this command", exit: .refused)
    }

    /// Asks the node only about an address that the home does not know.
    package mutating func warnings(about transaction: Transaction) async -> [String] {
        await warnings(about: transaction.actions, of: transaction.sender)
    }

    package mutating func warnings(about actions: [Action], of sender: Address) async -> [String] {
        let decisions = actions.compactMap(\.proposalDraft).flatMap(\.decisions)
        var paid = MotionContent(committee: sender, title: "", actions: actions).outflows
            .compactMap(\.payee)
        paid += GovernanceQueries.beneficiaries(of: decisions)
        for case .community(.budget(let manager, _, _, _)) in decisions { paid.append(manager) }
        guard !paid.isEmpty else { return [] }
        var known = (try? Keystore.open(home: home).knownAddresses()) ?? []
        known.append(("the sender", sender))
        func isNew(_ address: Address) -> Bool { !known.contains { $0.address == address } }
        guard paid.contains(where: isNew) else { return [] }
        if recipients == nil { recipients = await history(of: sender) }
        // The history has no proof, so it can cast suspicion on an address but not clear one.
        var seen: Set<Address> = []
        let unknown = paid.filter { isNew($0) && seen.insert($0).inserted }
        known += (recipients ?? []).map { ("an earlier recipient", $0) }
        return unknown.compactMap { new in
            known.first { $0.address.looksLike(new, prefix: chain.prefix) }.map { name, address in
                "this recipient's address resembles that of \(name). This may be address "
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
