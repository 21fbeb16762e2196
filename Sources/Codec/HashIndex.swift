/// Finds the number of a key that its owner keeps in a list. A dictionary would hold a second
/// reference to each key, and fetch every key from memory to grow and to end.
public struct HashIndex: Sendable {
    /// Of the keys, by their numbers.
    public private(set) var hashes: [QuickHash] = []
    /// A key's number and one, at the first free place from that of its hash on; 0 for a free
    /// place. Their count is a power of two, and at least half of them are free.
    private var places: [UInt32] = []

    public init() {}

    public init(capacity: Int) {
        hashes.reserveCapacity(capacity)
        makeRoom(for: capacity)
    }

    /// - Parameter isKey: whether the key with a number, which has this hash, is the one sought.
    @inline(__always)
    public func number(of hash: QuickHash, where isKey: (Int) -> Bool) -> Int? {
        guard !hashes.isEmpty else { return nil }
        var place = hash.value(seed: 0) & (places.count - 1)
        while places[place] != 0 {
            let number = Int(places[place]) - 1
            if hashes[number] == hash, isKey(number) { return number }
            place = (place + 1) & (places.count - 1)
        }
        return nil
    }

    /// Gives a key that is not here yet the next number.
    public mutating func append(_ hash: QuickHash) {
        if 2 * hashes.count >= places.count { makeRoom(for: 2 * hashes.count + 8) }
        hashes.append(hash)
        enter(hashes.count - 1)
    }

    private mutating func makeRoom(for count: Int) {
        places = [UInt32](repeating: 0, count: 2 << (Int.bitWidth - count.leadingZeroBitCount))
        for number in hashes.indices { enter(number) }
    }

    private mutating func enter(_ number: Int) {
        var place = hashes[number].value(seed: 0) & (places.count - 1)
        while places[place] != 0 { place = (place + 1) & (places.count - 1) }
        places[place] = UInt32(number + 1)
    }
}
