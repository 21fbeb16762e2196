import Codec
import Cryptography

extension CommitteeEvent {
    var accounts: [Address] {
        switch self {
        case .membersChanged(let change):
            [change.committee] + change.roster.members + change.removed
        case .motionOpened(_, let committee, let member, _, _, _),
            .motionVoted(_, let committee, let member, _):
            [committee, member]
        case .dissolved(let account), .motionEnded(_, let account, _),
            .nominated(_, let account, _), .candidacyEnded(_, let account, _),
            .motionWaiting(_, let account, _), .motionsHeld(_, let account),
            .suspended(let account, _, _):
            [account]
        }
    }
}

extension MembershipChange {
    public init(of address: Address, from old: Committee, to roster: Roster) {
        (committee, self.roster) = (address, roster)
        (name, isElected, termEnd) = (old.name, old.isElected, old.termEnd)
        removed = old.roster.members.filter { !roster.members.contains($0) }
        voided = old.queue.map(\.motion)
    }
}
