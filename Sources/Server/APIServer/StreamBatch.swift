import API
import Chain
import NIOCore

/// What a stream sends of one block. Streams with the same subscription share the rendered bytes.
struct StreamBatch: Equatable, Sendable {
    /// In the block, or at the end of its parent.
    let after: Cursor
    let topics: Subscription
    let dates: DeadlineDates

    /// Lets a client notice governance activity without receiving every ballot.
    private struct Activity: Codable {
        let govEvents: Int

        init(_ block: FinalizedBlock) {
            govEvents = (block.receipts.flatMap(\.events) + block.events).count { $0.topic == .gov }
        }
    }

    fileprivate func render(_ block: FinalizedBlock) -> ByteBuffer {
        var buffer = ByteBuffer()
        for item in block.items where item.cursor > after {
            switch item.content {
            case .block:
                guard topics.contains(.block) else { continue }
                let head = Joined(BlockHeadJSON(BlockHead(block.block)), Activity(block))
                buffer.writeMessage(id: item.cursor, event: "block", head)
            case .transaction(let index):
                guard topics.contains(.tx) else { continue }
                buffer.writeMessage(
                    id: item.cursor, event: "tx",
                    TransactionNoteJSON(
                        block.receipts[index],
                        at: TransactionPlace(height: block.height, index: index)))
            case .event(let event, let transaction):
                guard let topic = topics.topic(of: event),
                    let json = topics.filter.json(of: event, dates)
                else { continue }
                let place = EventPlaceJSON(
                    cursor: item.cursor, height: block.height, transaction: transaction)
                buffer.writeMessage(
                    id: item.cursor, event: topic,
                    PlacedEventJSON(place, json))
            }
        }
        return buffer
    }
}

extension StreamRoute {
    func messages(of batch: StreamBatch, in block: FinalizedBlock) -> ByteBuffer {
        // Personal filters and replays would only evict what many streams need.
        let isLive = feed.head.map { $0 <= block.height.advanced(by: 8) } ?? false
        guard !batch.topics.filter.namesAddress, isLive else {
            return batch.render(block)
        }
        return streamMessages.insert(MadeOnce { batch.render(block) }, for: batch).value
    }
}
