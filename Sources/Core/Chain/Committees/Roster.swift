import Codec
import Cryptography

extension Roster {
    public var isWellFormed: Bool {
        threshold >= 1 && threshold <= members.count && members.count <= Self.membersMax
            && Set(members).count == members.count
    }
}
