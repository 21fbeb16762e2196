import Cryptography
import Foundation

/// What people give to a command: files, standard input, open descriptors.
///
/// Nothing is read beyond the length that its kind can have, so that a film given by mistake costs
/// neither time nor memory. Text is UTF-8; a byte order mark is no part of it, and one of UTF-16,
/// as PowerShell writes it with `>`, is believed.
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

    static func text(of bytes: [UInt8], _ path: String) throws(CommandError) -> String {
        do {
            return try decode(bytes)
        } catch {
            throw CommandError(
                "file.encoding", "\(name(of: path)) is not UTF-8 text: \(error.cause)",
                hint: "save it as UTF-8", exit: .usage)
        }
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

    // MARK: Decoding

    public struct NoText: Error, Equatable {
        public let cause: String
    }

    /// The text that saved bytes stand for.
    public static func decode(_ bytes: [UInt8]) throws(NoText) -> String {
        let text: String
        if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
            text = try decodeUTF16(bytes.dropFirst(2), isBigEndian: bytes[0] == 0xFE)
        } else {
            let rest = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? bytes.dropFirst(3) : bytes[...]
            guard let found = String(validating: rest, as: UTF8.self) else {
                throw NoText(cause: place(ofFirstMistakeIn: rest))
            }
            text = found
        }
        // UTF-16 without a mark is full of them, and so is most of what is no text at all.
        var contiguous = text
        guard !contiguous.withUTF8({ $0.contains(0) }) else {
            throw NoText(cause: "it contains NUL bytes, so it may be UTF-16 or binary")
        }
        return text
    }

    private static func decodeUTF16(
        _ bytes: ArraySlice<UInt8>, isBigEndian: Bool
    ) throws(NoText) -> String {
        let units = stride(from: bytes.startIndex, to: bytes.endIndex - 1, by: 2).map { index in
            let (first, second) = (UInt16(bytes[index]), UInt16(bytes[index + 1]))
            return isBigEndian ? first << 8 | second : second << 8 | first
        }
        guard bytes.count % 2 == 0, let text = String(validating: units, as: UTF16.self) else {
            throw NoText(cause: "it starts as UTF-16 but is not valid UTF-16")
        }
        return text
    }

    /// `line 3 has the byte FC`: in a file of an old code page, the first letter that is not ASCII.
    private static func place(ofFirstMistakeIn bytes: ArraySlice<UInt8>) -> String {
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        for (index, line) in lines.enumerated()
        where String(validating: line, as: UTF8.self) == nil {
            let byte = line.first { $0 >= 0x80 } ?? 0
            return "line \(index + 1) contains the byte \([byte].hex.uppercased()), probably from "
                + "a legacy code page"
        }
        return "it contains invalid bytes"
    }
}

extension String {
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
