import APIServer
import Discovery
import Sockets

extension ClientLimits {
    static let exemptKey = "api.exempt"
    static let keys = ["api.rate", "api.burst", "api.streams", "api.connections", exemptKey]
    private static let numberMax = 1_000_000

    func value(of key: String) -> String? {
        guard key != Self.exemptKey else { return exempt.map(\.text).joined(separator: ",") }
        return Self.number(key).map { String(self[keyPath: $0]) }
    }

    /// - Returns: what is wrong with the text, or nil.
    mutating func set(_ key: String, to text: String) -> String? {
        if let path = Self.number(key) {
            guard let number = Int(text), (1...Self.numberMax).contains(number) else {
                return "\(key): expected an integer from 1 to \(Self.numberMax), not `\(text)`"
            }
            self[keyPath: path] = number
            return nil
        }
        let items = text.split { $0 == "," || $0.isWhitespace }.map(String.init)
        if let item = items.first(where: { IPRange(text: $0) == nil }) {
            return "\(key): expected an address or a network such as 10.0.0.0/8, not \(item)"
        }
        exempt = items.compactMap { IPRange(text: $0) }
        return nil
    }

    private static func number(_ key: String) -> WritableKeyPath<ClientLimits, Int>? {
        switch key {
        case "api.rate": \.rate
        case "api.burst": \.burst
        case "api.streams": \.streams
        case "api.connections": \.connections
        default: nil
        }
    }
}
