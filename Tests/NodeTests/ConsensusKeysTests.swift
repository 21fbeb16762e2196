import Chain
import Consensus
import Cryptography
import Synchronization
import Testing

@testable import Node

@Suite struct ConsensusKeysTests {
    /// The seed of the key that waits in the home, which a running node finds as well.
    private final class Waiting: Sendable {
        let seed = Mutex<UInt8?>(nil)

        func read() -> [ConsensusKey] {
            [1, seed.withLock { $0 }].compactMap { $0 }.map {
                ConsensusKey(TestNetwork.consensusKey($0))
            }
        }
    }

    private static func instance(_ epoch: UInt64, _ seats: [UInt8]) throws -> Instance {
        Instance(
            chainID: try #require(ChainID("keys")), epoch: Epoch(epoch),
            base: BlockSummary(
                hash: Digest(.block, [UInt8(epoch)]), height: Height(10 * epoch), view: .zero,
                timestamp: Timestamp(1)),
            validators: try ValidatorSet(
                seats.map { Validator(key: TestNetwork.consensusKey($0).publicKey, power: 1) }),
            boundary: Height(10 * epoch + 10), previousSeed: epoch == 0 ? nil : .zero,
            revision: .newest)
    }

    @Test func `a rotated key signs from the epoch on that knows it, without a new start`() throws {
        let waiting = Waiting()
        let keys = ConsensusKeys { (waiting.read(), nil) }
        let epochs = try [[1, 5], [1, 5], [2, 5], [5], [3, 5]].enumerated().map {
            try Self.instance(UInt64($0), $1)
        }
        func signer(_ epoch: Int) -> PublicKey? {
            guard let signature = keys.sign([7], in: epochs[epoch].id) else { return nil }
            return (1...3 as ClosedRange<UInt8>).map { TestNetwork.consensusKey($0).publicKey }
                .first { $0.isValid(signature, for: [7]) }
        }
        let expected = (1...3 as ClosedRange<UInt8>).map { TestNetwork.consensusKey($0).publicKey }
        keys.begin(epochs[0])
        #expect(signer(0) == expected[0])
        waiting.seed.withLock { $0 = 2 }
        keys.begin(epochs[1])
        #expect(signer(1) == expected[0])
        keys.begin(epochs[2])
        #expect(signer(2) == expected[1])
        // A vote of the epoch before may still be under way.
        #expect(signer(1) == expected[0])
        keys.begin(epochs[3])
        #expect(keys.key(in: epochs[3].id) == nil)
        #expect(signer(3) == nil)
        // The old key was put away, and the next rotation has brought another one.
        waiting.seed.withLock { $0 = 3 }
        keys.begin(epochs[4])
        #expect(signer(4) == expected[2])
        #expect(keys.publicKeys == [expected[2], expected[1], expected[0]])
    }
}
