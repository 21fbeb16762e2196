import Chain
import Cryptography
import KeyTool
import Ledger
import Terminal

/// What addresses are called here: by the keys of the keystore, the contacts, and the ledger's own
/// accounts. Monikers are no names: any validator can take one.
package struct NameBook {
    /// Streams have accounts of their own; those with a higher number are shown by address.
    private static let streamsMax: UInt64 = 200

    private let names: [String: String]
    /// The keys of the keystore by their addresses: who can sign here.
    private let signers: [String: String]
    private var keys: [AccountKey: String] = [:]
    /// Whose key a suggested command is signed with, where any will do.
    package let signer: String?

    /// From the names of keys.
    init(_ names: [String: String]) {
        self.names = names
        signers = names
        signer = names.values.min()
    }

    package init(_ chain: ChainInfo, home: String?) {
        var names: [String: String] = [:]
        for module in ModuleID.allCases {
            names[chain.text(module.address)] = NameBook.title(of: module)
        }
        names[chain.text(ModuleAccounts.deposits)] = "the storage deposits"
        for number in 1...NameBook.streamsMax {
            names[chain.text(StreamID(number).account)] = "the account of stream \(number)"
        }
        var signers: [String: String] = [:]
        let keystore = try? Keystore.open(home: home)
        for entry in (try? keystore?.readableEntries()) ?? [] {
            signers[chain.text(entry.address)] = entry.name
            keys[entry.accountKey] = entry.name
        }
        for contact in (try? keystore?.contacts.all()) ?? [] {
            names[chain.text(contact.address)] = names[chain.text(contact.address)] ?? contact.name
            if let key = contact.key { keys[.ed25519(key)] = keys[.ed25519(key)] ?? contact.name }
        }
        self.names = names.merging(signers) { $1 }
        self.signers = signers
        signer = (try? Profile.read(home: home).from) ?? signers.values.min()
    }

    /// The name of the key with which an address signs here; nil for somebody else's.
    package func signer(of address: String) -> String? { signers[address] }

    private static func title(of module: ModuleID) -> String {
        switch module {
        case .treasury: "the treasury"
        case .bondedPool: "the bonded pool"
        case .depositEscrow: "the deposit escrow"
        case .slashEscrow: "the slashing escrow"
        case .feeCollector: "the collected fees"
        }
    }

    /// `carol`, or the address of somebody else.
    package func short(_ address: String) -> String { names[address] ?? printable(address) }

    /// `carol (alth1…)`: what a person checks before it signs or votes.
    package func long(_ address: String) -> String {
        names[address].map { "\($0) (\(printable(address)))" } ?? printable(address)
    }

    /// `laptop`, or the digits of a key that is not here.
    package func short(_ key: AccountKey) -> String { keys[key] ?? key.text }

    package func long(_ key: AccountKey) -> String {
        keys[key].map { "\($0) (\(key.text))" } ?? key.text
    }

    /// A text of the chain as people read it: with every known address in it as its name.
    package func relabel(_ text: String) -> String {
        var result = ""
        var word = ""
        for character in text {
            if character.isASCII, character.isLetter || character.isNumber {
                word.append(character)
                continue
            }
            result += names[word] ?? word
            result.append(character)
            word = ""
        }
        result += names[word] ?? word
        // What the ledger owns is called by what it is, not as an account.
        return result.replacing("The account the ", with: "The ")
            .replacing("account the ", with: "the ")
    }

    /// An error of a node with names in place of addresses.
    package func relabel(_ error: CommandError) -> CommandError {
        CommandError(
            error.code, relabel(error.message), hint: error.hint.map { relabel($0) },
            exit: error.exit)
    }
}
