import API
import Chain
import Cryptography
import Metering

/// One thing that a finalized block says.
struct BlockItem {
    enum Content {
        case block
        /// By its index in the block.
        case transaction(Int)
        case event(Event, transaction: Digest?)
    }

    let cursor: Cursor
    let content: Content
}

extension FinalizedBlock {
    /// Everything that the block says, in the order of cursors.
    var items: [BlockItem] {
        var items: [BlockItem] = []
        forEachItem(from: 0) {
            items.append($0)
            return true
        }
        return items
    }

    /// Visits the items after a cursor until `body` returns false.
    func forEachItem(after cursor: Cursor, _ body: (BlockItem) -> Bool) {
        guard cursor.height <= height else { return }
        forEachItem(from: cursor.height < height ? 0 : Int(cursor.position) + 1, body)
    }

    private func forEachItem(from first: Int, _ body: (BlockItem) -> Bool) {
        var position = 0
        defer { WorkMeter.charge(max(0, position - first), .scannedItem) }
        func visit(_ content: @autoclosure () -> BlockItem.Content) -> Bool {
            defer { position += 1 }
            guard position >= first else { return true }
            let cursor = Cursor(height: height, position: UInt32(position))
            return body(BlockItem(cursor: cursor, content: content()))
        }
        guard visit(.block) else { return }
        for index in receipts.indices {
            guard visit(.transaction(index)) else { return }
            let (events, id) = (receipts[index].events, receipts[index].transactionID)
            for number in events.indices {
                guard visit(.event(events[number], transaction: id)) else { return }
            }
        }
        for event in events {
            guard visit(.event(event, transaction: nil)) else { return }
        }
    }
}
