import Chain

/// `HOST:PORT` as people write it.
public enum EndpointText {
    /// What keeps a text from being a place that others can dial, for the person who wrote it; nil
    /// if nothing does. The newest rules hold, also on a chain whose own let more pass.
    ///
    /// - Parameter isListener: port 0 is right too, which asks the system for a free one.
    public static func problem(_ text: String, isListener: Bool = false) -> String? {
        if let scheme = text.firstRange(of: "://") {
            return "write HOST:PORT, without `\(text[..<scheme.upperBound])`"
        }
        guard !text.contains(where: \.isWhitespace) else { return "spaces are not allowed" }
        guard let colon = text.lastIndex(of: ":") else {
            return "the port is missing: write HOST:PORT"
        }
        let host = text[..<colon]
        guard !host.contains(":") || (host.hasPrefix("[") && host.hasSuffix("]")) else {
            return "put an IPv6 address in brackets, as in [::1]:26656"
        }
        let port = text[text.index(after: colon)...]
        guard let number = UInt16(port), port.allSatisfy(\.isDecimalDigit), number > 0 || isListener
        else { return "the port must be 1 to 65535: write HOST:PORT" }
        guard isEndpoint("\(host):1", .newest), !host.isEmpty else {
            return "`\(host)` is not a valid host"
        }
        return nil
    }
}
