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

    @Test(arguments: [1, 8, 21]) func `many at once are as one after the other`(capacity: Int) {
        let digests = (0..<100 as Range<UInt8>).map { Digest(.block, [$0]) }
        var recent = RecentDigests(capacity: capacity)
        #expect(!recent.contains(each: digests).contains(true))
        for end in stride(from: 10, through: 100, by: 10) {
            recent.insert(contentsOf: Array(digests[end - 10..<end]))
            let kept = end - capacity..<end
            #expect(recent.contains(each: digests) == digests.indices.map { kept.contains($0) })
        }
    }
}
