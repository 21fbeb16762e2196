import Chain
import Ledger

/// Asks the ledger's downtime rule whether a validator would be jailed if it missed as much again
/// in the rest of the epoch. The warning thus comes halfway to jail, while a repair still prevents
/// it, and a short outage raises none.
struct JailForecast {
    /// Votes for the latest blocks are not recorded yet.
    private static let pendingVotes = 2

    let rule: DowntimeRule
    let counts: ParticipationCounts
    let blocksLeft: UInt32

    private var own: SeatCounts { counts.seats[rule.seat] }

    var missedVotes: Int { max(0, Int(counts.blocks) - Int(own.named) - Self.pendingVotes) }
    var missedTurns: Int { Int(own.slots) - Int(own.led) }

    var isAtRisk: Bool {
        guard rule.canJail else { return false }
        // The remaining turns are an estimate, and either fewer or more can be worse.
        let estimate = UInt64(own.slots) * UInt64(blocksLeft) / UInt64(max(counts.blocks, 1))
        let turns = Int(min(estimate, UInt64(blocksLeft)))
        return stride(
            from: turns / 2, through: min(2 * turns + 4, Int(blocksLeft)), by: turns / 16 + 1
        )
        .contains { rule.isDown(finalCounts(turnsLeft: $0)) }
    }

    private func finalCounts(turnsLeft: Int) -> ParticipationCounts {
        var final = counts
        let blocks = Int(counts.blocks) + Int(blocksLeft)
        let slots = Int(own.slots) + turnsLeft
        // The pending votes may be missed too.
        let votesLeft = Int(blocksLeft) + Self.pendingVotes
        final.blocks = UInt32(clamping: blocks)
        final.seats[rule.seat] = SeatCounts(
            named: UInt32(clamping: blocks - missedVotes - min(missedVotes, votesLeft)),
            led: UInt32(clamping: slots - missedTurns - min(missedTurns, turnsLeft)),
            slots: UInt32(clamping: slots))
        return final
    }
}
