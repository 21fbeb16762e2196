import ArgumentParser
import Foundation
import Terminal

/// Where a password comes from: a file, an open file descriptor, `$ALTHING_PASSWORD`, or the
/// person at the terminal, in this order.
public struct PasswordOptions: ParsableArguments {
    @Option(help: "The file whose first line is the password.")
    public var passwordFile: String?

    @Option(help: "The open file descriptor whose first line is the password.")
    public var passwordFD: Int32?

    public init() {}

    /// The password of a key that exists, in every way in which the key may have been sealed with
    /// it, the likeliest first.
    ///
    /// - Parameter name: the key's name, for the question.
    public func passwords(for name: String) throws -> [[UInt8]] {
        try given()?.ways ?? GivenPassword(typed: Console.readSecret("Password for \(name): ")).ways
    }

    /// The password of a key that is being made: not empty, and typed twice.
    public func newPassword(for name: String) throws -> [UInt8] {
        let password: GivenPassword
        if let given = try given() {
            password = given
        } else {
            password = GivenPassword(typed: try Console.readSecret("New password for \(name): "))
            let again = GivenPassword(typed: try Console.readSecret("Repeat the password: "))
            guard again == password else {
                throw CommandError(
                    "keys.password_mismatch", "the passwords do not match", exit: .usage)
            }
        }
        guard let text = password.text else {
            throw CommandError(
                "keys.password_encoding", "the password is not UTF-8 text",
                hint: "save the password file as UTF-8", exit: .usage)
        }
        guard !text.isEmpty else {
            throw CommandError(
                "keys.password_empty", "the password is empty",
                hint: "enter a password, or pass --unencrypted for a test key", exit: .usage)
        }
        return text
    }

    private func given() throws -> GivenPassword? {
        if let passwordFile {
            return GivenPassword(
                file: try GivenText.bytes(
                    file: passwordFile, atMost: GivenText.smallBytesMax,
                    missing: "keys.password_file"))
        }
        if let passwordFD {
            let handle = FileHandle(fileDescriptor: passwordFD, closeOnDealloc: false)
            do {
                return GivenPassword(
                    file: try GivenText.bytes(
                        from: handle, "file descriptor \(passwordFD)",
                        atMost: GivenText.smallBytesMax, failure: "keys.password_fd"))
            } catch {
                guard error.code == "keys.password_fd" else { throw error }
                throw CommandError(
                    error.code, error.message,
                    hint: "open the descriptor in your shell, for example: 3< password.txt",
                    exit: .usage)
            }
        }
        let environment = ProcessInfo.processInfo.environment["ALTHING_PASSWORD"]
        return environment.map { GivenPassword(saved: $0, as: Array($0.utf8)) }
    }
}

/// A password as it was given, and as somebody would type it.
///
/// A new key is sealed with what a person types: without the byte order mark, the encoding and the
/// spaces at the end that an editor put into a file, and with each accent and its letter as one
/// character (NFC), as keyboards send them. Release 0.1 sealed keys with the bytes as they came, so
/// those open them too.
struct GivenPassword: Equatable {
    /// nil if it is no text.
    let text: [UInt8]?
    let ways: [[UInt8]]

    /// What a person typed; spaces at the end were meant, but may not have been in a file.
    init(typed bytes: [UInt8]) {
        let text = String(decoding: bytes, as: UTF8.self)
        let trimmed = GivenPassword.trimmed(text)
        self.init(text: text, [bytes, Array(trimmed.composed)])
    }

    /// The first line of a file.
    init(file bytes: [UInt8]) {
        let line = Array(bytes.prefix { $0 != UInt8(ascii: "\n") })
        let raw = line.last == UInt8(ascii: "\r") ? Array(line.dropLast()) : line
        // The lines after the first may be anything.
        guard let text = (try? GivenText.decode(bytes)) ?? (try? GivenText.decode(raw)) else {
            self.init(nil, ways: [raw])
            return
        }
        let first = text.unicodeScalars.prefix { $0 != "\n" }
        self.init(saved: String(first), as: raw)
    }

    /// Text that a program or an editor kept, and the bytes that release 0.1 took for it.
    init(saved text: String, as raw: [UInt8]) {
        let unmarked =
            text.unicodeScalars.first == "\u{FEFF}"
            ? String(text.unicodeScalars.dropFirst()) : text
        let trimmed = GivenPassword.trimmed(unmarked)
        // Spaces alone are a password, though a poor one.
        self.init(text: trimmed.isEmpty ? unmarked : trimmed, [raw, unmarked.composed])
    }

    private init(text: String, _ others: [[UInt8]]) {
        let composed = text.composed
        let decomposed = Array(text.decomposedStringWithCanonicalMapping.utf8)
        var ways: [[UInt8]] = []
        for way in [composed] + others + [decomposed] where !ways.contains(way) {
            ways.append(way)
        }
        self.init(composed, ways: ways)
    }

    private init(_ text: [UInt8]?, ways: [[UInt8]]) {
        self.text = text
        self.ways = ways
    }

    private static func trimmed(_ text: String) -> String {
        var scalars = text.unicodeScalars
        while let last = scalars.last, last.properties.isWhitespace {
            scalars.removeLast()
        }
        return String(scalars)
    }
}

extension String {
    fileprivate var composed: [UInt8] { Array(precomposedStringWithCanonicalMapping.utf8) }
}
