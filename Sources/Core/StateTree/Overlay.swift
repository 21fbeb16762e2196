import Codec

/// Writes that are not in the state yet, over a reader: what a block is executed on.
///
/// Checkpoints nest: `revert` undoes everything since the last open one, `commit` keeps it as part
/// of the one below. A failed transaction is a checkpoint that was reverted.
public struct Overlay {
    /// Of whatever kind: that costs 2 ns a call, and a search 2 µs.
    public let base: any StateReader

    /// What is known about a key that was ever written here.
    private enum Content: Sendable {
        /// The write was undone: the base has the word.
        case base
        case value(Range<Int>)
        case removed
    }

    private struct Slot: Sendable {
        let key: Range<Int>
        var content = Content.base
    }

    private struct Undo: Sendable {
        let slot: Int
        let content: Content
    }

    /// All keys and values, also those that were overwritten: gas and the limits of a block's steps
    /// bound them. Thousands of small arrays that end together would leave the allocator slow.
    private var bytes: [UInt8] = []
    /// By the keys' numbers.
    private var slots: [Slot] = []
    private var index = HashIndex()
    private var order = KeyOrder<Int>()
    private var undo: [Undo] = []
    /// The length of `undo` at each open checkpoint.
    private var checkpoints: [Int] = []

    public init(base: some StateReader) {
        self.base = base
    }

    public func value(for key: [UInt8]) -> [UInt8]? {
        guard let slot = slot(of: BytesKey(key)) else { return base.value(for: key) }
        return value(number: slot)
    }

    /// The same for a key that was written here, by the number that it got then.
    public func value(number slot: Int) -> [UInt8]? {
        switch slots[slot].content {
        case .base: base.value(for: key(number: slot))
        case .value(let value): bytes.copy(value)
        case .removed: nil
        }
    }

    public func key(number slot: Int) -> [UInt8] { bytes.copy(slots[slot].key) }

    private func slot(of key: BytesKey) -> Int? {
        index.number(of: key.quickHash) { bytes.order(slots[$0].key, to: key.bytes) == 0 }
    }

    private func position(from key: [UInt8]) -> KeyOrder<Int>.Position {
        order.position(from: key) { bytes.order(slots[$0].key, to: key) }
    }

    /// The first entry with lower <= key < upper in byte order.
    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        var below = base.firstEntry(from: lower, to: upper)
        var position = position(from: lower)
        while let slot = order.item(at: position), bytes.order(slots[slot].key, to: upper) < 0 {
            let place = below.map { bytes.order(slots[slot].key, to: $0.key) }
            if let place, place > 0 { return below }
            switch slots[slot].content {
            case .base: break
            case .value(let value):
                return StateEntry(key: key(number: slot), value: bytes.copy(value))
            case .removed:
                if place == 0 {
                    below = base.firstEntry(from: successor(of: key(number: slot)), to: upper)
                }
            }
            order.advance(&position)
        }
        return below
    }

    /// - Returns: the key's number among all that were ever written here, from 0 without gaps.
    /// - Precondition: the key and the value are within `StateLimits`.
    @discardableResult
    public mutating func set(_ key: [UInt8], to value: [UInt8]) -> Int {
        precondition(key.count <= StateLimits.keyBytesMax, "a state key has at most 258 bytes")
        precondition(
            value.count <= StateLimits.valueBytesMax, "a state value has at most 64 KiB")
        let start = bytes.count
        bytes += value
        return write(.value(start..<bytes.count), at: key)
    }

    /// - Returns: as `set` does.
    @discardableResult
    public mutating func remove(_ key: [UInt8]) -> Int {
        write(.removed, at: key)
    }

    private mutating func write(_ content: Content, at key: [UInt8]) -> Int {
        let slot: Int
        let indexed = BytesKey(key)
        if let known = self.slot(of: indexed) {
            slot = known
        } else {
            slot = slots.count
            slots.append(Slot(key: bytes.count..<bytes.count + key.count))
            bytes += key
            index.append(indexed.quickHash)
            order.insert(slot, with: key, at: position(from: key))
        }
        if !checkpoints.isEmpty {
            undo.append(Undo(slot: slot, content: slots[slot].content))
        }
        slots[slot].content = content
        return slot
    }

    /// Opens a checkpoint.
    public mutating func checkpoint() {
        checkpoints.append(undo.count)
    }

    /// Undoes every write since the last open checkpoint and closes it.
    public mutating func revert() {
        guard let start = checkpoints.popLast() else {
            preconditionFailure("a checkpoint is open when it is reverted")
        }
        while undo.count > start {
            let last = undo.removeLast()
            slots[last.slot].content = last.content
        }
    }

    /// Closes the last open checkpoint and keeps its writes.
    public mutating func commit() {
        precondition(!checkpoints.isEmpty, "a checkpoint is open when it is committed")
        checkpoints.removeLast()
        if checkpoints.isEmpty {
            undo.removeAll(keepingCapacity: true)
        }
    }

    /// All writes sorted by key; the overlay is empty then.
    ///
    /// - Precondition: no checkpoint is open.
    public mutating func takeWriteList() -> WriteList {
        precondition(checkpoints.isEmpty, "no checkpoint is open when the writes are taken")
        var writes: [WriteList.Write] = []
        writes.reserveCapacity(slots.count)
        var position = order.start
        while let slot = order.item(at: position) {
            let (key, hash) = (slots[slot].key, index.hashes[slot])
            switch slots[slot].content {
            case .base: break
            case .value(let value): writes.append(.init(key: key, value: value, hash: hash))
            case .removed: writes.append(.init(key: key, value: nil, hash: hash))
            }
            order.advance(&position)
        }
        defer { (bytes, slots, index, order) = ([], [], HashIndex(), KeyOrder()) }
        return WriteList(writes, in: bytes)
    }

    /// The same, each in arrays of its own.
    public mutating func takeWrites() -> [StateWrite] { takeWriteList().all }
}
