import Codec

/// Whether `text` is empty or `host:port` with a port from 1 to 65535, where a peer can dial it.
///
/// Revision one took anything before the last colon for a host.
public func isEndpoint(_ text: String, _ revision: Revision) -> Bool {
    guard !text.isEmpty else { return true }
    let utf8 = Array(text.utf8)
    guard utf8.count <= GenesisEntry.endpointBytesMax,
        utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }),
        let colon = utf8.lastIndex(of: UInt8(ascii: ":")), colon > 0
    else { return false }
    let digits = utf8[(colon + 1)...]
    guard (1...5).contains(digits.count), digits.allSatisfy(isDigit),
        let port = UInt32(String(decoding: digits, as: UTF8.self)), (1...65_535).contains(port)
    else { return false }
    return revision < .two || isHost(utf8[..<colon])
}

/// Whether a text is a name, an IPv4 address, or an IPv6 address in brackets (RFC 3986, 3.2.2).
private func isHost(_ text: ArraySlice<UInt8>) -> Bool {
    if text.first == UInt8(ascii: "["), text.last == UInt8(ascii: "]") {
        return isIPv6(Array(text.dropFirst().dropLast()))
    }
    let labels = text.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    // A name of digits alone would be taken for an address.
    if let last = labels.last, last.allSatisfy(isDigit) { return isIPv4(labels) }
    return labels.allSatisfy { label in
        (1...63).contains(label.count) && label.first != UInt8(ascii: "-")
            && label.last != UInt8(ascii: "-")
            && label.allSatisfy {
                isDigit($0) || isLetter($0) || $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: "_")
            }
    }
}

private func isLetter(_ byte: UInt8) -> Bool {
    (0x61...0x7A).contains(byte | 0x20)
}

private func isIPv4(_ parts: [ArraySlice<UInt8>]) -> Bool {
    parts.count == 4
        && parts.allSatisfy { part in
            guard (1...3).contains(part.count), part.allSatisfy(isDigit),
                part.count == 1 || part.first != UInt8(ascii: "0"),
                let number = UInt16(String(decoding: part, as: UTF8.self))
            else { return false }
            return number <= 255
        }
}

/// Whether a text is an IPv6 address without a zone: eight groups of up to four hexadecimal digits,
/// of which `::` stands for one or more, and an IPv4 address at the end for two.
private func isIPv6(_ text: [UInt8]) -> Bool {
    let colon = UInt8(ascii: ":")
    var groups = 0
    var hasGap = false
    var rest = text[...]
    if rest.starts(with: [colon, colon]) {
        hasGap = true
        rest = rest.dropFirst(2)
    }
    while !rest.isEmpty {
        let group = rest.prefix { $0 != colon }
        rest = rest.dropFirst(group.count)
        if rest.isEmpty, group.contains(UInt8(ascii: ".")) {
            guard
                isIPv4(group.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false))
            else { return false }
            groups += 2
            break
        }
        guard (1...4).contains(group.count),
            group.allSatisfy({ isDigit($0) || (0x61...0x66).contains($0 | 0x20) })
        else { return false }
        groups += 1
        guard !rest.isEmpty else { break }
        if rest.starts(with: [colon, colon]) {
            guard !hasGap else { return false }
            hasGap = true
            rest = rest.dropFirst(2)
        } else {
            rest = rest.dropFirst()
            guard !rest.isEmpty else { return false }
        }
    }
    return hasGap ? groups <= 7 : groups == 8
}
