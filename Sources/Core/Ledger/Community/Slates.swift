import Chain
import Codec
import Cryptography
import StateTree

/// An account that an option would make a budget's manager or a grant's reviewer.
public struct SlateView: Hashable, Sendable {
    public let account: Address
    public let hasChangedSigners: Bool
}

/// Remembers the signers of each slate at submission, so that voters notice a substitution.
enum Slates {
    static func record(of content: ProposalContent, in state: inout State) {
        for account in accounts(in: content) {
            let hash = signers(of: account, in: state) ?? members(of: account, in: state)
            state.write(.community(.slate(content.id, account)), hash)
        }
    }

    static func remove(of content: ProposalContent, in state: inout State) {
        for account in accounts(in: content) {
            state.remove(.community(.slate(content.id, account)))
        }
    }

    static func views(of content: ProposalContent, in state: State) -> [SlateView] {
        accounts(in: content).map {
            let recorded: Digest? = state.read(.community(.slate(content.id, $0)))
            // Only a committee has a hash without rights. The proof format has no committee record
            // for any other account, so one that becomes a committee later is missed (ALT-09).
            let current =
                signers(of: $0, in: state)
                ?? (recorded == .zero ? .zero : members(of: $0, in: state))
            return SlateView(account: $0, hasChangedSigners: recorded != current)
        }
    }

    private static func accounts(in content: ProposalContent) -> [Address] {
        var accounts: [Address] = []
        for case .community(let decision) in content.decisions where !content.options.isEmpty {
            switch decision {
            case .budget(let account, _, _, _), .grant(_, let account, _, _):
                if !accounts.contains(account) { accounts.append(account) }
            case .vesting, .describe, .amendCharter, .approvalPoll, .fundingRound: break
            }
        }
        return accounts
    }

    /// Zero unless the account is a committee.
    private static func members(of account: Address, in state: State) -> Digest {
        Committees.find(account, in: state).map { Digest(.signers, encoding: $0.roster) } ?? .zero
    }

    /// Covers scheduled key changes too, which could take effect just after the vote. Zero for an
    /// account with only its first key, and nil for one without a rights record.
    private static func signers(of account: Address, in state: State) -> Digest? {
        guard let rights: Rights = state.read(.rights(account)) else { return nil }
        guard !rights.signerSets.flatMap(\.keys).allSatisfy({ $0.key.isFirst(of: account) })
        else { return .zero }
        return Digest(.signers, rights.signerSets.flatMap { $0.encoded() })
    }
}
