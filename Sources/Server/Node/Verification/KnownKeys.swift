import Chain
import Cryptography
import Synchronization

/// Ed25519 that is faster for keys that come again: most senders do, and validators vote in every
/// view.
///
/// A key gets its table (`KeyTable`) when another signature follows a valid one, since making it
/// costs more than it saves on one signature. Only what libsodium refuses as well is refused, so
/// that no mistake in the tables can make this node refuse what others accept. Debug builds ask
/// libsodium about every result of a table.
final class KnownKeys: Sendable {
    private struct Tables {
        var young: [PublicKey: KeyTable] = [:]
        var old: [PublicKey: KeyTable] = [:]
    }

    private let capacity: Int
    private let tables = Mutex(Tables())
    /// The keys of valid signatures that had no table. Not more of them than tables: a key that
    /// comes too seldom to keep its table would get one in vain each time.
    private let seen: SignatureCache

    /// Keeps the tables of at least the last `capacity` keys and of at most twice as many, of 12 KB
    /// each.
    init(capacity: Int = 4_096) {
        self.capacity = capacity
        seen = SignatureCache(capacity: capacity)
    }

    var check: SignatureCheck {
        SignatureCheck { [self] signature, message, key in isValid(signature, message, key) }
    }

    /// How many keys have a table.
    var count: Int {
        tables.withLock { tables in
            tables.young.count + tables.old.keys.count { tables.young[$0] == nil }
        }
    }

    func isValid(_ signature: Signature, _ message: [UInt8], _ key: PublicKey) -> Bool {
        areValid([SignedMessage(signature, of: message, by: key)])[0]
    }

    /// An answer for each, in order.
    func areValid(_ all: [SignedMessage]) -> [Bool] {
        var answers = [Bool](repeating: false, count: all.count)
        var (places, tables) = ([Int](), [KeyTable]())
        // Threads that took the lock for every key would keep meeting there.
        let young = self.tables.withLock { tables in all.map { tables.young[$0.key] } }
        for (place, signed) in all.enumerated() {
            if let table = young[place] ?? table(of: signed.key) ?? newTable(for: signed.key) {
                places.append(place)
                tables.append(table)
            } else if signed.isValid {
                answers[place] = true
                seen.insert(Digest(words: signed.key.words))
            }
        }
        let known = places.count == all.count ? all : places.map { all[$0] }
        for (place, isValid) in zip(places, KeyTable.areValid(known, by: tables)) {
            assert(isValid == all[place].isValid, "a table follows the rule: \(all[place])")
            answers[place] = isValid || all[place].isValid
        }
        return answers
    }

    func table(of key: PublicKey) -> KeyTable? {
        tables.withLock { tables in
            if let table = tables.young[key] { return table }
            guard let table = tables.old[key] else { return nil }
            insert(table, for: key, into: &tables)
            return table
        }
    }

    private func newTable(for key: PublicKey) -> KeyTable? {
        guard seen.contains(Digest(words: key.words)), let table = KeyTable(key) else {
            return nil
        }
        tables.withLock { insert(table, for: key, into: &$0) }
        return table
    }

    private func insert(_ table: KeyTable, for key: PublicKey, into tables: inout Tables) {
        tables.young[key] = table
        guard tables.young.count >= capacity else { return }
        tables.old = tables.young
        tables.young = [:]
    }
}
