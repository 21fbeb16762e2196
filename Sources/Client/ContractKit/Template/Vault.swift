/// Keeps tokens until a date, and then gives them back to their owner.
@main enum Vault: Contract {
    struct Lock: Value {
        var owner: Address, asset: Asset, amount: Amount, until: UInt64
        static var type: StaticString { "owner: address, asset: asset, amount: u64, until: u64" }
    }

    // The chain stores each under its number. The global is 0 until a method writes it.
    static let last = Global<UInt64>(0, 0)
    static let locks = Table<UInt64, Lock>(1)

    /// Locks the caller's payment until a date in milliseconds, and returns the lock's number.
    static func lock(asset: Asset, until: UInt64) throws(Failure) -> UInt64 {
        try require(paid(asset) > 0, "pay what you want to lock")
        let id = last.value + 1
        last.value = id
        locks[id] = Lock(owner: caller, asset: asset, amount: paid(asset), until: until)
        return id
    }

    static func unlock(id: UInt64) throws(Failure) {
        let lock = try lockOf(id: id)
        try require(lock.owner == caller, "the lock is not yours")
        try require(date >= lock.until, "the lock has not ended yet")
        // The chain returns the entry's deposit to the caller who removes it.
        locks[id] = nil
        pay(lock.amount, lock.asset, to: caller)
    }

    static func lockOf(id: UInt64) throws(Failure) -> Lock {
        guard let lock = locks[id] else { throw Failure("there is no such lock") }
        return lock
    }

    static func methods(_ m: inout Methods) {
        m.add("lock", "asset", "until", lock)
        m.add("unlock", "id", unlock)
        m.add("lockOf", "id", lockOf)
    }
}
