import Terminal

/// What theory expects of validators of which some do not run, or do not hear each other: who makes
/// blocks final, if anybody does (<doc:WeightedSimplex>).
struct Outlook: Equatable {
    struct Seat: Equatable {
        let node: Int
        /// In the set of the epoch; none for a validator that was not elected.
        var power: UInt64 = 1
        var isUp = true
        /// Who has another one is not heard.
        var group = 0
    }

    var seats: [Seat]

    /// Validators with equal power that all hear each other.
    init(validators count: Int) {
        seats = (1...count).map { Seat(node: $0) }
    }

    /// The groups of those that run.
    private var sides: [[Seat]] {
        Dictionary(grouping: seats.filter(\.isUp)) { $0.group }.values
            .sorted { $0[0].node < $1[0].node }
    }

    private var totalPower: UInt64 { seats.reduce(0) { $0 + $1.power } }

    private func power(of side: [Seat]) -> UInt64 { side.reduce(0) { $0 + $1.power } }

    /// Who together has more than two thirds of the power; nobody if no block can become final.
    var quorum: [Int] {
        sides.first { 3 * power(of: $0) > 2 * totalPower }?.map(\.node) ?? []
    }

    /// The validators that the others are without.
    private var missing: [Int] {
        let quorum = quorum
        return seats.map(\.node).filter { !quorum.contains($0) }
    }

    var text: String {
        guard missing != [] else {
            return seats.count == 1
                ? "the only validator produces blocks"
                : "all \(seats.count) validators are connected: blocks are expected"
        }
        let shares = sides.map { side in
            "\(Outlook.list(side.map(\.node))) with "
                + PercentText.print(power(of: side), of: totalPower)
        }.joined(separator: ", and ")
        guard !quorum.isEmpty else {
            return "consensus needs more than two thirds of the voting power, but the connected "
                + "groups are: \(shares.isEmpty ? "none" : shares). The chain should stall "
                + "without forking"
        }
        return
            "\(Outlook.list(quorum)) have more than two thirds of the voting power: blocks are "
            + "expected, with delays in views led by \(Outlook.list(missing))"
    }

    static func list(_ nodes: [Int]) -> String { nodes.map(String.init).joined(separator: ",") }
}

extension Outlook {
    /// What comes of a fault.
    mutating func apply(_ fault: DevnetFault) {
        switch fault {
        case .partition(let groups):
            for (group, nodes) in groups.enumerated() { change(nodes) { $0.group = group } }
        case .heal: change(seats.map(\.node)) { $0.group = 0 }
        case .kill(let nodes), .pause(let nodes): change(nodes) { $0.isUp = false }
        case .start(let nodes), .resume(let nodes): change(nodes) { $0.isUp = true }
        case .delay, .warp: return
        }
    }

    private mutating func change(_ nodes: [Int], _ body: (inout Seat) -> Void) {
        for index in seats.indices where nodes.contains(seats[index].node) { body(&seats[index]) }
    }
}
