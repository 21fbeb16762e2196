import API
import Chain
import Testing

@testable import OperatorCommands

@Suite struct JoinProgressTests {
    @Test func `the time that is left counts the blocks that the chain makes meanwhile`() {
        var progress = JoinProgress()
        let first = progress.line(.blocks(Height(1_000), of: Height(3_000)), atMilliseconds: 0)
        #expect(first == "[------------] block 1000 of 3000")
        let second = progress.line(.blocks(Height(1_600), of: Height(3_200)), atMilliseconds: 2_000)
        #expect(second == "[###---------] block 1600 of 3200, 300/s, 8 s left")
    }

    @Test func `a node that gains nothing names no time`() {
        var progress = JoinProgress()
        _ = progress.line(.blocks(Height(10), of: Height(20)), atMilliseconds: 0)
        let line = progress.line(.blocks(Height(20), of: Height(40)), atMilliseconds: 1_000)
        #expect(line.hasSuffix("of 40, 10/s"))
    }

    @Test func `the speed of chunks is not that of the blocks before them`() {
        var progress = JoinProgress()
        func snapshot(_ count: Int) -> JoinProgress.Stage {
            .snapshot(SnapshotProgress(height: Height(9_000), fetched: count, chunks: 400))
        }
        _ = progress.line(.blocks(Height(1), of: Height(9_100)), atMilliseconds: 0)
        _ = progress.line(snapshot(100), atMilliseconds: 1_000)
        #expect(
            progress.line(snapshot(102), atMilliseconds: 2_000)
                == "[###---------] snapshot 9000: chunk 102 of 400, 2/s, 2 min left")
    }

    @Test func `a height that a peer makes up traps nothing`() {
        var progress = JoinProgress()
        _ = progress.line(.blocks(Height(1), of: Height(.max)), atMilliseconds: 0)
        let line = progress.line(.blocks(Height(2), of: Height(.max)), atMilliseconds: 1_000)
        #expect(line.hasSuffix(" h left"))
    }
}
