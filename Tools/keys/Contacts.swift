import Cryptography
import Foundation
import HomeDirectory
import Terminal

/// The file `contacts.json` of a home: what its owner calls accounts whose first key is not there.
/// The names are the owner's alone, so that no stranger can make an address look known.
public struct Contacts: Sendable {
    public struct Contact: Hashable, Sendable {
        public let name: String
        public let address: Address
        /// Where it was given by its first key, which can then be made a signer by this name.
        public var key: PublicKey?

        public init(name: String, address: Address) {
            self.name = name
            self.address = address
        }

        /// From a public key, or an address with whatever prefix: a home may not know its chain's.
        init?(name: String, text: String) {
            let word = text.trimmingInvisible
            let prefix = String(word.lowercased().prefix { $0 != "1" })
            guard let address = Address(given: word, prefix: prefix) else { return nil }
            self.init(name: name, address: address)
            key = PublicKey(hex: word.lowercased())
        }
    }

    private let home: String
    private var file: String { HomeEntry.contacts.path(in: home) }

    init(home: String) {
        self.home = home
    }

    /// By name.
    public func all() throws -> [Contact] {
        guard FileManager.default.fileExists(atPath: file) else { return [] }
        let damage = CommandError(
            "contacts.corrupt", "\(file) is not a valid contacts file",
            hint: #"mend it or remove it; it looks like {"bob": "alth1…"}"#)
        guard case .object(let members)? = try? JSON(parsing: try GivenText.read(file: file)) else {
            throw damage
        }
        return try members.map { member in
            let contact = member.value.text.flatMap { Contact(name: member.name, text: $0) }
            guard Keystore.isName(member.name), let contact else { throw damage }
            return contact
        }.sorted { $0.name < $1.name }
    }

    public func address(named name: String) throws -> Address? {
        try all().first { $0.name == name }?.address
    }

    public func add(_ contact: Contact) throws {
        try edit { $0.filter { $0.name != contact.name } + [contact] }
    }

    func remove(_ name: String) throws {
        try edit { $0.filter { $0.name != name } }
    }

    private func edit(_ change: ([Contact]) -> [Contact]) throws {
        try? DurableFile.createDirectory(home)
        let lock = FileLock.editing(file)
        defer { lock.release() }
        let contacts = change(try all())
        let prefix = ChainPrefix.of(home: home)
        let json = JSON.object(
            contacts.sorted { $0.name < $1.name }
                .map {
                    JSON.Member($0.name, .string($0.key?.hex ?? $0.address.text(prefix: prefix)))
                })
        do {
            try DurableFile.replace(file, with: Array((json.pretty + "\n").utf8))
        } catch {
            throw CommandError("contacts.write", "cannot write \(file)")
        }
    }
}
