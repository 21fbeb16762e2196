import ArgumentParser
import Cryptography
import Foundation
import Terminal

/// Whether a new key gets a password.
struct ProtectionOptions: ParsableArguments {
    @Flag(help: "Store the key without encryption; for development only.")
    var unencrypted = false

    @OptionGroup var password: PasswordOptions

    func newPassword(for name: String, quietly isQuiet: Bool) throws -> [UInt8]? {
        guard !unencrypted else {
            if !isQuiet {
                Console.note(
                    "warning: the key \(name) is unencrypted; anyone who can read its file can "
                        + "use it")
            }
            return nil
        }
        return try password.newPassword(for: name, isOptional: true)
    }
}

struct NewKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "new",
        abstract: "Create a key and show its 24-word recovery phrase once.",
        discussion: """
            The recovery phrase is not stored. Write it down: it is all you need to restore the \
            key with `keys import`. With -q, only the address is printed.

            Example: althing keys new bob
            """)

    @Argument(help: "1 to 32 characters from a-z, 0-9, - and _.")
    var name: String

    @OptionGroup var protection: ProtectionOptions
    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let store = try keystore.keystore()
        try store.checkIsFree(name)
        let password = try protection.newPassword(for: name, quietly: output.quiet)
        if !output.quiet { try Console.makeOutputPrivate() }
        let mnemonic = Mnemonic.generate()
        let key = SigningKey(mnemonic: mnemonic)
        var view = KeyView(
            try store.create(name, key: key, password: password), prefix: keystore.prefix)
        view.mnemonic = mnemonic.text
        do {
            try output.deliver(view, id: view.id, fields: view.fields)
            if !output.quiet, output.format == .table {
                try mnemonic.show()
            }
        } catch let error as CommandError {
            // Nobody has its words: what is sent to such a key is lost with the disk that has it.
            try store.delete(name)
            throw CommandError(
                error.code,
                "cannot print the recovery phrase for \(name), so the key was not saved",
                hint: error.exit == .readerLeft
                    ? "do not close the output before the command finishes" : error.message,
                exit: .storage)
        }
    }
}

struct ImportKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Restore a key from its recovery phrase (mnemonic) or seed.",
        discussion: """
            The recovery phrase or 64-digit hexadecimal seed is read from --file or standard \
            input, which keeps it out of the process list.

            Example: althing keys import bob --file words.txt
            """)

    @Argument(help: "1 to 32 characters from a-z, 0-9, - and _.")
    var name: String

    @Option(help: "A file with the recovery phrase or seed (default: standard input).")
    var file: String?

    @Option(help: "The account index n in the derivation path m/44'/1095521352'/n'/0'/0'.")
    var account: UInt32 = 0

    @OptionGroup var protection: ProtectionOptions
    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        guard account < 1 << 31 else { throw ValidationError("--account must be below 2147483648") }
    }

    func run() throws {
        let store = try keystore.keystore()
        try store.checkIsFree(name)
        let key = try readKey()
        let password = try protection.newPassword(for: name, quietly: output.quiet)
        let view = KeyView(
            try store.create(name, key: key, password: password), prefix: keystore.prefix)
        try output.deliver(view, id: view.id, fields: view.fields)
    }

    private func readKey() throws -> SigningKey {
        let secret = KeySecret(text: try readText())
        if let bytes = [UInt8](hex: secret.text.lowercased()), bytes.count == 32 {
            return SigningKey(seed: bytes)
        }
        guard secret.text.isEmpty || !secret.text.allSatisfy(\.isHexDigit) else {
            throw CommandError("keys.seed", "the seed is not 64 hexadecimal digits", exit: .usage)
        }
        do {
            return SigningKey(mnemonic: try Mnemonic(text: secret.text), account: account)
        } catch {
            throw CommandError("keys.mnemonic", "\(error)", exit: .usage)
        }
    }

    private func readText() throws -> String {
        if file == nil, Console.isInputTerminal {
            return try Console.readSecret("Recovery phrase: ")
        }
        return try GivenText.read(fileOrInput: file ?? "-")
    }
}

/// Words or a seed as people keep them: as `keys new` and `keys export` show or write them, with
/// all that stands around them, with numbers before the words, with commas or each on a line of its
/// own.
struct KeySecret {
    /// The words or the digits alone.
    let text: String

    init(text: String) {
        // What a command with `-o json`, or into a file, has written.
        if let saved = try? JSON(parsing: text),
            let secret = saved["mnemonic"]?.text ?? saved["seed"]?.text
        {
            self.text = secret
            return
        }
        if let secret = KeySecret.printed(in: text) {
            self.text = secret
            return
        }
        let parts = text.split { $0.isWhitespace || ",;".contains($0) }
        // `7 april`, `7. april`, `7.april`, `(7) april`, `april.`: a seed has digits and no marks.
        let isSeed = parts.count == 1
        self.text = parts.map { part in
            isSeed ? part : part.trimming { !$0.isLetter }
        }.filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// The words or the seed out of the table that a command printed, with the key's name and
    /// address beside them; nil for any other text.
    private static func printed(in text: String) -> String? {
        // Of two keys nobody knows which is meant.
        guard text.matches(of: /(?m)^\s*public key\s+[0-9a-f]{64}\s*$/).count == 1 else {
            return nil
        }
        if let seed = text.firstMatch(of: /(?m)^\s*seed\s+([0-9a-f]{64})\s*$/) {
            return String(seed.1)
        }
        var words: [Substring] = []
        for match in text.matches(of: /\b([0-9]{1,2}) +([a-z]{3,8})\b/)
        where Int(match.1) == words.count + 1 {
            words.append(match.2)
        }
        return words.isEmpty ? nil : words.joined(separator: " ")
    }
}

extension Substring {
    /// Without the characters at both ends for which `isOutside` says yes.
    fileprivate func trimming(_ isOutside: (Character) -> Bool) -> Substring {
        let start = drop(while: isOutside)
        guard let last = start.lastIndex(where: { !isOutside($0) }) else { return "" }
        return start[...last]
    }
}
