import Chain
import Cryptography
import Foundation
import HomeDirectory
import Terminal

/// The folder `keys` of a home: one JSON file for each key, mode 0600.
public struct Keystore: Sendable {
    /// A key file is far smaller; a larger file is not ours.
    private static let fileBytesMax = 64 << 10

    private let home: String
    /// `<home>/keys`.
    public let folder: String
    /// Keys and contacts share their names, since a person types either for an account.
    public let contacts: Contacts

    public init(home: String) {
        self.home = home
        contacts = Contacts(home: home)
        folder = HomeEntry.keys.path(in: home)
    }

    /// The keystore of `--home`, `$ALTHING_HOME` or the default home.
    public static func open(home: String?) throws -> Keystore {
        Keystore(home: Home.path(home))
    }

    /// The names of all keys, sorted; none if there is no folder.
    public func names() throws -> [String] {
        guard FileManager.default.fileExists(atPath: folder) else { return [] }
        guard let files = try? FileManager.default.contentsOfDirectory(atPath: folder) else {
            throw CommandError("keys.folder", "cannot read the directory \(folder)")
        }
        return files.filter { $0.hasSuffix(".json") }.map { String($0.dropLast(5)) }
            .filter(Keystore.isName).sorted()
    }

    /// What is known of all keys without a password, by name.
    public func list() throws -> [KeyEntry] {
        try names().map(entry)
    }

    public func entry(_ name: String) throws -> KeyEntry {
        let file = try read(name)
        do {
            return try file.entry(name: name)
        } catch {
            throw failure(error, name: name)
        }
    }

    public func address(named name: String) throws -> Address {
        Address(try publicKey(named: name))
    }

    /// - Throws: `keys.no_address` for a P-256 key.
    func publicKey(named name: String) throws -> PublicKey {
        guard let key = try entry(name).publicKey else {
            throw CommandError(
                "keys.no_address", "the P-256 key \(name) has no account of its own",
                hint: "name an account that it signs for; `account authority` adds it to one",
                exit: .usage)
        }
        return key
    }

    /// The names of the keys that have an account of their own, and of damaged key files.
    public func accountNames() throws -> [String] {
        try names().filter { (try? entry($0))?.accountKey.kind != .p256 }
    }

    /// The key, opened with the password; nil is right for a key that is not encrypted.
    public func load(_ name: String, password: [UInt8]?) throws -> SigningKey {
        try load(name) {
            guard let password else {
                throw CommandError(
                    "keys.password_needed", "the key \(name) is encrypted: a password is required",
                    hint: "use --password-file, --password-fd or ALTHING_PASSWORD", exit: .usage)
            }
            return [password]
        }
    }

    /// The key, with the password from the options, which is asked for only where it is needed.
    public func signingKey(named name: String, password: PasswordOptions?) throws -> SigningKey {
        guard let password else { return try load(name, password: nil) }
        return try load(name) { try password.passwords(for: name) }
    }

    private func load(_ name: String, passwords: () throws -> [[UInt8]]) throws -> SigningKey {
        let file = try read(name)
        guard file.agent == nil else {
            throw CommandError(
                "keys.linked",
                "the key \(name) is held by an SSH agent, and signs only transactions",
                hint: "this command needs a key file", exit: .refused)
        }
        do {
            return try file.open(passwords: passwords)
        } catch let error as KeyFileError {
            throw failure(error, name: name)
        }
    }

    /// Writes a new key; a password of nil leaves it in clear.
    ///
    /// - Throws: `keys.exists` if there is a key of this name, which is left as it is.
    @discardableResult
    public func create(
        _ name: String, key: borrowing SigningKey, password: [UInt8]?,
        cost: SealedKey.Cost = .standard
    ) throws -> KeyEntry {
        try checkIsFree(name)
        let file: KeyFile
        do {
            file = try KeyFile(key, password: password, cost: cost)
        } catch is SealedKeyError {
            throw failure(.outOfMemory, name: name)
        }
        return try add(file, as: name)
    }

    func add(_ file: KeyFile, as name: String) throws -> KeyEntry {
        let entry: KeyEntry
        do { entry = try file.entry(name: name) } catch { throw failure(error, name: name) }
        try makeFolder()
        do {
            try DurableFile.create(path(name), with: Array((file.json.pretty + "\n").utf8))
        } catch  where error.alreadyExists {
            throw exists(name)
        } catch {
            throw CommandError("keys.write", "cannot write \(path(name)): \(error)")
        }
        if let devnet = DevnetDirectory.containing(home: home) {
            Console.note(
                "warning: the key \(name) is saved in the test network \(devnet). For a real "
                    + "chain, stop the test network and create the key again.")
        }
        return entry
    }

    /// Says no before anybody types a password: the name is wrong, taken, or means something else.
    public func checkIsFree(_ name: String) throws {
        try Keystore.check(name: name)
        guard name != Keystore.treasury, !name.hasPrefix(Address.defaultPrefix + "1") else {
            throw CommandError(
                "keys.name_reserved",
                name == Keystore.treasury
                    ? "`treasury` is reserved for the chain's treasury"
                    : "`\(name)` looks like an address",
                hint: "choose another name", exit: .usage)
        }
        guard !FileManager.default.fileExists(atPath: path(name)) else { throw exists(name) }
        guard try contacts.address(named: name) == nil else {
            throw CommandError(
                "contacts.exists", "`\(name)` is already a contact name; nothing was changed",
                hint: "choose another name, or remove that contact first", exit: .refused)
        }
    }

    public func delete(_ name: String) throws {
        try Keystore.check(name: name)
        guard unlink(path(name)) == 0 else {
            throw errno == ENOENT
                ? notFound(name)
                : CommandError("keys.write", "cannot delete \(path(name))")
        }
    }

    /// What commands call the account of the chain's treasury. Release 0.1 let a key have this
    /// name.
    public static let treasury = "treasury"

    static let nameBytesMax = 32

    /// Whether `name` may be a key's: 1 to 32 of a-z, 0-9, `-` and `_`. So it is no path.
    public static func isName(_ name: String) -> Bool {
        (1...nameBytesMax).contains(name.utf8.count)
            && name.utf8.allSatisfy { byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
                    UInt8(ascii: "-"), UInt8(ascii: "_"):
                    true
                default: false
                }
            }
    }

    private func path(_ name: String) -> String { "\(folder)/\(name).json" }

    package static func check(name: String) throws {
        guard Keystore.isName(name) else {
            throw CommandError(
                "keys.name", "`\(name)` is not a valid key name",
                hint: "1 to 32 of a-z, 0-9, - and _", exit: .usage)
        }
    }

    private func makeFolder() throws {
        do {
            try DurableFile.createDirectory(folder)
        } catch {
            throw CommandError("keys.write", "cannot create the directory \(folder)")
        }
    }

    private func read(_ name: String) throws -> KeyFile {
        try Keystore.check(name: name)
        guard FileManager.default.fileExists(atPath: path(name)) else { throw notFound(name) }
        let data: Data
        do {
            let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path(name)))
            // Nil is an empty file.
            data = try handle.read(upToCount: Keystore.fileBytesMax + 1) ?? Data()
        } catch {
            throw CommandError("keys.read", "cannot read \(path(name))")
        }
        do throws(KeyFileError) {
            guard data.count <= Keystore.fileBytesMax else {
                throw .corrupt("it is too long")
            }
            return try KeyFile(bytes: Array(data))
        } catch {
            throw failure(error, name: name)
        }
    }

    private func notFound(_ name: String) -> CommandError {
        let near = didYouMean(name, in: (try? names()) ?? []).map { $0 + " " } ?? ""
        return CommandError(
            "keys.not_found", "there is no key \(name) in \(folder)",
            hint: "\(near)`\(listCommand)` shows the names", exit: .notFound)
    }

    /// Shows what is in this keystore, wherever it is pasted.
    private var listCommand: String {
        let isDefault = folder == Keystore(home: Home.path(nil)).folder
        return Shell.command(
            ["keys", "list"] + (isDefault ? [] : ["--home", home]))
    }

    private func exists(_ name: String) -> CommandError {
        CommandError(
            "keys.exists", "the key \(name) already exists in \(folder); nothing was changed",
            hint: "choose another name, or delete that key first", exit: .refused)
    }

    private func failure(_ error: KeyFileError, name: String) -> CommandError {
        switch error {
        case .corrupt(let reason):
            CommandError(
                "keys.corrupt", "the key file \(path(name)) is corrupt: \(reason)",
                hint: "restore it from a backup, or import its recovery phrase again")
        case .unsupportedVersion(let version):
            CommandError(
                "keys.version", "the key file \(path(name)) has the unknown version \(version)",
                hint: "it was written by a newer release")
        case .wrongPassword:
            CommandError(
                "keys.password_wrong", "wrong password for \(name)",
                hint: "check the password; if it comes from a file, the file must be UTF-8")
        case .outOfMemory:
            CommandError("keys.memory", "not enough memory to decrypt \(name)")
        }
    }
}
