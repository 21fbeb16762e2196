import Discovery
import NIOCore
import Sockets
import Synchronization

/// The server's connections, shared by its event loops.
final class Connections: Sendable {
    private struct State {
        var table: ConnectionTable
        var channels: [ConnectionTable.ID: any Channel] = [:]
        var nextID: ConnectionTable.ID = 0
        var refusedCount: UInt64 = 0
    }

    private let countMax: Int
    private let limits: ClientLimits
    private let proxies: TrustedProxies
    private let state: Mutex<State>

    init(countMax: Int, limits: ClientLimits, proxies: TrustedProxies) {
        self.limits = limits
        self.countMax = countMax
        self.proxies = proxies
        state = Mutex(
            State(table: ConnectionTable(countMax: countMax, clientMax: limits.connections)))
    }

    /// Gives a connection its place until it ends; nil if there is none, not even for one that was
    /// idle.
    func admit(_ channel: any Channel) -> ConnectionTable.ID? {
        let remote = IPAddress(channel.remoteAddress) ?? .unknown
        let isUnlimited =
            limits.exempts(remote) || proxies.trust(remote, own: IPAddress(channel.localAddress))
        let (id, idle) = state.withLock { state -> (ConnectionTable.ID?, (any Channel)?) in
            state.nextID += 1
            let id = state.nextID
            switch state.table.admit(id, of: isUnlimited ? nil : remote.client) {
            case .refused:
                state.refusedCount += 1
                return (nil, nil)
            case .admitted(let closing):
                state.channels[id] = channel
                return (id, closing.flatMap { state.channels.removeValue(forKey: $0) })
            }
        }
        idle?.close(promise: nil)
        guard let id else { return nil }
        channel.closeFuture.whenComplete { [self] _ in
            state.withLock { state in
                state.table.close(id)
                state.channels[id] = nil
            }
        }
        return id
    }

    func beginRequest(_ id: ConnectionTable.ID) {
        state.withLock { $0.table.beginRequest(id) }
    }

    func endRequest(_ id: ConnectionTable.ID) {
        state.withLock { $0.table.endRequest(id) }
    }

    var metrics: [MetricFamily] {
        let (count, refused) = state.withLock { ($0.table.count, $0.refusedCount) }
        return [
            .gauge(
                "api_connections", "Open client connections.", MetricValue(count)),
            .gauge("api_connections_max", "Maximum client connections.", MetricValue(countMax)),
            .counter(
                "api_connections_refused_total", "Connections refused at the limit.",
                MetricValue(refused)),
        ]
    }
}
