import Codec

/// Items in the byte order of their keys: sorted runs of bounded length, so that adding one moves
/// little. The owner knows the keys: `order` is below 0 for an item whose key comes before the one
/// at hand, and 0 for the item that has it.
struct KeyOrder<Item: Sendable>: Sendable {
    private struct Entry {
        /// Of its key. It decides most comparisons, so that the key's bytes need not be fetched.
        let word: UInt64
        let item: Item
    }

    private var runs: [[Entry]] = []
    private static var runKeysMax: Int { 128 }

    /// A place in the order.
    struct Position {
        fileprivate var run = 0
        fileprivate var index = 0
    }

    var start: Position { Position() }

    /// The place of the first key >= `lower`.
    func position(from lower: [UInt8], order: (Item) -> Int) -> Position {
        let word = BytesKey.firstWord(of: lower)
        func isReached(_ run: Int, _ index: Int) -> Bool {
            let own = runs[run][index].word
            return own == word ? order(runs[run][index].item) >= 0 : own > word
        }
        let run = firstIndex(of: runs.count) { isReached($0, runs[$0].count - 1) }
        guard run < runs.count else { return Position(run: run, index: 0) }
        return Position(run: run, index: firstIndex(of: runs[run].count) { isReached(run, $0) })
    }

    func item(at position: Position) -> Item? {
        position.run < runs.count ? runs[position.run][position.index].item : nil
    }

    func advance(_ position: inout Position) {
        position.index += 1
        if position.index == runs[position.run].count {
            position = Position(run: position.run + 1, index: 0)
        }
    }

    /// - Precondition: the position is that of the key, which is not there yet.
    mutating func insert(_ item: Item, with key: [UInt8], at position: Position) {
        let entry = Entry(word: BytesKey.firstWord(of: key), item: item)
        guard !runs.isEmpty else {
            runs.append([entry])
            return
        }
        var position = position
        if position.run == runs.count {
            position = Position(run: runs.count - 1, index: runs[runs.count - 1].count)
        }
        runs[position.run].insert(entry, at: position.index)
        let count = runs[position.run].count
        guard count > Self.runKeysMax else { return }
        let tail = Array(runs[position.run][(count / 2)...])
        runs[position.run].removeSubrange((count / 2)...)
        runs.insert(tail, at: position.run + 1)
    }
}

/// Keys that are their own items.
extension KeyOrder<[UInt8]> {
    func position(from lower: [UInt8]) -> Position {
        position(from: lower) { BytesKey.order($0, lower) }
    }

    /// - Precondition: the key is not there yet.
    mutating func insert(_ key: [UInt8]) {
        let position = position(from: key)
        precondition(item(at: position) != key, "a key is added once")
        insert(key, with: key, at: position)
    }

    /// - Precondition: the key is there.
    mutating func remove(_ key: [UInt8]) {
        let position = position(from: key)
        precondition(item(at: position) == key, "a key that is removed is there")
        runs[position.run].remove(at: position.index)
        if runs[position.run].isEmpty {
            runs.remove(at: position.run)
        }
    }
}
