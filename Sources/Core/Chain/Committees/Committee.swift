import Codec
import Cryptography

extension Committee {
    /// In the account record, which keeps a committee from signing. It outlives a dissolution.
    public static let moduleID: UInt16 = 10
    public static let termMax = 3_650 * Milliseconds.day
    /// What the deposit pays for: about the largest record, its indexes and a full history.
    public static let depositBytes = 30_000

    /// An elected committee's address follows from its name, which makes the name unique.
    public static func address(electedAs name: String) -> Address {
        Address(Digest(.committee, Array(name.utf8)).bytes)
    }

    /// Lowercase letters, digits and hyphens, starting with a letter.
    public static func isValid(name: String) -> Bool {
        name.utf8.count <= nameBytesMax && name.utf8.first.map(isLowercaseLetter) == true
            && name.utf8.allSatisfy { isLowercaseLetter($0) || "-0123456789".utf8.contains($0) }
    }

    public var roster: Roster { Roster(members.map(\.account), threshold: threshold) }

    public var isElected: Bool {
        if case .elected = control { true } else { false }
    }

    /// The tracks, besides *people*, whose rules apply to a vote on the membership.
    public var tracks: [Track] {
        if case .elected(let tracks) = control { tracks } else { [] }
    }

    /// Whether resignations have left fewer members than the threshold.
    public var isFrozen: Bool { members.count < threshold }

    public func isQueued(_ id: MotionID) -> Bool { queue.contains { $0.motion == id } }
}
