import Chain
import Cryptography

// What a full mempool evicts (<doc:StateAndEncoding#Block-building>).
extension Mempool {
    /// So many bulky transactions compete by price alone, so that cheap spam cannot censor them.
    private static let protectedBulkyCount = 4

    /// What must go so that a newcomer fits: what waits behind gaps, then what blocks can skip
    /// without charging it, then what offers least.
    ///
    /// - Throws: `poolFull` if no block could contain the newcomer before them.
    func victims(of newcomer: Standing) throws(MempoolError) -> [Digest] {
        if let slot = newcomer.slot {
            // A displaced ballot stays as an ordinary transaction if there is space for it.
            guard let id = slot.displaced, let bytes = entries[id]?.bytes else { return [] }
            let fits =
                entries.count - reserve.count < limits.transactions
                && byteCount - reserve.byteCount + bytes <= limits.bytes
            return fits ? [] : [id]
        }
        let replaced = newcomer.replaced.flatMap { entries[$0] }.flatMap {
            reserve.holds($0) ? nil : $0
        }
        var eviction = Eviction(
            bytes: byteCount - reserve.byteCount + newcomer.bytes - (replaced?.bytes ?? 0)
                - limits.bytes,
            transactions: entries.count - reserve.count + (replaced == nil ? 1 : 0)
                - limits.transactions)
        // Unpaid offers that a peer relayed must not keep out the other clients of that peer.
        if newcomer.exceedsShare { eviction = Eviction(bytes: newcomer.bytes, transactions: 1) }
        guard !eviction.isDone else { return [] }
        // What cannot be in the next block goes first. A newcomer that is behind a gap itself takes
        // only the place of what has waited longer for its own: an account that sends nothing else
        // cannot go on for ever, and what comes in another order than it was sent in gets in.
        let queue = LaneQueue(next: newcomer.next, waiting: lanes[newcomer.lane]?.waiting ?? [])
        let isBehindGap = newcomer.sequence > queue.end
        if newcomer.exceedsShare, isBehindGap || newcomer.isSkippable { throw .sourceFull }
        let due = gaps.due(of: newcomer.lane) ?? height.advanced(by: limits.gapHeights)
        for lane in gaps.oldest(before: isBehindGap ? due : Height(.max)) {
            let missing = gaps.missing(in: lane) ?? .max
            for (sequence, id) in (lanes[lane]?.waiting ?? []).reversed()
            where sequence > missing {
                guard !eviction.isDone else { return eviction.victims }
                eviction.take(id, of: lane, bytes: entries[id]?.bytes ?? 0)
            }
        }
        if !isBehindGap { evictSkippable(for: newcomer, &eviction) }
        if newcomer.exceedsShare, !eviction.isDone { throw .sourceFull }
        var places = order.places[...]
        while !eviction.isDone {
            guard !isBehindGap, let worst = places.last else { throw .poolFull }
            guard let entry = entries[worst.id], entry.arrival == worst.arrival,
                !eviction.contains(worst.id), worst.id != newcomer.replaced, !reserve.holds(entry)
            else {
                places.removeLast()
                continue
            }
            // The last of its lane goes, so that no gap opens before what stays.
            let left = lanes[entry.lane]?.waiting.dropLast(eviction.count(of: entry.lane))
            guard newcomer.rank.precedes(worst), let last = left?.last else { throw .poolFull }
            // An offer that may never be paid outbids nothing while there is a surplus of them.
            guard !newcomer.isSkippable || bulkyCount <= Self.protectedBulkyCount else {
                throw .poolFull
            }
            // Nor may one open before the newcomer.
            guard entry.lane != newcomer.lane || last.sequence > newcomer.sequence else {
                places.removeLast()
                continue
            }
            eviction.take(last.id, of: entry.lane, bytes: entries[last.id]?.bytes ?? 0)
        }
        return eviction.victims
    }

    /// Evicts from lanes with a bulky transaction, cheapest first. Their prices prove nothing,
    /// because they can wait without paying, so only a newcomer of their kind has to outbid them.
    private func evictSkippable(for newcomer: Standing, _ eviction: inout Eviction) {
        var remaining = bulkyCount
        for place in bulky.places.reversed() {
            guard let entry = entries[place.id], entry.arrival == place.arrival else { continue }
            guard !newcomer.isSkippable || newcomer.rank.precedes(place) else { return }
            let keptCount: UInt64 = remaining > Self.protectedBulkyCount ? 0 : 1
            remaining -= 1
            guard entry.lane != newcomer.lane, let queue = lanes[entry.lane] else { continue }
            for (sequence, id) in queue.waiting.dropLast(eviction.count(of: entry.lane)).reversed()
            where sequence >= entry.sequence && sequence - entry.sequence >= keptCount
                && !eviction.isDone
            {
                eviction.take(id, of: entry.lane, bytes: entries[id]?.bytes ?? 0)
            }
            if eviction.isDone { return }
        }
    }

    /// The cheapest offer of a full pool, which a newcomer must exceed; nil while there is room, or
    /// would be, as what waits behind gaps and surplus bulky transactions go first.
    ///
    /// A pool counts as full a little before it is: what a client offers now must also get in after
    /// what others send until then.
    public var offerToExceed: GasOffer? {
        let isFull =
            entries.count >= limits.transactions - limits.transactions / 16
            || byteCount >= limits.bytes - limits.bytes / 16
        guard isFull, gaps.isEmpty, bulkyCount <= Self.protectedBulkyCount else { return nil }
        let last = order.places.last { entries[$0.id].map { !reserve.holds($0) } ?? false }
        guard let last else { return nil }
        return GasOffer(maxFee: Amount(last.maxFee), gasLimit: last.gasLimit)
    }

}
