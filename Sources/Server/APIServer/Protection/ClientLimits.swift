import Discovery

/// What one client address may use (<doc:HTTPInterface#Rate-limits>).
///
/// The defaults admit a hundred members behind one address, and give it a quarter of a core.
public struct ClientLimits: Equatable, Sendable {
    /// Work units per second.
    public var rate = 500
    /// Work units after an idle period.
    public var burst = 15_000
    public var streams = 256
    /// Bounds open requests too, because a proxy's connections belong to no client.
    public var connections = 1_024
    /// Clients without any of these limits.
    public var exempt: [IPRange] = []
    var exemptsLoopback = true

    public init() {}

    func exempts(_ address: IPAddress) -> Bool {
        exemptsLoopback && address.isLoopback || exempt.contains { $0.contains(address) }
    }
}
