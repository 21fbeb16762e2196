import Chain
import Codec
import Cryptography

/// The transactions that wait for a block: ordered by price, in sequence within each lane.
///
/// One structure with one owner, so that its index and its queues cannot disagree. Nothing here
/// looks into the state: the builder of a block reports what it drops, and the door what has lost
/// its right or its money when it is asked again (`Mempool+Doubts`).
///
/// Whatever it has taken it can tell the fate of, until the disk can: `transaction` has what waits
/// and what is final but not written yet, `departure` why something is neither.
public struct Mempool: Sendable {
    public struct Limits: Sendable {
        public var bytes = 64 * 1024 * 1024
        public var transactions = 20_000
        public var perLane = 64
        public var perAccount = 1_024
        /// First ballots that are kept on top of `transactions` and `bytes`.
        public var reservedBallots = 1_024
        /// For how many blocks a transaction waits at most, whatever its `validUntil` says.
        public var heights: UInt64 = 20_000
        /// For how many blocks something waits behind a sequence that is missing: some seconds on a
        /// chain that has work, so that what is on its way arrives.
        public var gapHeights: UInt64 = 60
        /// How many recently included ids are remembered.
        public var remembered = 65_536
        /// Of how many transactions that left without a block it is remembered why.
        public var departures = 20_000

        public init() {}
    }

    public let limits: Limits
    private(set) var entries: [Digest: Entry] = [:]
    private(set) var lanes: [Lane: LaneQueue] = [:]
    private(set) var ready = ReadyLanes()
    private(set) var gaps = LaneGaps()
    private var accountCounts = Counts<Address, Int>()
    /// The maximum fees of all waiting transactions, by payer.
    private var payerFees = Counts<Address, UInt128>()
    private var sourceBytes = Counts<PublicKey, Int>()
    private(set) var order = PriceOrder()
    /// The bulky transactions (`AdmissionFacts.isBulky`) again.
    private(set) var bulky = PriceOrder()
    private(set) var bulkyCount = 0
    private(set) var reserve = BallotReserve()
    /// The latest finalized block that was more than half full.
    var lastBusyHeight = Height.genesis
    private var deadlines = Deadlines()
    /// Of the last final block that the pool has heard of.
    private(set) var height = Height.genesis
    /// No deadline is at or below this height.
    private var expiredTo = Height.genesis
    private(set) var nextArrival: UInt64 = 0
    /// When `takeOverdue` has looked last, and what had come until then.
    var lastLook = (height: Height.genesis, arrival: UInt64(0))
    /// What came before this arrival came in an earlier epoch.
    private var firstOfEpoch: UInt64 = 0
    private var recent: RecentDigests
    private var final: FinalLanes
    private var departures: Departures
    private var spare = SpareTransactions()
    public private(set) var byteCount = 0

    public init(limits: Limits = Limits()) {
        self.limits = limits
        recent = RecentDigests(capacity: limits.remembered)
        final = FinalLanes(capacity: limits.remembered)
        departures = Departures(capacity: limits.departures)
    }

    public var count: Int { entries.count }

    public func contains(_ id: Digest) -> Bool { entries[id] != nil }

    /// A transaction that waits, or whose block is final and not written yet.
    public func transaction(_ id: Digest) -> SignedTransaction? {
        entries[id]?.transaction.value ?? departures.unwritten(id)
    }

    /// Why a transaction that was taken is neither here nor in a block.
    public func departure(_ id: Digest) -> Departure? {
        guard entries[id] == nil else { return nil }
        guard case .replaced(let other, _)? = departures[id] else { return departures[id] }
        return .replaced(by: other, isFinal: recent.contains(other))
    }

    /// A transaction that was verified here not long ago, whether or not it waits in the pool.
    public func verified(_ id: Digest) -> SignedTransaction? {
        entries[id]?.transaction.value ?? spare[id]
    }

    /// What clients have submitted here and still waits, the best offers first, as much as one
    /// message holds.
    func submittedHere() -> [SignedTransaction] {
        var found: [SignedTransaction] = []
        var bytes = 0
        for rank in order.places where found.count < PeerMessage.transactionBatchCountMax {
            guard let entry = entries[rank.id], entry.arrival == rank.arrival, entry.source == nil
            else { continue }
            bytes += entry.bytes
            guard bytes <= PeerMessage.transactionBatchBytesMax - 64 else { break }
            found.append(entry.transaction.value)
        }
        return found
    }

    /// The sequence that a client should use next: after what waits without a gap, and after what
    /// is final, which the state that clients see may not show yet.
    public func nextSequence(sender: Address, lane number: UInt16, chain: UInt64) -> UInt64 {
        let lane = Lane(sender: sender, number: number)
        let queue = lanes[lane]
        let known = final.nextSequence(of: lane, at: height.advanced(by: 1))
        var next = max(queue?.next ?? 0, known, chain)
        for (sequence, _) in queue?.waiting ?? [] where sequence == next {
            next += 1
        }
        return next
    }

    // MARK: Admission

    /// Takes a transaction whose signatures and state checks have passed.
    ///
    /// - Returns: whether the lane now goes on with another transaction than before. If not, there
    ///   is no more for a block on top of the finalized one than there was.
    @discardableResult
    public mutating func admit(
        _ transaction: Verified<SignedTransaction>, facts: AdmissionFacts, height: Height,
        view: View
    ) throws(MempoolError) -> Bool {
        let content = transaction.value.transaction
        let lane = Lane(sender: content.sender, number: content.lane)
        let head = lanes[lane]?.readyID
        do throws(MempoolError) {
            try take(transaction, facts: facts, height: height, view: view)
            guard let newHead = lanes[lane]?.readyID else { return false }
            return newHead != head
        } catch {
            if error.leavesItToOthers { spare.insert(transaction.value) }
            throw error
        }
    }

    private mutating func take(
        _ transaction: Verified<SignedTransaction>, facts: AdmissionFacts, height: Height,
        view: View
    ) throws(MempoolError) {
        let signed = transaction.value
        let standing = try standing(of: signed, facts: facts, height: height)
        self.height = max(self.height, height)
        if entries.isEmpty { expiredTo = max(expiredTo, height) }
        let entry = Entry(
            transaction: transaction, lane: standing.lane, arrival: nextArrival, view: view,
            source: facts.source,
            deadline: min(
                signed.transaction.validUntil, self.height.advanced(by: limits.heights)),
            isBulky: facts.isBulky)
        for victim in try victims(of: standing) {
            spare(victim, .dropped(.outbid))
        }
        if let replaced = standing.replaced {
            spare(replaced, .replaced(by: signed.id, isFinal: false))
        }
        insert(entry, rank: standing.rank, next: standing.next)
        if let slot = standing.slot {
            if let weaker = slot.displaced.flatMap({ entries[$0] }) { reserve.remove(weaker) }
            reserve.insert(entry, power: slot.power)
        }
        nextArrival += 1
        // Between two blocks as well: what is evicted leaves a stale place.
        sweepOrder()
    }

    /// Where a transaction belongs, whether or not anybody has signed it.
    ///
    /// - Throws: if it has no place there, however much room the pool has.
    func standing(
        of signed: SignedTransaction, facts: AdmissionFacts, height: Height
    ) throws(MempoolError) -> Standing {
        let content = signed.transaction
        guard entries[signed.id] == nil, !recent.contains(signed.id) else { throw .known }
        guard content.validUntil > height else {
            throw .expired(validUntil: content.validUntil, height: height)
        }
        let lane = Lane(sender: content.sender, number: content.lane)
        let queue = lanes[lane]
        // The door reads a state that may lag behind the last finalized block: the pool's own
        // memory of what was included keeps a lane from waiting for it for ever.
        let next = max(
            queue?.next ?? 0, facts.nextSequence,
            final.nextSequence(of: lane, at: max(self.height, height).advanced(by: 1)))
        guard content.sequence >= next else { throw .sequenceTooLow(next: next) }
        guard content.sequence - next < UInt64(limits.perLane) else {
            throw .sequenceTooFarAhead(next: next)
        }
        let rank = PriceOrder.Place(
            maxFee: content.maxFee.value, gasLimit: content.gasLimit, arrival: nextArrival,
            id: signed.id)
        let replaced = queue?.id(at: content.sequence)
        // A thief who fills all other places must not keep the owner from stopping him.
        let isUrgent = content.lane == 0 && content.sequence == next
        if let balance = facts.payerBalance, !isUrgent || content.otherPayer != nil {
            try checkFees(of: content, replacing: replaced, within: balance)
        }
        if let replaced {
            guard offersAnEighthMore(rank, than: replaced) else { throw .replacementUnderpriced }
        } else {
            guard (queue?.waiting.count ?? 0) < limits.perLane else {
                throw .laneFull(limit: limits.perLane)
            }
            guard isUrgent || accountCounts[content.sender] < limits.perAccount else {
                throw .accountFull(limit: limits.perAccount)
            }
        }
        let bytes = signed.encodedByteCount
        let followsBulky =
            bulkyCount > 0
            && (queue?.waiting ?? []).contains {
                $0.sequence < content.sequence && entries[$0.id]?.isBulky == true
            }
        return Standing(
            lane: lane, sequence: content.sequence, next: next, rank: rank, bytes: bytes,
            replaced: replaced,
            exceedsShare: facts.source.map { sourceBytes[$0] + bytes > limits.bytes / 4 } ?? false,
            isSkippable: facts.isBulky || followsBulky,
            slot: reserve.slot(
                for: signed, power: content.sequence == next ? facts.firstBallotPower : 0,
                replacing: replaced, of: limits.reservedBallots))
    }

    /// Without this, one balance could back any number of offers that are never paid.
    private func checkFees(
        of content: Transaction, replacing replaced: Digest?, within balance: Amount
    ) throws(MempoolError) {
        let payer = content.feePayer ?? content.sender
        var total = payerFees[payer] + UInt128(content.maxFee.value)
        if let old = replaced.flatMap({ entries[$0] }), old.payer == payer { total -= old.maxFee }
        // The ledger has accepted this fee by itself, which matured stake may pay.
        guard total <= UInt128(max(balance, content.maxFee).value) else { throw .feesExceedBalance }
    }

    private func offersAnEighthMore(_ rank: PriceOrder.Place, than id: Digest) -> Bool {
        guard let old = entries[id]?.transaction.value.transaction else { return true }
        // new.fee / new.gas ≥ 9/8 · old.fee / old.gas, cross-multiplied in 128 bits and compared
        // eightfold; the products of two 64-bit numbers leave no room, so they are split.
        let a = UInt128(rank.maxFee) * UInt128(old.gasLimit)
        let b = UInt128(old.maxFee.value) * UInt128(rank.gasLimit)
        let (eighth, remainder) = b.quotientAndRemainder(dividingBy: 8)
        let (needed, overflow) = b.addingReportingOverflow(eighth + (remainder > 0 ? 1 : 0))
        return !overflow && a >= needed
    }

    /// Takes a transaction out of the pool that another node's pool may still have.
    private mutating func spare(_ id: Digest, _ departure: Departure) {
        if let entry = entries[id] { spare.insert(entry.transaction.value) }
        remove(id, departure)
    }

    private mutating func insert(_ entry: Entry, rank: PriceOrder.Place, next: UInt64) {
        let id = entry.transaction.value.id
        entries[id] = entry
        deadlines.insert(id, arrival: entry.arrival, at: entry.deadline)
        // The door's height may lag behind the last finalized block's.
        expiredTo = min(expiredTo, entry.deadline.lowered(by: 1))
        byteCount += entry.bytes
        accountCounts.add(1, to: entry.lane.sender)
        if entry.maxFee > 0 { payerFees.add(entry.maxFee, to: entry.payer) }
        if let source = entry.source { sourceBytes.add(entry.bytes, to: source) }
        lanes[entry.lane, default: LaneQueue(next: next, waiting: [])]
            .insert(entry.sequence, id, next: next)
        refresh(entry.lane)
        order.insert(rank)
        guard entry.isBulky else { return }
        bulky.insert(rank)
        bulkyCount += 1
    }

    /// - Parameter departure: why no block that is known here contains it.
    private mutating func remove(_ id: Digest, _ departure: Departure?) {
        guard let lane = unlist(id) else { return }
        if let departure { departures.note(id, departure) }
        refresh(lane)
    }

    /// - Returns: the lane that it waited in, which the caller refreshes; nil if it did not wait.
    private mutating func unlist(_ id: Digest) -> Lane? {
        guard let entry = entries.removeValue(forKey: id) else { return nil }
        deadlines.remove(arrival: entry.arrival, at: entry.deadline)
        byteCount -= entry.bytes
        if entry.isBulky { bulkyCount -= 1 }
        reserve.remove(entry)
        accountCounts.subtract(1, from: entry.lane.sender)
        if entry.maxFee > 0 { payerFees.subtract(entry.maxFee, from: entry.payer) }
        if let source = entry.source { sourceBytes.subtract(entry.bytes, from: source) }
        guard let place = lanes.index(forKey: entry.lane) else {
            preconditionFailure("an entry stands in its lane: \(id)")
        }
        lanes.values[place].waiting.removeAll { $0.id == id }
        if lanes.values[place].waiting.isEmpty { lanes.remove(at: place) }
        return entry.lane
    }

    /// Follows a change of what waits in a lane or of its next sequence.
    private mutating func refresh(_ lane: Lane) {
        noteGap(in: lane)
        noteHead(of: lane)
    }

    private mutating func noteGap(in lane: Lane) {
        gaps.note(lanes[lane]?.missing, in: lane, due: height.advanced(by: limits.gapHeights))
    }

    private mutating func noteHead(of lane: Lane) {
        guard let place = lanes.index(forKey: lane) else { return ready.remove(lane) }
        let (id, old) = (lanes.values[place].nextID, lanes.values[place].readyID)
        guard id != old else { return }
        if old != nil { ready.remove(lane) }
        lanes.values[place].readyID = id
        lanes.values[place].readySince = height
        guard let id, let entry = entries[id] else { return }
        ready.insert(
            ReadyLanes.Head(lane: lane, sequence: entry.sequence, id: id, deadline: entry.deadline),
            view: view(of: entry))
    }

    private func waiting(in queue: LaneQueue, at sequence: UInt64) -> Entry? {
        queue.id(at: sequence).flatMap { entries[$0] }
    }

    /// What is offered by the transaction that waits with a sequence.
    func offer(at sequence: UInt64, in lane: Lane) -> GasOffer? {
        lanes[lane].flatMap { waiting(in: $0, at: sequence) }.map { entry in
            let content = entry.transaction.value.transaction
            return GasOffer(maxFee: content.maxFee, gasLimit: content.gasLimit)
        }
    }

    /// The view in which it came, as the views of this epoch count.
    private func view(of entry: Entry) -> View {
        entry.arrival < firstOfEpoch ? .zero : entry.view
    }

    // MARK: Blocks

    /// Candidates for a block, best price first and in sequence within each lane, that follow on
    /// what the unfinalized `ancestors` contain.
    ///
    /// All of them are returned. Only the ledger knows which ones fit, so under any cap those that
    /// do not fit could hide the rest without paying a fee.
    ///
    /// - Complexity: O(transactions in the pool).
    public func candidates(
        after ancestors: [LaneAdvance], height: Height
    ) -> [Verified<SignedTransaction>] {
        var next: [Lane: UInt64] = [:]
        for advance in ancestors {
            next[Lane(sender: advance.sender, number: advance.lane)] = advance.nextSequence
        }
        var chosen: [Verified<SignedTransaction>] = []
        // A lane whose cheaper predecessor was met after its dearer successor continues from here.
        var passedOver: [Lane: [UInt64: Digest]] = [:]
        for rank in order.places {
            var following = entries[rank.id].flatMap { $0.arrival == rank.arrival ? $0 : nil }
            while let entry = following {
                following = nil
                guard entry.deadline >= height else { break }
                let expected = max(next[entry.lane] ?? 0, lanes[entry.lane]?.next ?? 0)
                guard entry.sequence >= expected else { break }
                guard entry.sequence == expected else {
                    passedOver[entry.lane, default: [:]][entry.sequence] =
                        entry.transaction.value.id
                    break
                }
                chosen.append(entry.transaction)
                next[entry.lane] = expected + 1
                following = passedOver[entry.lane]?[expected + 1].flatMap { entries[$0] }
            }
        }
        return chosen
    }

    /// Whether a block after `ancestors` would contain anything that entered the pool in
    /// `oldestView` or later (<doc:ViewTimers#Idle-chains>: what nobody includes must not hold up
    /// the pacing).
    ///
    /// - Complexity: O(ancestors, and heads of lanes that are past their deadline at `height`),
    ///   however much waits behind gaps.
    public func hasCandidates(
        after ancestors: [LaneAdvance], height: Height, oldestView: View
    ) -> Bool {
        guard !entries.isEmpty else { return false }
        var next: [Lane: UInt64] = [:]
        for advance in ancestors {
            next[Lane(sender: advance.sender, number: advance.lane)] = advance.nextSequence
        }
        let isHeadOffered = ready.contains(since: oldestView) { head in
            head.deadline >= height && next[head.lane] ?? 0 <= head.sequence
        }
        if isHeadOffered { return true }
        // Where the ancestors have moved a lane on, it continues from there.
        return ancestors.contains { advance in
            let lane = Lane(sender: advance.sender, number: advance.lane)
            guard let queue = lanes[lane], let expected = next[lane], expected > queue.next,
                let entry = waiting(in: queue, at: expected)
            else { return false }
            return entry.deadline >= height && view(of: entry) >= oldestView
        }
    }

    /// Views begin anew: what waits counts as if it had come in the first one.
    public mutating func beginEpoch() {
        firstOfEpoch = nextArrival
        ready.beginEpoch()
    }

    /// Lets go of what a finalized block contains and of what has waited long enough.
    ///
    /// - Parameter isWritten: whether the disk has the block already.
    /// - Complexity: O(transactions that go), and heights since the last block.
    public mutating func blockFinalized(
        _ transactions: [SignedTransaction], height: Height, isWritten: Bool = false
    ) {
        self.height = max(self.height, height)
        if !isWritten { departures.finalized(transactions, at: height) }
        recent.insert(contentsOf: transactions.map(\.id))
        var moved: [Lane] = []
        for signed in transactions {
            let content = signed.transaction
            let lane = Lane(sender: content.sender, number: content.lane)
            final.advance(lane, by: content, at: height)
            // A lane that moves on gives a gap further behind its time anew.
            if unlist(signed.id) != nil, gaps.missing(in: lane) != nil { noteGap(in: lane) }
            for id in lanes[lane]?.advance(to: content.sequence &+ 1) ?? [] {
                remove(id, .replaced(by: signed.id, isFinal: true))
            }
            noteGap(in: lane)
            moved.append(lane)
        }
        // A lane gets its new head once, however many of its transactions the block has.
        for lane in moved { noteHead(of: lane) }
        while expiredTo < height {
            expiredTo = deadlines.isEmpty ? height : expiredTo.advanced(by: 1)
            for id in deadlines.ids(at: expiredTo) {
                remove(id, departure(atDeadlineOf: id))
            }
        }
        closeGaps(at: height)
        sweepOrder()
    }

    private func departure(atDeadlineOf id: Digest) -> Departure? {
        guard let entry = entries[id] else { return nil }
        let validUntil = entry.transaction.value.transaction.validUntil
        return entry.deadline < validUntil
            ? .dropped(.waitedTooLong(heights: limits.heights)) : .expired(validUntil: validUntil)
    }

    /// Lets go of what has waited too long for a sequence that is missing.
    private mutating func closeGaps(at height: Height) {
        for lane in gaps.due(at: height) {
            guard let missing = gaps.missing(in: lane), let queue = lanes[lane] else { continue }
            for (sequence, id) in queue.waiting.reversed() where sequence > missing {
                remove(id, .dropped(.missingSequence(missing)))
            }
        }
    }

    /// The disk has the final blocks up to a height, so that it can tell of what they contain.
    public mutating func blocksWritten(through height: Height) {
        departures.written(through: height)
    }

    private mutating func sweepOrder() {
        bulky.sweep(live: bulkyCount) { [entries] in entries[$0.id]?.arrival == $0.arrival }
        order.sweep(live: entries.count) { [entries] in entries[$0.id]?.arrival == $0.arrival }
    }

    /// Lets go of transactions that the ledger refused while a block was built.
    public mutating func drop(_ ids: [Digest]) {
        for id in ids {
            remove(id, .dropped(.refused))
        }
        sweepOrder()
    }

    /// Lets go of what has lost its right or its money, so that it holds no sequence against the
    /// account's owner. Other refusals may come of a state that lags behind the pool.
    public mutating func drop(_ id: Digest, for rejection: Rejection) {
        guard let departure = Departure(rejection) else { return }
        spare(id, departure)
        sweepOrder()
    }

    /// Entries of the best offers, at most so many as are looked at after one block.
    func first(where isWanted: (Entry) -> Bool) -> [SignedTransaction] {
        var found: [SignedTransaction] = []
        for place in order.places where found.count < limits.perAccount {
            guard let entry = entries[place.id], entry.arrival == place.arrival else { continue }
            if isWanted(entry) { found.append(entry.transaction.value) }
        }
        return found
    }

    /// How many places the order of prices has, the stale ones with them.
    var placeCount: Int { order.places.count }

    /// Whether index, queues, order and counts describe the same transactions; for tests.
    public var isConsistent: Bool {
        let live = order.places.filter { entries[$0.id]?.arrival == $0.arrival }
        guard live.count == entries.count, Set(live.map(\.id)).count == entries.count else {
            return false
        }
        var bytes = 0
        for rank in live {
            guard let entry = entries[rank.id] else { return false }
            bytes += entry.bytes
            guard let queue = lanes[entry.lane],
                queue.waiting.filter({ $0.id == rank.id }).count == 1
            else { return false }
        }
        let heads = entries.values.count { $0.sequence == lanes[$0.lane]?.next }
        guard heads == ready.count, lanes.allSatisfy({ $1.readyID == ready.head(of: $0) })
        else { return false }
        guard lanes.allSatisfy({ $0.value.missing == gaps.missing(in: $0.key) }) else {
            return false
        }
        return bytes == byteCount && deadlines.count == entries.count
            && bulkyCount == entries.values.count(where: \.isBulky)
            && reserve.count == entries.values.count(where: reserve.holds)
            && entries.values.allSatisfy { $0.deadline > expiredTo }
    }
}
