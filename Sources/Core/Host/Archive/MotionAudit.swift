import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import StateTree

/// Goes through all motions in bounded steps: requests and verifies what the archive lacks, and
/// deletes the actions that exceed its budget.
struct MotionAudit<Disk: Tables> {
    /// What a peer's record must match.
    private struct Gap {
        let id: MotionID
        let recordHash: Digest?
        /// If only the content is missing.
        let record: ArchivedMotion?
    }

    /// A committee, and a period of 30 days.
    private struct Allowance: Hashable {
        let committee: Address
        let period: UInt64
    }

    /// Enough for a thousand payments. The committee's deposit pays for it.
    private static var allowanceBytes: UInt64 { 64 * 1_024 }
    private static var pauseMilliseconds: ClosedRange<UInt64> { 5_000...3_600_000 }

    private let archive: MotionArchive<Disk>
    /// The bytes left for the content of all other motions, which cost only gas.
    private var space: UInt64
    /// What self-governed committees have used of the space that other committees cannot take.
    private var allowances: [Allowance: UInt64] = [:]
    private var highestSeen = MotionID(0)
    /// The motions that were open or incomplete: those left in this round, and those of the next.
    private var due: ArraySlice<MotionID> = []
    private var deferred: [MotionID] = []
    private var nextRound = Instant.zero
    private var pause = pauseMilliseconds.lowerBound
    /// What the current request asks for, ascending.
    private var gaps: [Gap] = []

    init(_ archive: MotionArchive<Disk>, budget: UInt64) {
        (self.archive, space) = (archive, budget)
    }

    var isRequesting: Bool { !gaps.isEmpty }

    /// Follow a request with `accept` or `skip`.
    mutating func step(at now: Instant, over state: some StateReader) -> ArchiveRequest? {
        if gaps.isEmpty {
            for id in nextBatch(at: now, over: state) { inspect(id, over: state) }
        }
        return gaps.first.map { ArchiveRequest(motionsFrom: $0.id) }
    }

    /// Gives up on the current request until the next round.
    mutating func skip() {
        deferred += gaps.map(\.id)
        gaps = []
    }

    /// A new peer may have what the others lack.
    mutating func retry(by time: Instant) {
        nextRound = min(nextRound, time)
    }

    /// Verifies and stores the response to the last request.
    ///
    /// - Returns: how many motions it supplied; nil if it contradicts the chain.
    mutating func accept(_ page: ArchivePage) -> Int? {
        let count = gaps.count
        for item in page.items {
            guard var fetched = try? ArchivedMotion(decoding: item) else { return nil }
            guard let index = gaps.firstIndex(where: { $0.id == fetched.motion.id }) else {
                continue
            }
            let gap = gaps[index]
            // Either node may hold a forged record that it could not verify.
            let isDoubtful =
                gap.recordHash == nil && (fetched.isFetched || gap.record?.isFetched == true)
            fetched.isFetched = true
            var record = gap.record ?? fetched
            record.encodedContent = fetched.encodedContent
            guard gap.recordHash.map({ $0 == record.motion.recordHash }) ?? true else { return nil }
            guard record.encodedContent == nil || record.content(of: record.motion) != nil else {
                if isDoubtful { continue }
                return nil
            }
            guard gap.record == nil || record.encodedContent != nil else { continue }
            archive.tables.write(archive.rows(of: record))
            // The next inspection applies the budget, or asks for the content.
            deferred.append(gaps.remove(at: index).id)
            pause = Self.pauseMilliseconds.lowerBound
        }
        return count - gaps.count
    }

    private mutating func nextBatch(at now: Instant, over state: some StateReader) -> [MotionID] {
        let size = ArchivePage.itemsMin
        let unseen = CommitteeQueries.lastMotion(over: state).lowered(by: highestSeen.value).value
        if unseen > 0 {
            let batch = (1...min(unseen, UInt64(size))).map { highestSeen.advanced(by: $0) }
            highestSeen = highestSeen.advanced(by: UInt64(batch.count))
            return batch
        }
        if due.isEmpty, !deferred.isEmpty, now >= nextRound {
            (due, deferred) = (deferred.sorted()[...], [])
            nextRound = now.advanced(byMilliseconds: pause)
            pause = min(2 * pause, Self.pauseMilliseconds.upperBound)
        }
        // One request covers only consecutive motions.
        guard let end = due.first?.advanced(by: UInt64(size)) else { return [] }
        let batch = due.prefix { $0 < end }
        due = due.dropFirst(batch.count)
        return Array(batch)
    }

    private mutating func inspect(_ id: MotionID, over state: some StateReader) {
        let remembered: Motion? = State(over: state).read(.committees(.motion(id)))
        if let remembered, remembered.end == nil { return deferred.append(id) }
        let hash = CommitteeQueries.recordHash(of: id, over: state)
        var record = archive.motion(id, withContent: true)
        // A chain that restarted from a snapshot uses the same numbers again.
        if let hash, hash != record?.motion.recordHash {
            if record?.encodedContent != nil { archive.removeContent(of: id) }
            record = nil
        }
        if record == nil, let remembered {
            let own = ArchivedMotion(remembered, encodedContent: nil)
            archive.tables.write(archive.rows(of: own))
            record = own
        }
        guard let record else { return gaps.append(Gap(id: id, recordHash: hash, record: nil)) }
        let committee = CommitteeQueries.committee(record.motion.committee, over: state)
        let size = UInt64(record.motion.contentBytes)
        let execution = record.motion.end.flatMap { $0.status == .executed ? $0.time : nil }
        let allowance = committee.flatMap { view in
            execution.map {
                Allowance(committee: view.address, period: $0.value / (30 * Milliseconds.day))
            }
        }
        let isElected = committee?.committee.isElected == true
        let isExempt =
            allowance.map { isElected || allowances[$0, default: 0] + size <= Self.allowanceBytes }
            ?? false
        let cost = isExempt ? 0 : size
        if cost > space {
            if record.encodedContent != nil { archive.removeContent(of: id) }
        } else if record.encodedContent == nil {
            gaps.append(Gap(id: id, recordHash: hash, record: record))
        } else {
            space -= cost
            if let allowance, isExempt, !isElected { allowances[allowance, default: 0] += size }
        }
    }
}
