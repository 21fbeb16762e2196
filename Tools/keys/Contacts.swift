import Cryptography
import Foundation
import Terminal

/// The file `contacts.json` of a home: what its owner calls accounts whose first key is not there.
/// The names are the owner's alone, so that no stranger can make an address look known.
public struct Contacts: Sendable {
    public struct Contact: Hashable, Sendable {
        public let name: String
        public let address: Address
    }

    private let home: String
    private var file: String { home + "/contacts.json" }

    init(home: String) {
        self.home = home
    }

    /// By name.
    public func all() throws -> [Contact] {
        guard FileManager.default.fileExists(atPath: file) else { return [] }
        let damage = CommandError(
            "contacts.corrupt", "\(file) is not a list of names with addresses",
            hint: #"mend it or remove it; it looks like {"bob": "alth1…"}"#)
        guard case .object(let members)? = try? JSON(parsing: try GivenText.read(file: file)) else {
            throw damage
        }
        return try members.map { member in
            guard Keystore.isName(member.name),
                let address = member.value.text.flatMap(Self.address)
            else { throw damage }
            return Contact(name: member.name, address: address)
        }.sorted { $0.name < $1.name }
    }

    public func address(named name: String) throws -> Address? {
        try all().first { $0.name == name }?.address
    }

    /// Gives a name an address, or takes the name away for nil.
    public func set(_ name: String, to address: Address?) throws {
        let contacts =
            try all().filter { $0.name != name }
            + (address.map { [Contact(name: name, address: $0)] } ?? [])
        let prefix = ChainPrefix.of(home: home)
        let json = JSON.object(
            contacts.sorted { $0.name < $1.name }
                .map { JSON.Member($0.name, .string($0.address.text(prefix: prefix))) })
        do {
            try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
            try PrivateFile.replace(file, bytes: Array((json.pretty + "\n").utf8))
        } catch {
            throw CommandError("contacts.write", "\(file) cannot be written")
        }
    }

    /// With whatever prefix it has: a home may not know its chain's.
    static func address(_ text: String) -> Address? {
        let word = text.trimmingInvisible
        return try? Address(text: word, prefix: String(word.lowercased().prefix { $0 != "1" }))
    }
}
