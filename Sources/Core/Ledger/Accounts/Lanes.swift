import Chain
import Codec
import Cryptography
import StateTree

extension LaneTable {
    /// The lane's next sequence in a block of `height`, or nil if it is not live.
    func nextSequence(of number: UInt16, at height: Height) -> UInt64? {
        for lane in lanes where lane.number == number && lane.validUntil >= height {
            return lane.nextSequence
        }
        return nil
    }

    func liveCount(at height: Height) -> Int {
        lanes.reduce(0) { $0 + ($1.validUntil >= height ? 1 : 0) }
    }

    mutating func dropExpired(at height: Height) {
        lanes.removeAll { $0.validUntil < height }
    }

    /// Counts one transaction of a lane. Expired lanes go first, so that there is room.
    mutating func use(_ number: UInt16, sequence: UInt64, validUntil: Height, at height: Height) {
        dropExpired(at: height)
        let position = lanes.firstIndex { $0.number >= number } ?? lanes.count
        if position < lanes.count && lanes[position].number == number {
            lanes[position].nextSequence = sequence + 1
            lanes[position].validUntil = max(lanes[position].validUntil, validUntil)
        } else {
            lanes.insert(
                Lane(number: number, nextSequence: sequence + 1, validUntil: validUntil),
                at: position)
        }
    }
}

/// Where an account's sequences stand.
public enum Lanes {
    /// Accounts that one block sweeps at most.
    static let sweptPerBlockMax = 256

    /// The sequence that the next transaction of a lane has, in a block of `height`.
    public static func nextSequence(
        of account: Address, lane: UInt16, at height: Height, in state: State
    ) -> UInt64 {
        if lane == 0 {
            return state.read(.account(account), as: Account.self)?.sequence ?? 0
        }
        let table = state.read(.lanes(account), as: LaneTable.self)
        return table?.nextSequence(of: lane, at: height) ?? 0
    }

    /// Whether the sender's encoded records after a block show that a transaction had not executed.
    public static func ruleOut(
        _ transaction: Transaction, through height: Height, account: [UInt8]?, lanes: [UInt8]?
    ) -> Bool {
        guard transaction.lane != 0 else {
            guard let account else { return true }
            return (try? Account(decoding: account)).map { $0.sequence <= transaction.sequence }
                ?? false
        }
        // After this height, the lane may have been used and forgotten.
        guard height <= transaction.validUntil else { return false }
        guard let lanes else { return true }
        guard let table = try? LaneTable(decoding: lanes) else { return false }
        // Its execution would have extended the lane to this height.
        let next = table.nextSequence(of: transaction.lane, at: transaction.validUntil)
        return next ?? 0 <= transaction.sequence
    }

    /// Counts a transaction of a lane other than 0. The account enters the sweep's line once.
    static func use(
        _ transaction: Transaction, table: LaneTable?, at height: Height, in state: inout State
    ) {
        var table = table ?? LaneTable(dueAfter: Height(0), lanes: [])
        let isNew = table.lanes.isEmpty
        table.use(
            transaction.lane, sequence: transaction.sequence,
            validUntil: transaction.validUntil, at: height)
        guard state.require(table.lanes.count <= Limits.allLanesMax, "a new lane has room") else {
            return
        }
        if isNew {
            table.dueAfter = transaction.validUntil
            state.write(.laneExpiry(table.dueAfter, transaction.sender), Presence())
        }
        state.write(.lanes(transaction.sender), table)
    }

    /// Forgets lanes whose transactions have all expired. Each account that is looked at leaves, or
    /// goes back into the line at the height of its next expiry.
    static func sweep(_ state: inout State, at height: Height) {
        let (lower, upper) = (
            StateKeyRange(.laneExpiry).lower, StateKeyRange(.laneExpiry, height).lower
        )
        for _ in 0..<sweptPerBlockMax {
            guard let entry = state.firstEntry(from: lower, to: upper) else { return }
            // Module, kind and height come before the address.
            let account = Address(Array(entry.key.suffix(32)))
            guard var table = state.read(.lanes(account), as: LaneTable.self) else {
                return state.violate("an account in line has lanes: \(account)")
            }
            state.remove(.laneExpiry(table.dueAfter, account))
            table.dropExpired(at: height)
            if let next = table.lanes.map(\.validUntil).min() {
                table.dueAfter = next
                state.write(.laneExpiry(next, account), Presence())
                state.write(.lanes(account), table)
            } else {
                state.remove(.lanes(account))
            }
        }
    }
}
