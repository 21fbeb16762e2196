import Chain
import Testing

/// Who gets an account whose key is stolen or lost, if both sides do their best: a game whose moves
/// the ledger itself executes, solved for every position that can come about.
@Suite struct RaceTests {
    private typealias World = AccountWorld

    enum Side: CaseIterable {
        case owner, thief

        var other: Side { self == .owner ? .thief : .owner }
        /// The new key that the side alone has.
        var key: AccountKey { self == .owner ? World.laptop : World.stolen }
    }

    enum Friends: CaseIterable {
        case helpOwner, areSilent, helpThief, areNone

        var helped: Side? { self == .helpOwner ? .owner : self == .helpThief ? .thief : nil }
    }

    /// All of a state that the game depends on; times are those that are left.
    private struct Position: Hashable {
        let custody: Custody
        let planned: Custody?
        let agreed: SignerSet?
        let isStopped: Bool
        let left: [UInt64?]
        let turn: Side

        init(_ world: World, turn: Side) {
            let rights = world.rights
            custody = rights?.custody ?? Custody(world.signers)
            (planned, agreed) = (rights?.planned?.custody, rights?.agreed?.signers)
            isStopped = rights?.agreed?.isStopped ?? false
            left = [rights?.planned?.at, rights?.agreed?.at].map { time in
                time.map { ($0.value - world.time.value + Game.step / 2) / Game.step }
            }
            self.turn = turn
        }
    }

    private struct Game {
        /// Between two moves; so each side looks once in a delay, and not twice.
        static let step = World.day / 3 + 1_000

        /// Who has the first key.
        let holders: Set<Side>
        let friends: Friends
        private(set) var starts: [Side: Position] = [:]
        private(set) var moves: [Position: [Position]] = [:]

        init(holders: Set<Side>, friends: Friends) {
            self.holders = holders
            self.friends = friends
            let start = friends == .areNone ? World() : .guarded
            var open = Side.allCases.map { (world: start, turn: $0) }
            for side in Side.allCases { starts[side] = Position(start, turn: side) }
            while let (world, turn) = open.popLast() {
                let position = Position(world, turn: turn)
                guard moves[position] == nil else { continue }
                let next = outcomes(of: turn, in: world)
                moves[position] = next.map { Position($0, turn: turn.other) }
                open += next.map { ($0, turn.other) }
            }
        }

        private func keys(of side: Side) -> [AccountKey] {
            [side.key] + (holders.contains(side) ? [World.first] : [])
        }

        /// A side tries everything with the keys that it has, and the ledger refuses what it may.
        private func outcomes(of side: Side, in world: World) -> [World] {
            var openings = [world]
            if friends.helped == side {
                openings.append(world)
                openings[1].agree(on: side.key)
            }
            let changes = (friends == .areNone ? [nil] : [nil, World.guardians]).map {
                AccountAction.setAuthority(Custody(SignerSet(side.key), guardians: $0))
            }
            let deeds = [[], [.stop]] + changes.flatMap { [[$0], [.stop, $0]] }
            return openings.flatMap { opening in
                deeds.compactMap { actions in
                    var world = opening
                    if !actions.isEmpty {
                        let transaction = world.transaction(actions.map { .account($0) })
                        let sets = [world.signers] + transaction.newSigners
                        let signing = SignerSet.choose(from: keys(of: side), for: sets)
                        guard world.send(transaction, by: signing ?? keys(of: side)) == .ok else {
                            return nil
                        }
                    }
                    world.block(after: Self.step)
                    return world
                }
            }
        }

        func isAlone(_ side: Side, in position: Position) -> Bool {
            position.custody.signers.isReached(by: keys(of: side))
                && !position.custody.signers.isReached(by: keys(of: side.other))
        }

        /// The positions from which a side can force that it alone signs, and keep that for ever.
        func won(by side: Side) -> Set<Position> {
            func forces(_ position: Position, into set: Set<Position>) -> Bool {
                let next = moves[position] ?? []
                return position.turn == side
                    ? next.contains(where: set.contains) : next.allSatisfy(set.contains)
            }
            var won = Set(moves.keys.filter { isAlone(side, in: $0) })
            while case let kept = won.filter({ forces($0, into: won) }), kept != won { won = kept }
            while case let more = won.union(moves.keys.filter { forces($0, into: won) }),
                more != won
            {
                won = more
            }
            return won
        }

        /// The winner if the owner moves first, and if the thief does.
        var winners: [Side?] {
            let won = Side.allCases.map { ($0, self.won(by: $0)) }
            return Side.allCases.map { first in
                won.first { _, set in starts[first].map(set.contains) ?? false }?.0
            }
        }
    }

    private static let table: [(holders: Set<Side>, winners: [[Side?]])] = [
        ([.owner], [[.owner, .owner], [.owner, .owner], [.owner, .owner], [.owner, .owner]]),
        (
            [.owner, .thief],
            [[.owner, .owner], [nil, nil], [.thief, .thief], [.owner, .thief]]
        ),
        ([.thief], [[.thief, .thief], [.thief, .thief], [.thief, .thief], [.thief, .thief]]),
        ([], [[.owner, .owner], [nil, nil], [.thief, .thief], [nil, nil]]),
    ]

    @Test(arguments: 0..<4) func `the winners are those of the manual's table`(row: Int) {
        let (holders, winners) = Self.table[row]
        #expect(Friends.allCases.map { Game(holders: holders, friends: $0).winners } == winners)
    }

    @Test func `with the guardians' help an owner beats a copy of the key in one move`() {
        let game = Game(holders: [.owner, .thief], friends: .helpOwner)
        let won = game.won(by: .owner)
        let contested = game.moves.filter { position, _ in
            position.turn == .owner && position.custody.signers == SignerSet(World.first)
        }
        #expect(contested.count > 10)
        for (position, next) in contested {
            #expect(
                next.contains { game.isAlone(.owner, in: $0) && won.contains($0) }, "\(position)")
        }
    }
}
