import Testing

@testable import Discovery

/// A node whose forty places for callers are taken.
@Suite struct GuestTests {
    private var desk = Desk(connections: 0)
    private let guest = peer(41)

    init() {
        desk.remember([peer(50)])
        for caller in (1...41).map(peer) {
            desk.give(.connected(caller.key, remote: caller.endpoints[0], isOutbound: false))
        }
    }

    @Test mutating func `D8 a further caller is told of others, and then sent away`() {
        #expect(desk.give(.message(question(byteCount: 0), from: peer(40).key)).hangUps.isEmpty)
        let effects = desk.give(.message(question(byteCount: 0), from: guest.key))
        #expect(effects.told == [peer(50)] && effects.last == .hangUp(guest.key))
        #expect(desk.wait(seconds: 5).hangUps.isEmpty)
    }

    @Test mutating func `D8 a guest that asks nothing goes after a second`() {
        #expect(desk.wait(seconds: 1).hangUps == [guest.key])
    }

    @Test mutating func `a guest takes a place that has become free`() {
        desk.give(.disconnected(peer(1).key))
        #expect(desk.wait(seconds: 5).hangUps.isEmpty)
    }

    @Test(arguments: [true, false], [1, 41])
    mutating func `validators and the operator's peers need no place`(isSeated: Bool, number: Int) {
        let keys: Set = [peer(number).key]
        desk.give(.neighbours(validators: isSeated ? keys : [], kept: isSeated ? [] : keys))
        #expect(desk.wait(seconds: 5).hangUps.isEmpty)
    }
}
