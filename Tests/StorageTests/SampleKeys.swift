/// Keys that are shaped like the ledger's and lie on the borders of the storage layout.
enum SampleKeys {
    static let grouped: [[UInt8]] = [
        [1, 0, 0], [2, 0, 0], [4, 0, 36], [4, 0, 38], [5, 0, 17], [5, 0, 20],
    ]
    private static let kinds =
        grouped + [[0, 0, 2], [1, 0, 1], [4, 0, 37], [5, 0, 18], [255, 255, 255]]
    /// Those in the middle share a cache slot, and the last two of them are adjacent.
    private static let addresses = [
        address(0), address(7), address(7, endingIn: [255, 255]), address(7, endingIn: [8, 0, 0]),
        address(255),
    ]
    private static let suffixes: [[UInt8]] = [[], [], [0], [0, 0], [9], [255]]

    static func address(_ byte: UInt8, endingIn end: [UInt8] = []) -> [UInt8] {
        [UInt8](repeating: byte, count: 32 - end.count) + end
    }

    static func key(_ random: inout XorShift) -> [UInt8] {
        let prefix = random.pick(kinds) + random.pick(addresses)
        if random.isOne(in: 8) { return Array(prefix.prefix(random.pick([1, 2, 3, 4, 19, 34]))) }
        if random.isOne(in: 40) { return prefix + [UInt8](repeating: 255, count: 223) }
        return prefix + random.pick(suffixes)
    }

    /// The first key after all that have this prefix.
    static func end(of prefix: [UInt8]) -> [UInt8] {
        guard let last = prefix.lastIndex(where: { $0 < 255 }) else {
            return [UInt8](repeating: 255, count: 259)
        }
        return prefix[..<last] + [prefix[last] + 1]
    }

    /// Some ranges are empty or reversed.
    static func range(around key: [UInt8], _ random: inout XorShift) -> ([UInt8], [UInt8]) {
        let (kind, account) = (Array(key.prefix(3)), Array(key.prefix(35)))
        let (next, other) = (end(of: account), Self.key(&random))
        let lowers: [[UInt8]] = [key, key + [0], account, account, next, kind, []]
        let uppers: [[UInt8]] = [
            key, key + [0], next, next, next + [0], account + [9], end(of: kind), other,
            end(of: []),
        ]
        return (random.pick(lowers), random.pick(uppers))
    }

    /// Some values are empty, and some too large for the caches.
    static func block(_ random: inout XorShift) -> ModelStore.Block {
        var block = ModelStore.Block()
        for _ in 0..<random.next(below: 16) {
            let length = random.isOne(in: 20) ? random.pick([600, 2_100]) : random.next(below: 4)
            let value = [UInt8](repeating: UInt8(random.next(below: 256)), count: length)
            block.updateValue(random.isOne(in: 2) ? nil : value, forKey: key(&random))
        }
        return block
    }

    /// Writes numbered keys under a prefix.
    static func run(
        _ prefix: [UInt8], _ numbers: some Sequence<Int>, _ value: [UInt8]?
    ) -> ModelStore.Block {
        let keys = numbers.map { prefix + [UInt8($0 / 256), UInt8($0 % 256)] }
        return Dictionary(uniqueKeysWithValues: keys.map { ($0, value) })
    }

    static func accountPrefix(_ random: inout XorShift) -> [UInt8] {
        random.pick(grouped) + random.pick(addresses)
    }
}

extension XorShift {
    mutating func pick<Element>(_ elements: [Element]) -> Element {
        elements[next(below: elements.count)]
    }

    mutating func isOne(in count: Int) -> Bool { next(below: count) == 0 }
}
