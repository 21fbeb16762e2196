import Synchronization

/// What the targets have executed in this process, for the report of an unguided run.
enum FuzzCounts {
    private static let counts = Mutex<[String: Int]>([:])

    static var all: [(key: String, value: Int)] {
        counts.withLock { $0.sorted { $0.key < $1.key } }
    }

    static func add(_ count: Int, _ name: String) {
        counts.withLock { $0[name, default: 0] += count }
    }
}
