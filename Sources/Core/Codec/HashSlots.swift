/// Finds numbers by the hashes of keys that their owner keeps elsewhere.
///
/// Each slot has a part of its hash beside the number. So a search for a key that is not here reads
/// one line of memory, where a dictionary fetches every key that it passes, and the table grows
/// without a look at any key.
public struct HashSlots: Sendable {
    private struct Slot {
        let tag: UInt32
        /// The number and one; 0 in a free slot.
        let successor: UInt32

        static var free: Slot { Slot(tag: 0, successor: 0) }
        var isFree: Bool { successor == 0 }
    }

    /// A number is in the first slot from that of its tag on that was free. Their count is a power
    /// of two, and at least half of them are free.
    private var slots: [Slot] = []
    public private(set) var count = 0

    public init(capacity: Int = 0) {
        if capacity > 0 { makeRoom(for: capacity) }
    }

    /// - Parameter isKey: whether the key with a number is the one sought. It is asked about keys
    ///   of other hashes too, though seldom.
    @inline(__always)
    public func number(of hash: QuickHash, where isKey: (Int) -> Bool) -> Int? {
        place(of: hash, where: isKey).map { Int(slots[$0].successor) - 1 }
    }

    /// Prepares a search that the caller will make soon.
    public func prefetch(_ hash: QuickHash) {
        if count > 0 { slots.prefetch(at: wrapped(Int(Self.tag(of: hash)))) }
    }

    /// - Precondition: the key is not here, and its number is below 2^32 − 1.
    public mutating func insert(_ number: Int, for hash: QuickHash) {
        if 2 * count >= slots.count { makeRoom(for: max(8, 2 * count)) }
        enter(Slot(tag: Self.tag(of: hash), successor: UInt32(number + 1)))
        count += 1
    }

    /// Later slots move up into the gap (Knuth, "Sorting and Searching", 6.4, algorithm R).
    public mutating func remove(_ number: Int, for hash: QuickHash) {
        guard var gap = place(of: hash, where: { $0 == number }) else { return }
        var next = wrapped(gap + 1)
        while !slots[next].isFree {
            if wrapped(next - Int(slots[next].tag)) >= wrapped(next - gap) {
                slots[gap] = slots[next]
                gap = next
            }
            next = wrapped(next + 1)
        }
        slots[gap] = .free
        count -= 1
    }

    @inline(__always)
    private func place(of hash: QuickHash, where isKey: (Int) -> Bool) -> Int? {
        guard count > 0 else { return nil }
        let tag = Self.tag(of: hash)
        var place = wrapped(Int(tag))
        while !slots[place].isFree {
            if slots[place].tag == tag, isKey(Int(slots[place].successor) - 1) { return place }
            place = wrapped(place + 1)
        }
        return nil
    }

    private static func tag(of hash: QuickHash) -> UInt32 {
        UInt32(truncatingIfNeeded: hash.value(seed: 0))
    }

    private func wrapped(_ place: Int) -> Int { place & (slots.count - 1) }

    private mutating func makeRoom(for count: Int) {
        let old = slots
        let bits = Int.bitWidth - (count - 1).leadingZeroBitCount
        slots = [Slot](repeating: .free, count: 2 << bits)
        for slot in old where !slot.isFree { enter(slot) }
    }

    private mutating func enter(_ slot: Slot) {
        var place = wrapped(Int(slot.tag))
        while !slots[place].isFree { place = wrapped(place + 1) }
        slots[place] = slot
    }
}
