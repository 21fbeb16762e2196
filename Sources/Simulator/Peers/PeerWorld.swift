import Cryptography
import Discovery

/// Books of peers in virtual time, with lost packets, NAT and liars
/// (<doc:SimulatedWorld#Peer-discovery>). There is no chain in it: a block is news that spreads
/// over the connections from one node.
public final class PeerWorld {
    private enum Arrival {
        case datagram([UInt8], from: IPEndpoint)
        case message([UInt8], from: PublicKey)
        /// Of the host's own call.
        case call(IPEndpoint, key: PublicKey?)
        case noAnswer(IPEndpoint)
        case end(of: PublicKey)
    }

    /// One way through the network takes a step, and a book has a tick in every second step.
    private static let step: UInt64 = 125

    private let plan: PeerPlan
    private var random: SeededRandom
    private var hosts: [PeerHost] = []
    private var places: [IPEndpoint: Int] = [:]
    private var genuine = Set(PeerLiars.records)
    private var arrivals: [UInt64: [(host: Int, arrival: Arrival)]] = [:]
    private var now: UInt64 = 0
    private var outcome = PeerOutcome()

    public init(_ plan: PeerPlan) {
        precondition((2...5_000).contains(plan.nodes), "the addresses are enough for the nodes")
        self.plan = plan
        random = SeededRandom(seed: plan.seed)
        for number in 0..<plan.nodes {
            hosts.append(PeerHost(number: number, &random))
            places[hosts[number].endpoint] = number
        }
    }

    public func run() -> PeerOutcome {
        do {
            try pass(PeerPlan.startMilliseconds)
            try settle("D6", within: plan.formingMillisecondsMax - now)
            outcome.formedMilliseconds = now
            // Second connections to a network begin after a minute.
            try pass(80_000)
            guard plan.event != .nothing else { return outcome }
            divide()
            if plan.event == .partition {
                try pass(PeerPlan.partitionMilliseconds)
                for index in hosts.indices { hosts[index].side = 0 }
            }
            let start = now
            try settle("D7", within: plan.healingMillisecondsMax)
            outcome.healedMilliseconds = now - start
        } catch {
            outcome.violations.append(Violation(error.rule, "at \(now) ms: \(error.detail)"))
        }
        return outcome
    }

    // MARK: The story

    private func settle(_ rule: String, within milliseconds: UInt64) throws(Violation) {
        let end = now + milliseconds
        while let lack = lack() {
            guard now < end else { throw Violation(rule, lack) }
            try pass(1_000)
        }
    }

    /// Nil when all are one network, and each has honest connections to eight networks, or to all
    /// in which somebody can be found.
    private func lack() -> String? {
        let running = hosts.indices.filter { hosts[$0].isRunning }
        let found = running.filter { !hosts[$0].isHidden && !hosts[$0].isDeaf }
        for index in running {
            var offered: Set<UInt16> = []
            for other in found where other != index && offered.count < 8 {
                offered.insert(hosts[other].network)
            }
            let have = Set(neighbours(of: index).map { hosts[$0].network }).count
            if have < offered.count { return "node \(index) has \(have) of \(offered.count)" }
        }
        // Every connection has a side that takes the call, so none can be made where all are behind
        // NAT. One that has no UDP takes calls like any other, and is no excuse.
        guard running.contains(where: { !hosts[$0].isHidden }) else { return nil }
        let joined = reach(from: hosts.count - 1).count
        return joined == running.count ? nil : "\(joined) of \(running.count) are one network"
    }

    private func neighbours(of index: Int) -> [Int] {
        hosts[index].links.filter { $0.countsFrom <= now }.compactMap(\.host)
            .filter { canPass(index, $0) }
    }

    private func reach(from first: Int) -> [Int] {
        var (all, seen, next) = ([first], Set([first]), 0)
        while next < all.count {
            all += neighbours(of: all[next]).filter { seen.insert($0).inserted }
            next += 1
        }
        return all
    }

    private func canPass(_ one: Int, _ other: Int) -> Bool {
        hosts[one].isRunning && hosts[other].isRunning && hosts[one].side == hosts[other].side
    }

    /// The lower half, with the known node, goes or is cut off. Nobody is told.
    private func divide() {
        for index in 0..<hosts.count / 2 {
            hosts[index].side = 1
            hosts[index].isRunning = plan.event == .partition
        }
        for index in hosts.indices {
            for link in hosts[index].links where link.host.map({ !canPass(index, $0) }) == true {
                send(.end(of: link.key), to: index, after: PeerPlan.deadAfterMilliseconds)
            }
        }
    }

    private func pass(_ milliseconds: UInt64) throws(Violation) {
        for _ in 0..<milliseconds / Self.step {
            for (host, arrival) in arrivals.removeValue(forKey: now) ?? []
            where hosts[host].isRunning {
                try take(arrival, at: host)
            }
            for index in hosts.indices where (UInt64(index) + now / Self.step) % 2 == 0 {
                try tick(index)
            }
            if now % 10_000 == 0 {
                for index in reach(from: hosts.count - 1) { try give(.progressed, to: index) }
            }
            now += Self.step
        }
    }

    private func tick(_ index: Int) throws(Violation) {
        if !hosts[index].isRunning, hosts[index].side == 0, hosts[index].startsAt <= now + 250,
            now <= PeerPlan.startMilliseconds
        {
            try start(index)
        }
        guard hosts[index].isRunning else { return }
        try give(.tick, to: index)
        let callers = hosts[index].links.count { !$0.isOutbound && $0.countsFrom <= now }
        guard callers <= PeerPlan.inboundMax else {
            throw Violation("D8", "\(callers) strangers stay with node \(index)")
        }
        guard plan.hasLiars, random.chance(250) else { return }
        let liar = random.pick(PeerLiars.records)
        let host = hosts[index].links
        if hosts[index].takesCalls, !host.contains(where: { $0.key == liar.key }),
            host.count(where: { $0.host == nil && !$0.isOutbound }) < PeerPlan.inboundOfSubnetMax
        {
            try link(index, to: liar.key, at: liar.endpoints[0], host: nil, isOutbound: false)
        }
        send(.datagram(PeerLiars.question(of: liar, &random), from: liar.endpoints[0]), to: index)
    }

    /// Beside the one known address the chain names validators at addresses of all kinds.
    private func start(_ index: Int) throws(Violation) {
        hosts[index].isRunning = true
        try give(.listening([hosts[index].interface], hasDatagrams: true), to: index)
        let named = plan.hasLiars ? [PeerLiars.forbidden[index % 5], PeerLiars.dead[0]] : []
        let known = [PeerBook.Known(hosts[0].endpoint, isTrusted: true)]
        try give(.known(known + named.map { PeerBook.Known($0, isTrusted: false) }), to: index)
    }

    // MARK: The network

    private func give(_ input: PeerBook.Input, to index: Int) throws(Violation) {
        var effects: [PeerBook.Effect] = []
        hosts[index].book.handle(input, at: now, using: &random, into: &effects)
        try hosts[index].checker.check(effects, of: input, genuine: genuine, at: now)
        for effect in effects { try perform(effect, of: index) }
    }

    private func perform(_ effect: PeerBook.Effect, of index: Int) throws(Violation) {
        switch effect {
        case .datagram(let bytes, let endpoint):
            outcome.datagrams += 1
            hosts[index].written.insert(endpoint)
            guard !hosts[index].isDeaf else { return }
            if let other = places[endpoint], canPass(index, other) {
                send(.datagram(bytes, from: hosts[index].endpoint), to: other)
            } else if let answer = lie(to: bytes, at: endpoint), !isLost() {
                send(.datagram(answer, from: endpoint), to: index, after: 2 * Self.step)
            }
        case .message(let bytes, let key):
            guard let link = hosts[index].links.first(where: { $0.key == key }) else { return }
            if let other = link.host, canPass(index, other) {
                send(.message(bytes, from: hosts[index].key), to: other)
            } else if let answer = lie(to: bytes, at: link.remote) {
                send(.message(answer, from: key), to: index, after: 2 * Self.step)
            }
        case .call(let endpoint, let key):
            outcome.liarCallsMax = max(outcome.liarCallsMax, hosts[index].checker.liarCalls)
            send(.call(endpoint, key: key), to: index, after: 3 * Self.step)
        case .hangUp(let key):
            if let other = hosts[index].links.first(where: { $0.key == key })?.host {
                send(.end(of: hosts[index].key), to: other)
            }
            send(.end(of: key), to: index)
        case .publish(let endpoints):
            let record = PeerPlan.record(of: index, at: endpoints, time: now)
            genuine.insert(record)
            try give(.published(record), to: index)
        case .translated: break
        }
    }

    private func lie(to bytes: [UInt8], at endpoint: IPEndpoint) -> [UInt8]? {
        guard let liar = PeerLiars.record(at: endpoint) else { return nil }
        return PeerLiars.answer(
            bytes, of: liar, victim: hosts[random.below(hosts.count)].key, &random)
    }

    private func isLost() -> Bool { random.chance(PeerPlan.lossPermille) }

    private func send(_ arrival: Arrival, to host: Int, after delay: UInt64 = PeerWorld.step) {
        arrivals[now + delay, default: []].append((host, arrival))
    }

    private func take(_ arrival: Arrival, at index: Int) throws(Violation) {
        switch arrival {
        case .datagram(let bytes, let sender):
            guard hosts[index].takesDatagram(from: sender) else { return }
            let losses = isLost() ? hosts[index].consecutiveLosses[sender, default: 0] + 1 : 0
            hosts[index].consecutiveLosses[sender] = losses
            outcome.consecutiveLossesMax = max(outcome.consecutiveLossesMax, losses)
            guard losses == 0 else { return }
            try give(.datagram(bytes, from: sender), to: index)
        case .message(let bytes, let key): try give(.message(bytes, from: key), to: index)
        case .call(let endpoint, let key): try connect(index, to: endpoint, expecting: key)
        case .noAnswer(let endpoint): try give(.callEnded(endpoint, key: nil), to: index)
        case .end(let key):
            guard let place = hosts[index].links.firstIndex(where: { $0.key == key }) else {
                return
            }
            let link = hosts[index].links.remove(at: place)
            try give(.disconnected(key), to: index)
            if link.isOutbound { try give(.callEnded(link.remote, key: key), to: index) }
        }
    }

    private func connect(
        _ index: Int, to endpoint: IPEndpoint, expecting expected: PublicKey?
    ) throws(Violation) {
        let other = places[endpoint].flatMap {
            canPass(index, $0) && !hosts[$0].isHidden ? $0 : nil
        }
        guard let key = other.map({ hosts[$0].key }) ?? PeerLiars.record(at: endpoint)?.key else {
            hosts[index].failedDials.insert(endpoint)
            return send(.noAnswer(endpoint), to: index, after: PeerPlan.connectMilliseconds)
        }
        guard expected ?? key == key else { return send(.noAnswer(endpoint), to: index) }
        let own = hosts[index].key
        let isRefused = other.map { other in
            !hosts[other].takesCalls || hosts[other].links.contains { $0.key == own }
        }
        guard key != own, isRefused != true, !hosts[index].links.contains(where: { $0.key == key })
        else { return try give(.callEnded(endpoint, key: key), to: index) }
        try link(index, to: key, at: endpoint, host: other, isOutbound: true)
        guard let other else { return }
        if hosts[index].failedDials.remove(endpoint) != nil { outcome.successfulRedials += 1 }
        let source = IPEndpoint(hosts[index].endpoint.address, port: 40_000)
        try link(other, to: own, at: source, host: index, isOutbound: false)
    }

    private func link(
        _ index: Int, to key: PublicKey, at remote: IPEndpoint, host: Int?, isOutbound: Bool
    ) throws(Violation) {
        let callee = isOutbound ? host : index
        let isFull = callee.map { hosts[$0].callers >= PeerPlan.inboundMax } ?? false
        hosts[index].links.append(
            PeerHost.Link(
                key: key, remote: remote, host: host, isOutbound: isOutbound,
                countsFrom: isFull ? now + PeerPlan.visitMillisecondsMax : now))
        try give(.connected(key, remote: remote, isOutbound: isOutbound), to: index)
    }
}
