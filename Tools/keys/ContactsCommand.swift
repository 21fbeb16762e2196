import ArgumentParser
import Cryptography
import Terminal

/// `althing contacts`: one's own names for addresses.
public struct ContactsCommand: ParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "contacts",
        abstract: "Manage your address book.",
        subcommands: [Add.self, List.self, Remove.self])

    public init() {}

    struct Add: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add", abstract: "Add a named address.",
            discussion: "Example:\n  althing contacts add landlord alth1…")

        @Argument(help: "1 to 32 characters from a-z, 0-9, - and _.") var name: String
        @Argument(
            help: "A full address, or a public key for use with --keys.")
        var address: String
        @OptionGroup var options: KeystoreOptions
        @OptionGroup var output: OutputOptions

        func run() throws {
            let keystore = try options.keystore()
            guard Keystore.isName(name) else {
                throw CommandError(
                    "contacts.name", "`\(printable(name))` is not a valid name",
                    hint: "1 to 32 of a-z, 0-9, - and _", exit: .usage)
            }
            let contact =
                try Contacts.Contact(name: name, text: address)
                ?? Contacts.Contact(name: name, address: options.address(of: address).address)
            let found = contact.address
            try keystore.checkIsFree(name)
            let (text, known) = (found.text(prefix: options.prefix), try keystore.knownAddresses())
            for (other, address) in known where address.looksLike(found, prefix: options.prefix) {
                Console.note(
                    "warning: this address resembles, but is not, the address of \(other): "
                        + address.text(prefix: options.prefix))
            }
            try keystore.contacts.add(contact)
            output.show(JSON.object(["name": .string(name), "address": .string(text)]), id: text) {
                [.sentence("Added the contact \(name) (\(text)).")]
            }
        }
    }

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List the names and their addresses.",
            discussion: "Example:\n  althing contacts list")

        private struct Row: JSONConvertible {
            let name: String
            let address: String

            var json: JSON { .object(["name": .string(name), "address": .string(address)]) }
        }

        @OptionGroup var options: KeystoreOptions
        @OptionGroup var output: OutputOptions

        func run() throws {
            let prefix = options.prefix
            let rows = try options.keystore().contacts.all().map {
                Row(name: $0.name, address: $0.address.text(prefix: prefix))
            }
            output.show(list: rows, id: \.name, header: ["name", "address"]) {
                [$0.name, $0.address]
            }
        }
    }

    struct Remove: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove", abstract: "Remove a contact.",
            discussion: "Example:\n  althing contacts remove landlord")

        @Argument(help: "The name.") var name: String
        @OptionGroup var options: KeystoreOptions

        func run() throws {
            let contacts = try options.keystore().contacts
            guard let address = try contacts.address(named: name) else {
                throw CommandError(
                    "contacts.not_found", "there is no contact \(printable(name))",
                    hint: "`althing contacts list` shows the names", exit: .notFound)
            }
            try contacts.remove(name)
            Console.note("Removed the contact \(name) (\(address.text(prefix: options.prefix))).")
        }
    }
}

extension Keystore {
    /// The contacts, then the keys. A damaged key is left out.
    public func knownAddresses() throws -> [(name: String, address: Address)] {
        try contacts.all().map { ($0.name, $0.address) }
            + names().compactMap { name in (try? address(named: name)).map { (name, $0) } }
    }
}

extension Address {
    /// Whether it is another address that begins or ends as this one does. People compare the ends,
    /// so thieves make such addresses and pay from them a little, to stand in a history. By chance
    /// two in a million pairs look alike.
    public func looksLike(_ other: Address, prefix: String) -> Bool {
        let (own, others) = (text(prefix: prefix), other.text(prefix: prefix))
        let head = prefix.count + 1 + 4
        return self != other
            && (own.prefix(head) == others.prefix(head) || own.suffix(4) == others.suffix(4))
    }
}
