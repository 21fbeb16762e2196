import Foundation

/// Releases up to 0.6 read every list that was not Unicode as Windows-1252, and stored the garbled
/// names in links files and journals. Once the list is saved as UTF-8, its people must still be
/// recognised there, or they would be funded twice.
package enum MisreadNames {
    /// Core Foundation's numbers for Mac Roman, the Asian Windows code pages and 1250 to 1258. One
    /// stray byte also garbled the rest of a UTF-8 list.
    private static let encodings: [String.Encoding] =
        ([0, 0x41D] + Array(0x420...0x423) + Array(0x501...0x508) as [UInt]).map {
            String.Encoding(rawValue: 0x8000_0000 | $0)
        } + [.utf8]

    /// What `ListTable.person(in:)` may have been for a row with this name or e-mail address.
    package static func people(named name: String) -> [String] { readings(of: name).map(\.folded) }

    package static func readings(of text: String) -> [String] {
        guard !text.allSatisfy(\.isASCII) else { return [] }
        let composed = text.precomposedStringWithCanonicalMapping
        return encodings.compactMap { composed.data(using: $0) }.map { bytes in
            bytes.map { String(bytes: [$0], encoding: .windowsCP1252) ?? "" }.joined()
        }
    }
}
