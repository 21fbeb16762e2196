import Codec
import Cryptography

extension CommunityEvent {
    var accounts: [Address] {
        switch self {
        case .streamPaid(_, let first, let second, _), .streamClosed(_, let first, let second, _),
            .invitationAccepted(_, let first, _, let second, _):
            first == second ? [first] : [first, second]
        case .invitationCreated(_, let account, _, _), .invitationReturned(_, let account, _, _),
            .profileChanged(let account):
            [account]
        case .commented(let comment): [comment.header.author]
        case .revised(let revision): [revision.content.proposer]
        case .optionWon, .optionsWon: []
        }
    }
}
