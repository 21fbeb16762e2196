/// How many questions a node answers in each second. It remembers only whom it has answered, so a
/// flood takes no memory.
struct AnswerBudget: Sendable {
    static let allMax = 400
    static let subnetMax = 64
    static let clientMax = 16

    private let second: UInt64
    private var count = 0
    private var subnets: [IPAddress: Int] = [:]
    private var clients: [IPAddress: Int] = [:]

    init(second: UInt64 = 0) {
        self.second = second
    }

    /// Takes one answer for this address, if one is left.
    mutating func take(for address: IPAddress, at now: UInt64) -> Bool {
        if now / 1_000 != second { self = AnswerBudget(second: now / 1_000) }
        guard count < Self.allMax, subnets[address.subnet, default: 0] < Self.subnetMax,
            clients[address.client, default: 0] < Self.clientMax
        else { return false }
        count += 1
        subnets[address.subnet, default: 0] += 1
        clients[address.client, default: 0] += 1
        return true
    }
}
