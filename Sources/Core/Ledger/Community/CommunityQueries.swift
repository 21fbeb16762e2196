import Chain
import Cryptography
import StateTree

/// An open invitation.
public struct InvitationView: Hashable, Sendable {
    public let id: InvitationID
    public let invitation: Invitation
    public let balance: Amount
}

extension Queries {
    /// An account's open invitations, ordered by key.
    public static func invitations(
        of funder: Address, after key: PublicKey? = nil, limit: Int, over reader: some StateReader
    ) -> [InvitationView] {
        let all = StateKeyRange.invitations(of: funder)
        let range = key.map { all.after(.community(.invitationOfFunder(funder, $0))) } ?? all
        return State(over: reader).values(in: range, limit: limit)
            .compactMap { invitation($0, over: reader) }
    }

    public static func invitation(of funder: Address, key: PublicKey, over reader: some StateReader)
        -> InvitationView?
    {
        State(over: reader).read(.community(.invitationOfFunder(funder, key)))
            .flatMap { invitation($0, over: reader) }
    }

    public static func invitation(_ id: InvitationID, over reader: some StateReader)
        -> InvitationView?
    {
        let state = State(over: reader)
        return (try? Invitations.record(id, in: state)).map {
            InvitationView(id: id, invitation: $0, balance: state.balance(of: id.account))
        }
    }

    /// Empty for an account that has published none.
    public static func profile(of account: Address, over reader: some StateReader) -> PublicProfile
    {
        State(over: reader).read(.community(.profile(account))) ?? PublicProfile()
    }

    /// Accounts that have a profile or delegated votes, ordered by address.
    public static func delegates(after: Address?, limit: Int, over reader: some StateReader)
        -> [Address]
    {
        let state = State(over: reader)
        var (found, cursor) = ([Address](), after)
        while found.count < limit {
            // The address follows the module (u16) and the kind (u8).
            cursor = StateKeyRange.delegates(after: cursor).compactMap(state.firstEntry(in:))
                .map { Address(Array($0.key[3..<35])) }.min()
            guard let next = cursor else { break }
            if next != ModuleAccounts.treasury { found.append(next) }
        }
        return found
    }
}
