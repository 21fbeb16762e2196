import Chain
import Cryptography
import Foundation
import Harness
import Ledger
import StateTree

/// What one core does in this process: the limits of this very machine.
enum CoreFigures {
    static func measure(isQuick: Bool, into report: inout Report) {
        let time: Int64 = isQuick ? 1_000_000 : 4_000_000
        report.add(
            "signature verifications/s", verificationsPerSecond(for: time), "1/s",
            "one core, Ed25519 of 200 B messages")
        report.add(
            "verifications of a known key/s",
            verifications(time) { key in
                let table = KeyTable(key)
                return { table?.isValid($0, for: $1) ?? false }
            }, "1/s", "the same with a table of the key's multiples")
        report.add(
            "verifications of P-256/s", verifications(time, check: p256), "1/s",
            "one core, from the compressed key")
        report.add(
            "tree update", thousandths: tree(time, keys: isQuick ? 20_000 : 200_000), digits: 2,
            "µs/key", "one core, 1,000 keys a block of \(isQuick ? "20,000" : "200,000")")
        report.add(
            "ledger transfers/s", ledger(time), "1/s",
            "one core, blocks of 1,000 from 1,000 accounts, tree included")
    }

    /// By libsodium: the measure of a machine, against which the other figures are held.
    static func verificationsPerSecond(for microseconds: Int64 = 1_000_000) -> Int64 {
        verifications(microseconds) { key in { key.isValid($0, for: $1) } }
    }

    /// Checks one known signature in place of each sample: the project signs with no such key.
    private static func p256(_: PublicKey) -> (Signature, [UInt8]) -> Bool {
        let key = P256Key(hex: "03cc75768485d387ece3eea0094ba33d98adb0998fc021db52eff06491440c1643")
        let signature = Signature(
            hex: "ed7fa7c658f552d0e4eb258fbdb88be0a010df52eae6a5786edbad5da5427f2a"
                + "35cd35684f15098c54598473232a8bc3ae0e05c5e639d0c8af5fc6bc3a2edcd3")
        guard let key, let signature else { preconditionFailure("both are hexadecimal") }
        return { _, _ in key.isValid(signature, for: Array(0..<32)) }
    }

    private static func verifications(
        _ time: Int64, check: (PublicKey) -> (Signature, [UInt8]) -> Bool
    ) -> Int64 {
        let key = SigningKey(seed: [UInt8](repeating: 7, count: 32))
        let samples = (0..<64).map { index in
            let message = [UInt8](repeating: UInt8(index), count: 200)
            return (message: message, signature: key.sign(message))
        }
        let isValid = check(key.publicKey)
        let (watch, before) = (Stopwatch(), threadMicroseconds)
        var count = 0
        while watch.microseconds < time {
            for sample in samples {
                precondition(
                    isValid(sample.signature, sample.message), "an own signature is valid")
            }
            count += samples.count
        }
        return perSecond(count, threadMicroseconds - before)
    }

    /// CPU time, which excludes waiting for a core during a simultaneous benchmark.
    private static var threadMicroseconds: Int64 {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000
    }

    /// Nanoseconds for each key, which are thousandths of a microsecond.
    private static func tree(_ time: Int64, keys count: Int) -> Int64 {
        func key(_ index: Int) -> [UInt8] {
            [3, 0] + Digest(.stateKey, withUnsafeBytes(of: UInt64(index)) { Array($0) }).bytes
        }
        let keys = (0..<count).map(key).sorted { $0.lexicographicallyPrecedes($1) }
        var state = MemoryState()
        let first = keys.map { StateWrite(key: $0, value: [UInt8](repeating: 1, count: 40)) }
        state.apply(StateTree.apply(first, version: 0, over: state))
        var numbers = SplitMix(seed: 1)
        var version: UInt64 = 0
        var spent: Int64 = 0
        var updated = 0
        while spent < time {
            version += 1
            var chosen: Set<Int> = []
            while chosen.count < 1_000 {
                chosen.insert(numbers.below(count))
            }
            let value = [UInt8](repeating: UInt8(truncatingIfNeeded: version &+ 1), count: 40)
            let writes = chosen.sorted().map { StateWrite(key: keys[$0], value: value) }
            let watch = Stopwatch()
            let changes = StateTree.apply(writes, version: version, over: state)
            spent += watch.microseconds
            updated += writes.count
            state.apply(changes)
        }
        return spent * 1_000 / Int64(updated)
    }

    private static func ledger(_ time: Int64) -> Int64 {
        var chain = LedgerChain(accounts: 1_000)
        var transfers = Transfers(genesis: chain.genesis, accounts: chain.accounts)
        var spent: Int64 = 0
        var count = 0
        // The chain stays in its first epoch, so that the figure is that of transfers alone.
        while spent < time, chain.height < chain.genesis.parameters.epochLength - 1 {
            let block = transfers.next(1_000, isSigned: false)
            spent += chain.append(block, after: 100).time / 1_000
            count += block.count
        }
        return perSecond(count, spent)
    }
}
