import Chain
import Cryptography
import Testing

@testable import Node

@Suite struct KnownKeysTests {
    private struct Vote {
        static let message: [UInt8] = [1, 2, 3]
        let key: PublicKey
        let signature: Signature

        init(_ index: Int) {
            let key = SigningKey(seed: [UInt8](repeating: UInt8(index), count: 32))
            self.key = key.publicKey
            signature = key.sign(Vote.message)
        }

        func isValid(by keys: KnownKeys) -> Bool {
            keys.isValid(signature, Vote.message, key)
        }
    }

    @Test func `a signature has the same answer whenever it comes`() {
        let check = KnownKeys().check
        let vote = Vote(1)
        for _ in 0..<4 {
            #expect(check.isValid(vote.signature, Vote.message, vote.key))
            #expect(!check.isValid(vote.signature, [1, 2], vote.key))
            #expect(!check.isValid(vote.signature, Vote.message, Vote(2).key))
        }
    }

    @Test func `a key gets its table when it comes again after a valid signature`() {
        let keys = KnownKeys()
        let vote = Vote(1)
        for _ in 0..<3 {
            #expect(!keys.isValid(vote.signature, [], vote.key))
        }
        for count in [0, 1, 1] {
            #expect(vote.isValid(by: keys))
            #expect(keys.count == count)
        }
    }

    @Test func `a key that comes often keeps its table, and two generations are the most`() {
        let keys = KnownKeys(capacity: 4)
        let often = Vote(0)
        for index in 1...40 {
            for vote in [Vote(index), often] {
                #expect(vote.isValid(by: keys) && vote.isValid(by: keys))
            }
            #expect(keys.table(of: often.key) != nil)
            #expect((min(index + 1, 4)...8).contains(keys.count))
        }
    }

    @Test func `keys that are too many for the tables cost none`() {
        let keys = KnownKeys(capacity: 4)
        let votes = (0..<9).map(Vote.init)
        for _ in 0..<5 {
            #expect(votes.allSatisfy { $0.isValid(by: keys) })
        }
        #expect(keys.count == 0)
    }

    @Test func `signatures of known and of new keys have their answers in order`() {
        let keys = KnownKeys()
        for index in [1, 1, 4, 4] { #expect(Vote(index).isValid(by: keys)) }
        let cases = [
            (0, true), (1, false), (2, false), (4, true), (0, true), (1, true), (0, false),
        ]
        let signed = cases.map { index, isValid in
            SignedMessage(
                Vote(index).signature, of: isValid ? Vote.message : [], by: Vote(index).key)
        }
        #expect(keys.areValid(signed) == cases.map(\.1))
        #expect(keys.areValid([]) == [])
    }
}
