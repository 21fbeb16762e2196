import Foundation

/// Commands as the program prints them: a person who pastes one into the same shell gets what it
/// says.
public enum Shell {
    /// A word as a shell reads it back.
    public static func quoted(_ word: String) -> String {
        let isPlain = word.unicodeScalars.allSatisfy { scalar in
            scalar.isASCII && (scalar.properties.isAlphabetic || ("0"..."9").contains(scalar))
                || "_@%+=:,./-~".unicodeScalars.contains(scalar)
        }
        guard !isPlain || word.isEmpty else { return word }
        // Empty quotes split a run of spaces, which could imitate a field where a line wraps.
        let escaped = word.replacingOccurrences(of: "'", with: "'\\''")
        return "'" + escaped.replacing(/[ ](?=[ ])/, with: " ''") + "'"
    }

    /// What this program is called by here: its name, or where it is if no shell would find that.
    public static let program = program(
        calledAs: CommandLine.arguments.first ?? "",
        path: ProcessInfo.processInfo.environment["PATH"] ?? "",
        isProgram: { FileManager.default.isExecutableFile(atPath: $0) })

    static func program(
        calledAs call: String, path: String, isProgram: (String) -> Bool
    ) -> String {
        let name = "althing"
        guard call.hasSuffix("/" + name),
            !path.split(separator: ":").contains(where: { isProgram("\($0)/\(name)") })
        else { return name }
        return quoted(call)
    }

    /// Renames a file or a folder, and overwrites nothing.
    public static func move(_ path: String, to other: String) -> String {
        "mv -n \(quoted(path)) \(quoted(other))"
    }

    /// `althing` with these words, each quoted where a shell needs it.
    public static func command(_ words: [String]) -> String {
        ([program] + words.map(quoted)).joined(separator: " ")
    }
}
