import Chain
import Cryptography
import Testing

@testable import Host

@Suite struct ReplayWindowTests {
    private static let unbonding = 21 * Milliseconds.day

    /// A snapshot every 10,000 blocks for 100 days, on an idle chain and on a busy one.
    @Test(arguments: [5_000, 500] as [UInt64])
    func `a few snapshots reach every block of the unbonding period`(blockTime: UInt64) throws {
        var kept: [BlockSummary] = []
        for height in stride(from: 10_000, to: 100 * Milliseconds.day / blockTime, by: 10_000) {
            let head = BlockSummary(
                hash: .zero, height: Height(height), view: .zero,
                timestamp: Timestamp(height * blockTime))
            kept.append(head)
            let window = ReplayWindow(head: head, lowest: Height(1), milliseconds: Self.unbonding)
            let bases = window.bases(among: kept) + kept.suffix(2).map(\.height)
            kept.removeAll { !bases.contains($0.height) }
            let reach = (height - (try #require(kept.first)).height.value) * blockTime
            #expect(kept.count <= 6)
            #expect(reach >= min(Self.unbonding, (height - 10_000) * blockTime))
            #expect(reach < Self.unbonding + 8 * Milliseconds.day)
        }
    }

    @Test func `a snapshot without its following blocks is no base`() {
        let blocks = [10_000, 50_000].map {
            BlockSummary(hash: .zero, height: Height($0), view: .zero, timestamp: Timestamp($0))
        }
        let window = ReplayWindow(
            head: blocks[1], lowest: Height(50_001), milliseconds: Self.unbonding)
        #expect(window.bases(among: blocks) == [Height(50_000)])
    }
}
