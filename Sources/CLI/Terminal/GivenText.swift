import Foundation

/// What people give to a command: files, standard input, open descriptors.
///
/// Nothing is read beyond the length that its kind can have, so that a film given by mistake costs
/// neither time nor memory. Text is UTF-8; a byte order mark is no part of it.
public enum GivenText {
    /// Far more than any file that a person writes by hand.
    public static let smallBytesMax = 1 << 20
    /// Above a genesis with all the accounts and delegations that one may have.
    public static let largeBytesMax = 256 << 20

    /// The text of a file.
    ///
    /// - Parameter code: of the error if there is no such file.
    /// - Throws: also `file.too_long` and `file.encoding`.
    public static func read(
        file path: String, atMost limit: Int = smallBytesMax, missing code: String = "file.missing"
    ) throws(CommandError) -> String {
        try text(of: try bytes(file: path, atMost: limit, missing: code), path)
    }

    /// The text of a file, or of standard input for `-`.
    public static func read(
        fileOrInput path: String, atMost limit: Int = smallBytesMax,
        missing code: String = "file.missing"
    ) throws(CommandError) -> String {
        try text(of: try bytes(fileOrInput: path, atMost: limit, missing: code), path)
    }

    /// Nil unless the bytes are UTF-8 text. NUL is valid UTF-8, but no text contains it.
    public static func decode(_ bytes: [UInt8]) -> String? {
        bytes.contains(0) ? nil : String(data: Data(bytes), encoding: .utf8)
    }

    /// - Throws: `file.encoding`.
    package static func text(of bytes: [UInt8], _ path: String) throws(CommandError) -> String {
        if let text = decode(bytes) { return text }
        throw CommandError(
            "file.encoding",
            "\(name(of: path)) is not UTF-8 text: it has another encoding, or is compressed or "
                + "binary",
            hint: "save it as UTF-8 text; from a spreadsheet, export \"CSV UTF-8\"", exit: .usage)
    }

    /// The bytes of a file, or of standard input for `-`.
    public static func bytes(
        fileOrInput path: String, atMost limit: Int, missing code: String = "file.missing"
    ) throws(CommandError) -> [UInt8] {
        guard path == "-" else { return try bytes(file: path, atMost: limit, missing: code) }
        return try bytes(from: .standardInput, path, atMost: limit)
    }

    /// The bytes of a file.
    public static func bytes(
        file path: String, atMost limit: Int, missing code: String = "file.missing"
    ) throws(CommandError) -> [UInt8] {
        var isFolder: ObjCBool = false
        let exists = FileManager.default.fileExists(atPath: path, isDirectory: &isFolder)
        // A file in a directory that we cannot enter is reported as denied below.
        guard exists || access(path, F_OK) != 0 && errno == EACCES else {
            throw CommandError(code, "file not found: \(path)", exit: .notFound)
        }
        guard !isFolder.boolValue else {
            throw CommandError(code, "\(path) is a directory, not a file", exit: .notFound)
        }
        guard let handle = FileHandle(forReadingAtPath: path) else {
            guard access(path, R_OK) != 0, errno == EACCES else {
                throw CommandError(code, "cannot read \(path)", exit: .notFound)
            }
            throw CommandError(
                "file.denied", "permission denied: \(path) belongs to another user",
                hint: "run this command as the owner, shown by `ls -l \(Shell.quoted(path))`",
                exit: .refused)
        }
        defer { try? handle.close() }
        // A pipe has no end to go to.
        if let size = try? handle.seekToEnd() {
            guard size <= UInt64(limit) else { throw tooLong(path, size, limit) }
            try? handle.seek(toOffset: 0)
        }
        return try bytes(from: handle, path, atMost: limit, failure: code)
    }

    /// The bytes up to the end of what a handle reads.
    public static func bytes(
        from handle: FileHandle, _ path: String, atMost limit: Int,
        failure code: String = "file.read"
    ) throws(CommandError) -> [UInt8] {
        var bytes: [UInt8] = []
        do {
            while let part = try handle.read(upToCount: chunkBytes), !part.isEmpty {
                bytes += part
                guard bytes.count <= limit else { break }
            }
        } catch {
            throw CommandError(code, "cannot read \(name(of: path))", exit: .notFound)
        }
        guard bytes.count <= limit else { throw tooLong(path, nil, limit) }
        return bytes
    }

    private static let chunkBytes = 1 << 18

    private static func name(of path: String) -> String {
        path == "-" ? "standard input" : path
    }

    private static func tooLong(_ path: String, _ size: UInt64?, _ limit: Int) -> CommandError {
        CommandError(
            "file.too_long",
            "\(name(of: path)) has \(size.map { String($0) } ?? "more than \(limit)") bytes; the "
                + "limit is \(limit)", hint: "check that this is the right file", exit: .usage)
    }
}

extension String {
    /// Whether an argument, an environment variable or a typed line was not UTF-8. Swift decodes
    /// these itself, and replaces invalid bytes with U+FFFD.
    public var hasLostBytes: Bool { unicodeScalars.contains("\u{FFFD}") }

    /// Without what comes along when a word is copied: spaces, ends of lines, and characters that
    /// have no width.
    public var trimmingInvisible: String {
        func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
            scalar.properties.isWhitespace || scalar.properties.generalCategory == .format
        }
        var scalars = unicodeScalars.drop(while: isInvisible)
        while let last = scalars.last, isInvisible(last) {
            scalars.removeLast()
        }
        return String(scalars)
    }
}

extension Character {
    package var isDigit: Bool { isASCII && isNumber }
}
