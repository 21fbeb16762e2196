/// Finds the number of a key that its owner keeps in a list. A dictionary would hold a second
/// reference to each key, and fetch every key from memory to grow and to end.
public struct HashIndex: Sendable {
    /// Of the keys, by their numbers.
    public private(set) var hashes: [QuickHash] = []
    private var slots: HashSlots

    public init(capacity: Int = 0) {
        slots = HashSlots(capacity: capacity)
        if capacity > 0 { hashes.reserveCapacity(capacity) }
    }

    /// - Parameter isKey: whether the key with a number is the one sought.
    @inline(__always)
    public func number(of hash: QuickHash, where isKey: (Int) -> Bool) -> Int? {
        slots.number(of: hash, where: isKey)
    }

    /// Gives a key that is not here yet the next number.
    public mutating func append(_ hash: QuickHash) {
        slots.insert(hashes.count, for: hash)
        hashes.append(hash)
    }
}
