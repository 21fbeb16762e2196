import Cryptography
import Testing

@Suite struct RecentDigestsTests {
    @Test(arguments: [1, 8, 21]) func `exactly the last digests are remembered`(capacity: Int) {
        let digests = (0..<100 as Range<UInt8>).map { Digest(.block, [$0]) }
        var recent = RecentDigests(capacity: capacity)
        for (index, digest) in digests.enumerated() {
            recent.insert(digest)
            recent.insert(digest)
            #expect(digests.filter(recent.contains) == Array(digests[...index].suffix(capacity)))
        }
    }
}
