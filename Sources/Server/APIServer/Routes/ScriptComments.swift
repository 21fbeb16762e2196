/// Comments and type annotations are a quarter of the web app's download, so nodes omit them.
enum ScriptComments {
    private static let newline = UInt8(ascii: "\n")

    /// Empties the lines that have only a comment, which keeps the numbers of all others. A test of
    /// the web app ensures that no line of a template literal looks like one.
    static func removed(from script: String) -> String {
        var lines = Array(script.utf8).split(separator: newline, omittingEmptySubsequences: false)
        var index = 0
        while index < lines.count {
            let text = lines[index].drop { $0 == UInt8(ascii: " ") }
            var last = index
            if text.starts(with: "/*".utf8) {
                last = lines[index...].firstIndex { commentEnd(in: $0) != nil } ?? index
            }
            let isBlock =
                text.starts(with: "/*".utf8) && commentEnd(in: lines[last]) == lines[last].endIndex
            if isBlock || text.starts(with: "//".utf8) {
                for each in index...last { lines[each] = [] }
            }
            index = last + 1
        }
        return String(decoding: Array(lines.joined(separator: [newline])), as: UTF8.self)
    }

    /// The index after the line's first `*/`.
    private static func commentEnd(in line: ArraySlice<UInt8>) -> Int? {
        line.indices.dropLast().first {
            line[$0] == UInt8(ascii: "*") && line[$0 + 1] == UInt8(ascii: "/")
        }.map { $0 + 2 }
    }
}
