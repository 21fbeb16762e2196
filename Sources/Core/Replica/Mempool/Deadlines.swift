import Chain
import Codec
import Cryptography

/// A pool's transactions by the last height at which they wait.
///
/// Most leave in the order in which they came, long before. A list in that order serves them from
/// memory that the processor has at hand, which a set does not.
struct Deadlines: Sendable {
    private struct Group {
        /// Ascending by arrival. What has left has no id, until the list is swept.
        var members: [(arrival: UInt64, id: Digest?)] = []
        var count = 0

        mutating func append(_ id: Digest, arrival: UInt64) {
            precondition(members.last.map { $0.arrival < arrival } ?? true, "arrivals grow")
            members.append((arrival, id))
            count += 1
        }

        mutating func remove(arrival: UInt64) {
            let place = firstIndex(of: members.count) { members[$0].arrival >= arrival }
            precondition(members[place].arrival == arrival, "an entry is at its deadline")
            members[place].id = nil
            count -= 1
            if members.count > 4 * count { members = members.filter { $0.id != nil } }
        }
    }

    private var groups: [Height: Group] = [:]

    var isEmpty: Bool { groups.isEmpty }

    /// - Complexity: O(heights).
    var count: Int { groups.values.reduce(0) { $0 + $1.count } }

    /// In ascending order.
    func ids(at height: Height) -> [Digest] {
        groups[height]?.members.compactMap(\.id).sorted() ?? []
    }

    mutating func insert(_ id: Digest, arrival: UInt64, at height: Height) {
        groups[height, default: Group()].append(id, arrival: arrival)
    }

    mutating func remove(arrival: UInt64, at height: Height) {
        guard let index = groups.index(forKey: height) else {
            preconditionFailure("an entry has a deadline: \(height)")
        }
        groups.values[index].remove(arrival: arrival)
        if groups.values[index].count == 0 { groups.remove(at: index) }
    }
}
