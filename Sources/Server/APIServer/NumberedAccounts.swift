import Cryptography
import Metering
import Synchronization

/// Finds the number of a stream or invitation from its address, which is a hash.
final class NumberedAccounts: Sendable {
    private let module: UInt16
    /// Only the newest are indexed, because anybody can create invitations.
    private let capacity: UInt64
    private let index = Mutex((last: UInt64(0), numbers: [Address: UInt64]()))

    init(module: UInt16, capacity: UInt64 = 100_000) {
        (self.module, self.capacity) = (module, capacity)
    }

    /// - Parameter last: the highest number that the chain has assigned.
    func number(of account: Address, through last: UInt64) -> UInt64? {
        index.withLock { index in
            if last > index.last, last - index.last > capacity { index = (last - capacity, [:]) }
            while index.last < last {
                WorkMeter.charge(1, .row)
                index.last += 1
                index.numbers[Address(module: module, number: index.last)] = index.last
                guard index.last > capacity else { continue }
                index.numbers[Address(module: module, number: index.last - capacity)] = nil
            }
            return index.numbers[account]
        }
    }
}
