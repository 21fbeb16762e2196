import Codec

/// Lanes with a value each, in groups whose keys are in order.
///
/// Whatever a group holds, a lane enters and leaves at the same cost.
struct LaneGroups<Key: Hashable & Comparable & Sendable, Value: Sendable>: Sendable {
    struct Member: Sendable {
        let lane: Mempool.Lane
        let value: Value
    }

    private struct Place {
        let key: Key
        /// In the list of that group.
        var index: Int
    }

    private var places: [Mempool.Lane: Place] = [:]
    /// In no order that means anything: the last takes the place of one that goes.
    private var members: [Key: [Member]] = [:]
    /// Of the groups, ascending.
    private(set) var keys: [Key] = []

    var count: Int { places.count }

    var isEmpty: Bool { places.isEmpty }

    subscript(lane: Mempool.Lane) -> (key: Key, value: Value)? {
        guard let place = places[lane], let member = members[place.key]?[place.index] else {
            return nil
        }
        return (place.key, member.value)
    }

    func group(_ key: Key) -> [Member] { members[key] ?? [] }

    mutating func insert(_ lane: Mempool.Lane, _ value: Value, in key: Key) {
        precondition(places[lane] == nil, "a lane is in one group")
        if members[key] == nil {
            keys.insert(key, at: index(of: key))
        }
        places[lane] = Place(key: key, index: members[key]?.count ?? 0)
        members[key, default: []].append(Member(lane: lane, value: value))
    }

    mutating func remove(_ lane: Mempool.Lane) {
        guard let place = places.removeValue(forKey: lane),
            let last = members[place.key]?.popLast()
        else { return }
        if last.lane != lane {
            members[place.key]?[place.index] = last
            places[last.lane]?.index = place.index
        }
        if members[place.key]?.isEmpty == true {
            members[place.key] = nil
            keys.remove(at: index(of: place.key))
        }
    }

    /// The first place of a key that is not below this one.
    private func index(of key: Key) -> Int {
        firstIndex(of: keys.count) { keys[$0] >= key }
    }
}
