import Chain
import Cryptography
import Texts

/// What a node can tell while no block comes.
public struct Standstill: Hashable, Sendable {
    /// A validator whose votes do not arrive.
    public struct Missing: Hashable, Sendable {
        public let index: UInt16
        public let moniker: String
        public let operatorAddress: Address?
        public let power: UInt64

        public init(index: UInt16, moniker: String, operatorAddress: Address?, power: UInt64) {
            self.index = index
            self.moniker = moniker
            self.operatorAddress = operatorAddress
            self.power = power
        }
    }

    /// Who takes part in the view at work.
    public struct Presence: Hashable, Sendable {
        public let power: UInt64
        public let totalPower: UInt64
        /// The most powerful first.
        public let missing: [Missing]

        public init(power: UInt64, totalPower: UInt64, missing: [Missing]) {
            self.power = power
            self.totalPower = totalPower
            self.missing = missing
        }
    }

    /// Since the time of the last final block.
    public let milliseconds: UInt64
    /// nil where the node cannot tell: votes go to validators alone, and where views still follow
    /// one another, enough of them are here.
    public let presence: Presence?

    public init(milliseconds: UInt64, presence: Presence?) {
        self.milliseconds = milliseconds
        self.presence = presence
    }

    /// How many missing validators are named.
    private static let namedMax = 8

    /// `no block for 47s: 50 % of the power is here, more than two thirds are needed; missing:
    /// carol, dave`.
    public var message: String {
        let seconds = DurationText.print(milliseconds / 1_000 * 1_000)
        guard let presence, presence.totalPower > 0 else { return "no block for \(seconds)" }
        let share = UInt128(presence.power) * 100 / UInt128(presence.totalPower)
        guard 3 * UInt128(presence.power) <= 2 * UInt128(presence.totalPower) else {
            return "no block for \(seconds), although \(share) % of the voting power is online"
        }
        var text =
            "no block for \(seconds): \(share) % of the voting power is online, but more than two "
            + "thirds "
        text += "is required"
        guard !presence.missing.isEmpty else { return text }
        text += "; missing: "
        text += presence.missing.prefix(Standstill.namedMax).map(\.moniker).joined(separator: ", ")
        let others = presence.missing.count - Standstill.namedMax
        return others > 0 ? text + " and \(others) more" : text
    }
}
