import APIServer
import Chain
import Discovery
import Networking
import SettingsFormat
import Sockets
import Texts

/// The optional parts of a production setup, within `NodeConfiguration`. They are written to the
/// settings file only when set.
public struct OperationsSettings: Equatable, Sendable {
    public static let signerKey = "signer.remote"
    public static let metricsKey = "metrics.listen"
    public static let haltKey = "node.haltHeight"
    static let relaysKey = "p2p.relays"
    static let keys = [haltKey, metricsKey, signerKey, relaysKey] + ClientLimits.keys

    public var signer: NodeConfiguration.Peer?
    public var metrics: NodeConfiguration.Endpoint?
    /// The last block that the node executes.
    public var haltHeight: Height?
    public var limits = ClientLimits()
    private(set) var relays: [IPEndpoint] = []

    func value(of key: String) -> String? {
        switch key {
        case Self.signerKey: signer?.description ?? ""
        case Self.metricsKey: metrics?.description ?? ""
        case Self.haltKey: haltHeight?.description ?? "0"
        case Self.relaysKey:
            relays.map { "\(PeerAddress(host: $0.address.text, port: Int($0.port)))" }.joined(
                separator: ",")
        default: limits.value(of: key)
        }
    }

    /// - Returns: what is wrong with the text, or nil.
    mutating func set(_ key: String, to text: String) -> String? {
        switch key {
        case Self.signerKey:
            let peer = NodeConfiguration.Peer(text)
            guard
                text.isEmpty || peer.map({ EndpointText.problem("\($0.endpoint)") == nil }) == true
            else { return "\(key): expected ID@HOST:PORT from `signer status`, not \(text)" }
            signer = peer
        case Self.metricsKey:
            if !text.isEmpty, let problem = EndpointText.problem(text, isListener: true) {
                return "\(key) `\(text)`: \(problem)"
            }
            metrics = NodeConfiguration.Endpoint(text)
        case Self.haltKey:
            guard let height = UInt64(text) else {
                return "\(key): expected a block height, or 0 for none, not \(text)"
            }
            haltHeight = height == 0 ? nil : Height(height)
        case Self.relaysKey: return setRelays(text)
        case _ where ClientLimits.keys.contains(key): return limits.set(key, to: text)
        default: return "\(key): unknown key"
        }
        return nil
    }

    private mutating func setRelays(_ text: String) -> String? {
        var parsed: [IPEndpoint] = []
        for item in text.split(whereSeparator: { $0 == "," || $0.isWhitespace }).map(String.init) {
            guard EndpointText.problem(item) == nil, let relay = NodeConfiguration.Endpoint(item),
                let address = IPAddress(text: relay.host)
            else { return "\(Self.relaysKey): expected the IP:PORT of a SOCKS5 proxy, not \(item)" }
            parsed.append(IPEndpoint(address, port: UInt16(clamping: relay.port)))
        }
        relays = parsed
        return nil
    }

    func added(to toml: String) -> String {
        Self.keys.reduce(toml) { toml, key in
            guard let value = value(of: key), value != Self().value(of: key) else { return toml }
            return SettingsFile.changing(toml, key) { old in
                guard NodeConfiguration.lists.contains(key) else {
                    return SettingsFile.quoted(value)
                }
                return SettingsFile.list(value.split(separator: ",").map(String.init), after: old)
            }
        }
    }
}
