import Chain
import Cryptography
import Ledger
import Testing
import Texts

@testable import Node
@testable import Replica

/// What the pool and the node refuse has codes that clients compare, and words in `Sentences`.
@Suite struct RefusalTests {
    typealias Sample = (refusal: Refusal, code: String, mayBeCuredByWaiting: Bool)

    private static let hash = Digest(.block, [1])
    private static let all: [Sample] = ofPool + ofDepartures + ofNode

    private static let ofPool: [Sample] = [
        (MempoolError.known.refusal, "tx.known", false),
        (MempoolError.sequenceTooLow(next: 3).refusal, "tx.sequence_too_low", false),
        (MempoolError.sequenceTooFarAhead(next: 3).refusal, "tx.sequence_too_far", true),
        (MempoolError.laneFull(limit: 4).refusal, "pool.lane_full", true),
        (MempoolError.accountFull(limit: 4).refusal, "pool.account_full", true),
        (MempoolError.feesExceedBalance.refusal, "pool.fees_exceed_balance", true),
        (MempoolError.sourceFull.refusal, "pool.source_full", true),
        (MempoolError.replacementUnderpriced.refusal, "pool.replacement_underpriced", false),
        (MempoolError.poolFull.refusal, "pool.full", true),
        (expired, "tx.expired", false),
    ]
    private static let ofDepartures: [Sample] = [
        (Departure.expired(validUntil: Height(5)).refusal, "tx.expired", false),
        (Departure.replaced(by: hash, isFinal: false).refusal, "tx.replaced", true),
        (Departure.replaced(by: hash, isFinal: true).refusal, "tx.superseded", false),
        (Departure.dropped(.missingSequence(1)).refusal, "tx.dropped", true),
        (Departure.lostRight(Address(words: hash.words)).refusal, "tx.wrong_signers", false),
        (Departure.dropped(.outbid).refusal, "tx.dropped", true),
        (Departure.dropped(.waitedTooLong(heights: 9)).refusal, "tx.dropped", true),
        (Departure.dropped(.refused).refusal, "tx.dropped", true),
    ]
    private static let ofNode: [Sample] = [
        (.busy, "pool.busy", true),
        (BrokenInvariant.refusal, "node.broken_invariant", false),
        (.stopping, "node.stopping", true),
        (.halted(in: Epoch(2)), "node.halted", false),
        (.haltHeight(Height(7)), "node.halt_height", false),
        (.outdated(ProtocolVersion(number: 9, hash: hash, since: .zero)), "node.outdated", false),
    ]
    private static let expired =
        MempoolError.expired(validUntil: Height(5), height: Height(5)).refusal

    /// With the names of the facts in their places.
    private static func words(_ refusal: Refusal) -> (text: String, hint: String)? {
        Sentences.find(refusal.reason) { refusal.reason[$0.name] == nil ? nil : $0.name }
    }

    @Test func `every refusal keeps its code, and whether waiting may cure it`() {
        for sample in Self.all {
            #expect(sample.refusal.code == sample.code)
            #expect(
                sample.refusal.mayBeCuredByWaiting == sample.mayBeCuredByWaiting, "\(sample.code)")
        }
    }

    @Test func `every refusal has a sentence of its own and says what can be done`() throws {
        var sentences: Set<String> = []
        for sample in Self.all {
            let words = try #require(Self.words(sample.refusal), "\(sample.refusal)")
            #expect(words.text.last == ".", "\(sample.code)")
            #expect(words.hint.last == ".", "\(sample.code)")
            sentences.insert(words.text)
        }
        #expect(sentences.count == Self.all.count)
    }

    @Test func `every sentence is of a refusal that exists`() {
        let used = Self.all.compactMap { Self.words($0.refusal)?.text }
        for entry in Sentences.ofNode.entries {
            let text = entry.sentence.text { $0.name } ?? ""
            #expect(used.contains(text), "\(entry.code)")
        }
    }

    @Test func `the pool says of an expired transaction what the ledger would say`() {
        #expect(Self.expired == Refusal(.expired(validUntil: Height(5), height: Height(6))))
    }
}
