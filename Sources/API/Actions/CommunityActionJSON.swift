import Chain
import Cryptography
import Texts

/// Actions on budgets, grants, vesting, invitations and profiles.
public enum CommunityActionJSON: Codable, Sendable {
    /// The asset must be that of the stream.
    case payFromStream(
        stream: StreamID, to: AddressJSON, asset: AssetID, amount: Amount,
        paidBefore: Nullable<Amount>)
    case closeStream(stream: StreamID)
    case delegateFromStream(stream: StreamID, validator: AddressJSON, amount: Amount)
    /// `expires` is in milliseconds from now.
    case createInvitation(key: PublicKey, amount: Amount, expires: Number)
    case cancelInvitation(invitation: InvitationID)
    case acceptInvitation(invitation: InvitationID)
    case setProfile(name: String, statement: String, link: String)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case payFromStream, closeStream, delegateFromStream, createInvitation, cancelInvitation
        case acceptInvitation, setProfile
    }

    init(_ action: CommunityAction, _ chain: ChainDescription) {
        self =
            switch action {
            case .payFromStream(let id, let to, let funds, let paid):
                .payFromStream(
                    stream: id, to: chain.text(to), asset: funds.asset, amount: funds.amount,
                    paidBefore: Nullable(paid))
            case .closeStream(let id): .closeStream(stream: id)
            case .delegateFromStream(let id, let validator, let amount):
                .delegateFromStream(stream: id, validator: chain.text(validator), amount: amount)
            case .createInvitation(let key, let amount, let lifetime):
                .createInvitation(key: key, amount: amount, expires: Number(lifetime))
            case .cancelInvitation(let id): .cancelInvitation(invitation: id)
            case .acceptInvitation(let id): .acceptInvitation(invitation: id)
            case .setProfile(let profile):
                .setProfile(name: profile.name, statement: profile.statement, link: profile.link)
            }
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> CommunityAction {
        switch self {
        case .payFromStream(let id, let to, let asset, let amount, let paid):
            .payFromStream(
                id, to: try chain.address(to, "to"), AssetBalance(asset: asset, amount: amount),
                paidBefore: paid.wrappedValue)
        case .closeStream(let id): .closeStream(id)
        case .delegateFromStream(let id, let validator, let amount):
            .delegateFromStream(
                id, validator: try chain.address(validator, "validator"), amount: amount)
        case .createInvitation(let key, let amount, let expires):
            .createInvitation(key: key, amount: amount, lifetime: expires.value)
        case .cancelInvitation(let id): .cancelInvitation(id)
        case .acceptInvitation(let id): .acceptInvitation(id)
        case .setProfile(let name, let statement, let link):
            .setProfile(PublicProfile(name: name, statement: statement, link: link))
        }
    }
}

extension ActionSentences {
    func sentence(_ action: CommunityActionJSON) -> String {
        switch action {
        case .payFromStream(let id, let to, let asset, let sum, let paid):
            "Pay \(amount(sum, asset)) from stream \(id) to \(account(to))"
                + (paid.wrappedValue.map { ", if it has paid \(amount($0, asset)) so far." } ?? ".")
        case .closeStream(let id): "Close stream \(id) and return its funds to the treasury."
        case .delegateFromStream(let id, let validator, let sum):
            "Stake \(native(sum)) from vesting stream \(id) with \(account(validator))."
        case .createInvitation(let key, let sum, let expires):
            "Give \(native(sum)) to whoever accepts the invitation with the key \(key) within "
                + "\(DurationText.print(expires.value))."
        case .cancelInvitation(let id): "Cancel invitation \(id) and take back its funds."
        case .acceptInvitation(let id): "Accept invitation \(id)."
        case .setProfile(let name, let statement, let link):
            profile("your public profile", name, statement, link)
        }
    }

    func profile(_ whose: String, _ name: String, _ statement: String, _ link: String) -> String {
        let fields = [("name", name), ("statement", statement), ("link", link)]
            .filter { !$1.isEmpty }.map { "\($0) “\(line($1))”" }
        return fields.isEmpty
            ? "Remove \(whose)." : "Set \(whose): \(fields.joined(separator: ", "))."
    }
}
