// Every choice among peers draws a group first, and then one of its members: so two hundred
// identities in one network weigh as much as one.
extension RandomNumberGenerator {
    mutating func index(below count: Int) -> Int {
        precondition(count > 0, "there is a choice")
        // Lists are so short that the bias is below one in 2^50.
        return Int(next() % UInt64(count))
    }

    /// Up to `count` members of different groups.
    mutating func draw<Member>(
        _ count: Int, of members: [Member], by group: (Member) -> AddressGroup
    ) -> [Member] {
        var groups = members.indices.grouped { group(members[$0]) }
        var drawn: [Member] = []
        while drawn.count < count, !groups.isEmpty {
            groups.swapAt(index(below: groups.count), groups.count - 1)
            let indices = groups.removeLast()
            drawn.append(members[indices[index(below: indices.count)]])
        }
        return drawn
    }

    /// Takes one member of the group that has most out of a list that is too long.
    mutating func thin<Member>(_ members: inout [Member], by group: (Member) -> AddressGroup) {
        let groups = members.indices.grouped { group(members[$0]) }
        let most = groups.map(\.count).max() ?? 0
        let crowded = Array(groups.filter { $0.count == most }.joined())
        members.remove(at: crowded[index(below: crowded.count)])
    }
}

extension Range<Int> {
    /// In the order in which the groups first appear.
    fileprivate func grouped(by group: (Int) -> AddressGroup) -> [[Int]] {
        var places = [AddressGroup: Int](minimumCapacity: count)
        var groups: [[Int]] = []
        for index in self {
            let key = group(index)
            if let place = places[key] {
                groups[place].append(index)
            } else {
                places[key] = groups.count
                groups.append([index])
            }
        }
        return groups
    }
}
