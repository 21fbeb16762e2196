import Terminal

/// The text of a list.
public enum ListFile {
    private static let bytesMax = 64 << 20

    /// - Parameter path: `-` is standard input.
    public static func text(at path: String) throws(CommandError) -> String {
        try text(at: path, atMost: bytesMax)
    }

    package static func text(at path: String, atMost bytesMax: Int) throws(CommandError) -> String {
        guard ![".xlsx", ".xls", ".ods", ".numbers"].contains(where: path.lowercased().hasSuffix)
        else {
            throw CommandError(list: path, [ListProblem("export the spreadsheet as CSV UTF-8")])
        }
        return try GivenText.read(fileOrInput: path, atMost: bytesMax)
    }
}
