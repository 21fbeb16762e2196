import Dispatch
import TestScale
import Testing

@testable import Node

@Suite(.live) struct WorkQueueTests {
    @Test func `one worker does every job once and in order, also after a pause`() async {
        let queue = WorkQueue(on: .global(), workersMax: 1)
        for count in [500, 1, 20] {
            let (done, continuation) = AsyncStream<Int>.makeStream()
            for number in 0..<count { queue.add { continuation.yield(number) } }
            queue.add { continuation.finish() }
            var numbers: [Int] = []
            for await number in done { numbers.append(number) }
            #expect(numbers == Array(0..<count))
        }
    }
}
