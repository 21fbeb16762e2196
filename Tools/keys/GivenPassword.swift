import Foundation
import Terminal

/// The bytes that seal a new key with a password, and all that may have sealed a stored key.
///
/// A new key is sealed with what a person types: UTF-8 in NFC, without the byte order mark and the
/// trailing spaces that an editor adds. Release 0.1 used the bytes as they came. Releases 0.2 to
/// 0.6 also read UTF-16 files. All of them accepted U+FFFD in place of a terminal's invalid bytes.
struct GivenPassword: Equatable {
    /// Seals a new key. Nil unless the password was given in UTF-8.
    let text: [UInt8]?
    /// Tried on a stored key, the likeliest first.
    let ways: [[UInt8]]

    /// Trailing spaces were typed on purpose, but the key may have been sealed from a file.
    init(typed line: String) {
        text = line.hasLostBytes ? nil : line.composed
        ways = line.ways(Array(line.utf8), line.trimmingEnd.composed)
    }

    init(variable value: String) {
        text = value.hasLostBytes ? nil : value.savedPassword.composed
        ways = value.savedWays(raw: Array(value.utf8))
    }

    /// The password is the first line. The other lines may hold anything.
    init(file bytes: [UInt8]) {
        let line = Array(bytes.prefix { $0 != UInt8(ascii: "\n") })
        let raw = line.last == UInt8(ascii: "\r") ? Array(line.dropLast()) : line
        text = GivenText.decode(raw)?.savedPassword.composed
        let earlier = (Self.earlierText(of: bytes) ?? Self.earlierText(of: raw)).map { whole in
            String(whole.unicodeScalars.prefix { $0 != "\n" }).savedWays(raw: raw)
        }
        ways = ((earlier ?? [raw]) + [text].compactMap(\.self)).distinct
    }

    /// A password file as releases 0.2 to 0.6 read it.
    private static func earlierText(of bytes: [UInt8]) -> String? {
        guard bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) else {
            return GivenText.decode(bytes)
        }
        guard bytes.count.isMultiple(of: 2), let text = String(bytes: bytes, encoding: .utf16)
        else { return nil }
        return text.utf8.contains(0) ? nil : text
    }
}

extension String {
    fileprivate var composed: [UInt8] { Array(precomposedStringWithCanonicalMapping.utf8) }

    fileprivate var trimmingEnd: String {
        var scalars = unicodeScalars
        while scalars.last?.properties.isWhitespace == true { scalars.removeLast() }
        return String(scalars)
    }

    /// `$(cat FILE)` copies a byte order mark into a variable.
    private var unmarked: String { GivenText.decode(Array(utf8)) ?? self }

    /// Spaces alone are a password, though a poor one.
    fileprivate var savedPassword: String {
        unmarked.trimmingEnd.isEmpty ? unmarked : unmarked.trimmingEnd
    }

    fileprivate func savedWays(raw: [UInt8]) -> [[UInt8]] {
        savedPassword.ways(raw, unmarked.composed)
    }

    fileprivate func ways(_ others: [UInt8]...) -> [[UInt8]] {
        ([composed] + others + [Array(decomposedStringWithCanonicalMapping.utf8)]).distinct
    }
}

extension [[UInt8]] {
    /// Each attempt costs a key derivation.
    fileprivate var distinct: [[UInt8]] {
        reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }
}
