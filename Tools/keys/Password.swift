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
        let password =
            try given() ?? GivenPassword(typed: Console.readSecret("Password for \(name): "))
        if password.text == nil {
            Console.note(
                "warning: the password is not UTF-8 text; if it is accepted, encrypt the key "
                    + "again with a UTF-8 password")
        }
        return password.ways
    }

    /// The password of a key that is being made: not empty, and typed twice.
    ///
    /// - Parameter isOptional: whether the command has `--unencrypted`.
    public func newPassword(for name: String, isOptional: Bool = false) throws -> [UInt8] {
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
                hint: "set your terminal's encoding to UTF-8, or save the password file as UTF-8",
                exit: .usage)
        }
        guard !text.isEmpty else {
            let alternative = isOptional ? ", or pass --unencrypted for a test key" : ""
            throw CommandError(
                "keys.password_empty", "the password is empty",
                hint: "enter a password" + alternative, exit: .usage)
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
        return environment.map { GivenPassword(variable: $0) }
    }
}
