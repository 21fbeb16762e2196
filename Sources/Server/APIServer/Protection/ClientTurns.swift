import Discovery
import Synchronization

/// Lets each client compute one response at a time, in order of arrival.
///
/// A request's cost is known only afterwards. Without turns, a client could start a thousand
/// expensive requests before paying for one, and everyone else would queue after them.
final class ClientTurns: Sendable {
    private struct Line {
        var openCount = 0
        var isTaken = false
        var waiting: [CheckedContinuation<Void, Never>] = []
    }

    private let lines = Mutex<[IPAddress: Line]>([:])

    /// Counts an open request, unless the client has `limit` of them.
    func open(for client: IPAddress, limit: Int) -> Bool {
        lines.withLock { lines in
            guard lines[client]?.openCount ?? 0 < limit else { return false }
            lines[client, default: Line()].openCount += 1
            return true
        }
    }

    func close(for client: IPAddress) {
        lines.withLock { lines in
            lines[client]?.openCount -= 1
            if lines[client]?.openCount == 0 { lines[client] = nil }
        }
    }

    /// Waits for the turn of an open request.
    func begin(for client: IPAddress) async {
        await withCheckedContinuation { continuation in
            let isFree = lines.withLock { lines in
                let isFree = lines[client]?.isTaken != true
                lines[client]?.isTaken = true
                if !isFree { lines[client]?.waiting.append(continuation) }
                return isFree
            }
            if isFree { continuation.resume() }
        }
    }

    func end(for client: IPAddress) {
        let next = lines.withLock { lines in
            let isWanted = lines[client]?.waiting.isEmpty == false
            lines[client]?.isTaken = isWanted
            return isWanted ? lines[client]?.waiting.removeFirst() : nil
        }
        next?.resume()
    }
}
