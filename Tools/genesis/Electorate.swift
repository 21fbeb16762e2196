import Chain
import Cryptography
import Terminal
import Texts

/// Who can vote on the first day of a valid genesis, and how many of them each track needs.
struct Electorate {
    private let genesis: Genesis
    private let stake: [Address: Amount]
    /// Descending.
    private let powers: [UInt64]
    private let total: UInt64

    init(_ genesis: Genesis) {
        self.genesis = genesis
        stake = genesis.stakeByAccount
        powers = stake.values.map(\.value).sorted(by: >)
        total = powers.reduce(0, +)
    }

    private var holders: Set<Address> {
        Set(genesis.accounts.map(\.address) + genesis.vesting.map(\.plan.recipient) + stake.keys)
    }

    private var invited: Amount { genesis.invitations.map(\.amount).clampedSum }

    /// Everything that could vote once it is staked, which excludes the treasury.
    private var unstaked: Amount {
        let liquid = genesis.accounts.flatMap(\.balances).map(\.amount)
        return (liquid + genesis.vesting.map(\.unstaked) + [invited]).clampedSum
    }

    var invitationSummary: String {
        "\(genesis.invitations.count) open, with \(genesis.print(invited)); "
            + Self.invitedMembersWait(genesis)
    }

    static func invitedMembersWait(_ genesis: Genesis) -> String {
        let warmUp = genesis.parameters.warmUp
        return "invited members cannot vote until "
            + (warmUp > 0 ? "\(DurationText.print(warmUp)) after " : "") + "they join and stake"
    }

    var unstakedSummary: String {
        let held = (Array(stake.values) + [unstaked]).clampedSum.value
        let share = PercentText.print(unstaked.value, of: genesis.supply?.value ?? 0)
        return "\(genesis.print(unstaked)) outside the treasury cannot vote yet: "
            + "\(share) of the supply, or \(PercentText.print(unstaked.value, of: held)) without "
            + "the treasury"
    }

    var summary: String {
        let operators = genesis.validators.compactMap { stake[$0.operatorAddress] }.clampedSum
        return "\(stake.count) of \(holders.count) holders can vote on day one; operators have "
            + "\(PercentText.print(operators.value, of: total)) of the votes"
    }

    var trackTable: TextTable {
        let rows = Track.allCases.map { track in
            let (power, fewest, most) = quorum(of: track)
            return [
                track.name, PercentText.print(power, of: total), genesis.print(Amount(power)),
                fewest == most ? "\(most)" : "\(fewest) to \(most)",
            ]
        }
        return TextTable(["track", "turnout", "stake", "voters needed"], rows: rows)
    }

    var json: JSON {
        let tracks = Track.allCases.map { track in
            let (power, fewest, most) = quorum(of: track)
            return JSON.object([
                "track": .string(track.name), "stake": .string("\(power)"),
                "votersMin": .number(fewest), "votersMax": .number(most),
            ])
        }
        return .object([
            "voters": .number(stake.count), "holders": .number(holders.count),
            "stakeCapacity": .string("\(genesis.stakeCapacity.value)"), "tracks": .array(tracks),
            "invitations": .number(genesis.invitations.count),
            "invitedAmount": .string("\(invited.value)"),
            "unstakedAmount": .string("\(unstaked.value)"),
        ])
    }

    var warnings: [String] {
        var lines: [String] = []
        let isLasting = genesis.hasMainnetRules
        let funded = genesis.accounts.filter { !$0.balances.isEmpty }.map(\.address)
        let stranded = (isLasting ? holders : Set(genesis.vesting.map(\.plan.recipient)))
            .subtracting(funded + genesis.committees.map(\.committee))
        if let first = stranded.min() {
            lines.append(
                "no tokens for fees: \(first.text(prefix: genesis.prefix))"
                    + (stranded.count > 1 ? " and \(stranded.count - 1) more" : "")
                    + ". Stake and vesting tokens cannot pay fees; leave each a small balance")
        }
        if isLasting, genesis.revision >= .two, unstaked > genesis.stakeCapacity {
            lines.append(
                "members hold \(genesis.print(unstaked)) unstaked, but validators have room for "
                    + "only \(genesis.print(genesis.stakeCapacity)); raise the self-bonds so that "
                    + "everyone can stake and vote")
        }
        return lines
    }

    /// The stake that must vote, and how many of the largest or smallest voters have that much.
    private func quorum(of track: Track) -> (power: UInt64, fewest: Int, most: Int) {
        let row = genesis.parameters.row(track)
        let power =
            [row.quorum, row.minYes].compactMap {
                multiplyDividingUp(total, UInt64($0.numerator), by: UInt64($0.denominator))
            }.max() ?? total
        func count(_ powers: [UInt64]) -> Int {
            var sum: UInt64 = 0
            return powers.count {
                sum += $0
                return sum - $0 < power
            }
        }
        return (power, count(powers), count(powers.reversed()))
    }
}
