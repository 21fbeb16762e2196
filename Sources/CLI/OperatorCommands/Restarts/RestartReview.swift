import Chain
import Cryptography
import GenesisTool
import Ledger
import StateTree
import Terminal
import Texts

/// What operators must know before they agree to a restart, beyond what its genesis shows.
struct RestartReview {
    private let genesis: Genesis
    private let old: RestartState
    private let outlook: RestartOutlook
    /// The validators of the first epoch, and those that the restart elects for the second.
    private let sets: (first: [SeatView], second: [SeatView])

    /// The validators that the end of the shortened epoch jails for downtime.
    private let jailed: [String]

    init(
        _ genesis: Genesis, _ restart: Continuation, _ execution: BlockExecution, old: RestartState
    ) {
        (self.genesis, self.old) = (genesis, old)
        outlook = RestartOutlook(restart, over: old.state)
        let state = StackedReader(base: old.state, changes: [execution.changes])
        jailed = Queries.validators(over: old.state, limit: .max).filter { before in
            before.jail == nil && !restart.absent.contains(before.operatorAddress)
                && Queries.validator(operator: before.operatorAddress, over: state)?.jail?.reason
                    == .downtime
        }.map(\.moniker)
        sets = (
            Queries.seats(of: restart.firstEpoch, over: state),
            Queries.seats(of: restart.firstEpoch.advanced(by: 1), over: state)
        )
    }

    var lines: [Line] {
        let tolerance = FaultTolerance(powers: sets.second.map(\.power))
        return [.field("next epoch", "\(shares(of: sets.second, in: sets.second)); \(tolerance)")]
            + (outlook.blockedTracks.isEmpty ? [Line.field("tracks", "all can still pass")] : [])
    }

    var warnings: [String] {
        let effect = genesis.continuation?.terms?.deactivatesMovedStake == true ? "loses" : "keeps"
        let moved = movedStake.map { "\($0). It \(effect) its power" }
        return [returningStake, moved, newcomers].compactMap(\.self) + concentration
            + jailed.map {
                "the restart ends the epoch early, which jails \(printable($0)) for downtime; "
                    + "run `validator unjail` after the term"
            }
            + blockedTracks
    }

    private var returningStake: String? {
        outlook.canHaltAfter.map { delay in
            "the stake behind the removed validators could halt the chain again "
                + (delay == 0 ? "at once" : "\(DurationText.print(delay)) after the restart")
                + (genesis.continuation?.absent.isEmpty == false
                    ? "; --retire also unbonds a validator's self-bond" : "")
        }
    }

    var movedStake: String? {
        guard !outlook.movedStake.isEmpty else { return nil }
        let parts = outlook.movedStake.map {
            let moniker = Queries.validator(operator: $0.validator, over: old.state)?.moniker ?? ""
            return "\(genesis.print($0.amount)) to \(printable(moniker))"
        }
        return "stake was just redelegated from the removed validators: "
            + parts.joined(separator: ", ")
    }

    /// Nothing shows that a validator without a seat on the halted chain has a running node.
    private var newcomers: String? {
        let seated = Queries.seats(of: Queries.epoch(over: old.state), over: old.state)
            .map(\.record.operatorAddress)
        for (name, set) in [("first", sets.first), ("second", sets.second)] {
            let new = set.filter { !seated.contains($0.record.operatorAddress) }
            guard !new.isEmpty, 3 * UInt128(power(of: new)) >= UInt128(power(of: set)) else {
                continue
            }
            return "the \(name) epoch stalls without \(shares(of: new, in: set)), which had no "
                + "seat when the chain stopped; add any that does not run to --without"
        }
        return nil
    }

    /// One warning for each epoch in which a validator has too much power, unless both are alike.
    private var concentration: [String] {
        let texts = [sets.first, sets.second].map { set -> (names: [String], text: String?) in
            let total = UInt128(power(of: set))
            let alone = set.filter { 3 * UInt128($0.power) > 2 * total }
            let needed = alone.isEmpty ? set.filter { 3 * UInt128($0.power) >= total } : alone
            let list = shares(of: needed, in: set)
            let text =
                alone.isEmpty
                ? "no block is made without each of: \(list)"
                : "\(list) can finalize blocks alone, and so controls the chain"
            return (needed.map(\.record.moniker).sorted(), needed.isEmpty ? nil : text)
        }
        let second = texts[1].names == texts[0].names ? nil : texts[1].text
        return [texts[0].text, second.map { "from the second epoch, " + $0 }].compactMap(\.self)
    }

    private var blockedTracks: [String] {
        func names(_ tracks: [Track]) -> String { tracks.map(\.name).joined(separator: ", ") }
        var lines: [String] = []
        let later = outlook.blockedTracksLater
        if !outlook.blockedTracks.isEmpty {
            let open = Track.allCases.filter { !outlook.blockedTracks.contains($0) }
            lines.append(
                "without the removed operators' votes, the remaining stake cannot pass "
                    + "\(names(outlook.blockedTracks))"
                    + (open.isEmpty ? "" : "; it can pass \(names(open))"))
        }
        if later != outlook.blockedTracks {
            lines.append(
                "retired self-bonds count in the total for another "
                    + "\(DurationText.print(genesis.parameters.warmUp)); "
                    + (later.isEmpty
                        ? "then every track can pass" : "then only \(names(later)) cannot pass"))
        }
        return lines
    }

    private func power(of seats: [SeatView]) -> UInt64 { seats.reduce(0) { $0 + $1.power } }

    private func shares(of seats: [SeatView], in set: [SeatView]) -> String {
        seats.map {
            "\(printable($0.record.moniker)) \(PercentText.print($0.power, of: power(of: set)))"
        }.joined(separator: ", ")
    }
}
