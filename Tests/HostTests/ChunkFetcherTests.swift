import Consensus
import Cryptography
import Testing

@testable import Host

@Suite struct ChunkFetcherTests {
    private static let set = Digest(.snapshot, [1])
    private static let all = ChunkBitmap(0..<20)
    private static let peers = (0..<6).map { PublicKey([UInt8](repeating: $0, count: 32)) }

    private static func at(_ milliseconds: UInt64) -> Instant {
        Instant.zero.advanced(byMilliseconds: milliseconds)
    }

    /// So many peers that have said at the moment zero what they hold.
    private static func fetcher(peers count: Int, holding held: ChunkBitmap = all) -> ChunkFetcher {
        var fetcher = ChunkFetcher(seed: 1)
        fetcher.want(set, count: 20, held: ChunkBitmap())
        for peer in peers.prefix(count) { fetcher.connect(peer) }
        for (question, peer) in fetcher.questions(at: .zero) {
            #expect(question.index == nil)
            fetcher.told(held, of: set, by: peer, at: .zero)
        }
        return fetcher
    }

    @Test func `four chunks are asked for at once, each of another peer`() {
        var fetcher = Self.fetcher(peers: 6)
        let questions = fetcher.questions(at: Self.at(100))
        #expect(Set(questions.compactMap(\.0.index)).count == 4)
        #expect(Set(questions.map(\.to)).count == 4)
        #expect(fetcher.questions(at: Self.at(200)).isEmpty)
    }

    @Test func `each chunk is asked for once, and no faster than the channel takes`() {
        var fetcher = Self.fetcher(peers: 1)
        var asked: [Int?] = []
        for now in (0..<1_000).map(Self.at) {
            for (question, peer) in fetcher.questions(at: now) {
                asked.append(question.index)
                fetcher.took(from: peer, at: now)
            }
        }
        #expect(asked.count == 15)
        #expect(Set(asked).count == 15)
    }

    @Test func `a peer is asked only for what it holds`() {
        var fetcher = Self.fetcher(peers: 1, holding: ChunkBitmap([7]))
        #expect(fetcher.questions(at: Self.at(100)).map(\.0.index) == [7])
        #expect(fetcher.awaits(7, of: Self.set, from: Self.peers[0]))
        #expect(!fetcher.awaits(8, of: Self.set, from: Self.peers[0]))
        #expect(!fetcher.awaits(7, of: Self.set, from: Self.peers[1]))
    }

    @Test func `a peer that has nothing is asked again after a pause that doubles`() {
        var fetcher = Self.fetcher(peers: 1, holding: ChunkBitmap())
        var seconds: [UInt64] = []
        for second in 1...UInt64(200) where !fetcher.questions(at: Self.at(1_000 * second)).isEmpty
        {
            seconds.append(second)
            fetcher.told(
                ChunkBitmap(), of: Self.set, by: Self.peers[0], at: Self.at(1_000 * second))
        }
        #expect(seconds == [1, 3, 7, 15, 31, 63, 123, 183])
    }

    @Test func `a silent peer has ten seconds, and then a rest that doubles`() {
        var fetcher = Self.fetcher(peers: 1)
        let seconds = (1...UInt64(200)).filter {
            !fetcher.questions(at: Self.at(1_000 * $0)).isEmpty
        }
        #expect(seconds == [1, 31, 81, 171])
    }

    @Test func `a peer that sent a wrong chunk rests for an hour, also if it comes anew`() {
        var fetcher = Self.fetcher(peers: 1)
        _ = fetcher.questions(at: Self.at(100))
        fetcher.refused(from: Self.peers[0], at: Self.at(100))
        fetcher.disconnect(Self.peers[0])
        fetcher.connect(Self.peers[0])
        #expect(fetcher.questions(at: Self.at(3_600_099)).isEmpty)
        #expect(fetcher.questions(at: Self.at(3_600_100)).count == 1)
    }

    @Test func `peers that have given nothing get half of the places beside one that has`() {
        var fetcher = Self.fetcher(peers: 6)
        for (_, peer) in fetcher.questions(at: Self.at(100)).dropFirst() {
            fetcher.disconnect(peer)
            fetcher.connect(peer)
        }
        fetcher.took(from: Self.peers[0], at: Self.at(200))
        for (question, peer) in fetcher.questions(at: Self.at(200)) where question.index == nil {
            fetcher.told(Self.all, of: Self.set, by: peer, at: Self.at(200))
        }
        #expect(fetcher.questions(at: Self.at(300)).isEmpty)
        fetcher.took(from: Self.peers[0], at: Self.at(400))
        #expect(fetcher.questions(at: Self.at(400)).map(\.to) == [Self.peers[0]])
    }

    @Test func `the peer that answered fastest is asked first`() {
        var fetcher = Self.fetcher(peers: 5)
        _ = fetcher.questions(at: Self.at(100))
        fetcher.took(from: Self.peers[0], at: Self.at(9_000))
        fetcher.took(from: Self.peers[1], at: Self.at(200))
        #expect(fetcher.questions(at: Self.at(9_000)).map(\.to) == [Self.peers[1], Self.peers[0]])
    }
}
