import Chain
import Mutants

/// What an engine has recorded, and the effects that wait until the record is durable
/// (<doc:VoteDurability#Write-ordering>, I3): a vote that left before would be
/// forgotten in a crash, and the next one could contradict it.
struct Outbox: Sendable {
    /// The number of the last record of the log.
    private(set) var appended: UInt64 = 0
    /// Up to here the log is durable.
    private(set) var synced: UInt64 = 0
    /// Of this step, not given to the log yet.
    private var records: [SafetyRecord] = []
    /// Ascending by the record that they wait for.
    private var waiting: [(sequence: UInt64, effect: Effect)] = []
    /// What leaves as this step ends.
    private var ready: [Effect] = []

    var waitingCount: Int { waiting.count }

    /// After a start the log goes on behind its last record.
    mutating func resume(after sequence: UInt64) {
        precondition(appended == 0 && records.isEmpty, "a log is taken up once, and first")
        appended = sequence
        synced = sequence
    }

    /// Appends a record to the log; the number that makes it durable.
    mutating func record(_ record: SafetyRecord) -> UInt64 {
        records.append(record)
        appended += 1
        return appended
    }

    mutating func noteDurable(through sequence: UInt64) {
        synced = min(appended, max(synced, sequence))
    }

    mutating func add(_ effect: Effect) {
        ready.append(effect)
    }

    /// Adds an effect as soon as the records up to `sequence` are durable.
    mutating func add(_ effect: Effect, after sequence: UInt64) {
        precondition(sequence <= appended, "I3: the records of an effect precede it")
        if sequence <= synced || Mutant.isActive(.actsBeforeSync) {
            ready.append(effect)
            return
        }
        let index = waiting.lastIndex { $0.sequence <= sequence }.map { $0 + 1 } ?? 0
        waiting.insert((sequence, effect), at: index)
    }

    /// Takes back the votes that were not signed yet.
    mutating func dropVotes() {
        waiting.removeAll { waiting in
            if case .sign = waiting.effect { true } else { false }
        }
    }

    /// Takes back everything that waits.
    mutating func dropWaiting() {
        waiting.removeAll()
    }

    /// Gives the step's records to the log, and lets out what is durable by now.
    mutating func settle() {
        if !records.isEmpty {
            ready.append(.persist(records, sequence: appended))
            records.removeAll(keepingCapacity: true)
        }
        let released = waiting.prefix { $0.sequence <= synced }
        ready.append(contentsOf: released.lazy.map(\.effect))
        waiting.removeFirst(released.count)
    }

    mutating func empty(into effects: inout [Effect]) {
        effects.append(contentsOf: ready)
        ready.removeAll(keepingCapacity: true)
    }
}
