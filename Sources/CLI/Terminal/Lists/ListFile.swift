/// The text of a list, in the encodings that spreadsheets export.
public enum ListFile {
    private static let bytesMax = 64 << 20
    /// The characters of the bytes 80 to 9F. All other bytes are as in Latin-1.
    private static let windows1252 = Array(
        "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8D}Ž\u{8F}\u{90}‘’“”•–—˜™š›œ\u{9D}žŸ".unicodeScalars)

    /// - Parameter path: `-` is standard input.
    public static func text(at path: String) throws(CommandError) -> String {
        try text(at: path, atMost: bytesMax)
    }

    package static func text(at path: String, atMost bytesMax: Int) throws(CommandError) -> String {
        guard ![".xlsx", ".xls", ".ods", ".numbers"].contains(where: path.lowercased().hasSuffix)
        else {
            throw CommandError(list: path, [ListProblem("export the spreadsheet as CSV (UTF-8)")])
        }
        let bytes = try GivenText.bytes(fileOrInput: path, atMost: bytesMax)
        let isMarked = [[0xEF, 0xBB, 0xBF], [0xFF, 0xFE], [0xFE, 0xFF]].contains {
            bytes.starts(with: $0)
        }
        guard !isMarked, String(validating: bytes, as: UTF8.self) == nil, !bytes.contains(0)
        else { return try GivenText.text(of: bytes, path) }
        // Excel's plain CSV export. Addresses and digits are the same in every code page.
        var text = String.UnicodeScalarView()
        for byte in bytes {
            text.append(byte & 0xE0 == 0x80 ? windows1252[Int(byte) - 0x80] : .init(byte))
        }
        return String(text)
    }
}
