import API
import Chain
import Cryptography
import KeyTool
import Ledger
import Terminal

/// The one way to show an account: by the name of a key or contact, by its purpose, or by its
/// self-declared profile name or moniker.
package struct NameBook {
    /// Streams have accounts of their own; those with a higher number are shown by address.
    private static let streamsMax: UInt64 = 200

    private let names: [String: String]
    /// The keys of the keystore by their addresses: who can sign here.
    private let signers: [String: String]
    private var keys: [AccountKey: String] = [:]
    /// The ledger's own accounts, whose addresses tell a reader nothing.
    private var internals: Set<String> = []
    var labels = AccountLabels()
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
        internals = Set(names.keys)
        var signers: [String: String] = [:]
        let keystore = try? Keystore.open(home: home)
        for entry in (try? keystore?.readableEntries()) ?? [] {
            if let address = entry.address { signers[chain.text(address)] = entry.name }
            keys[entry.accountKey] = entry.name
        }
        for contact in (try? keystore?.contacts.all()) ?? [] {
            names[chain.text(contact.address)] = names[chain.text(contact.address)] ?? contact.name
            if let key = contact.key { keys[.ed25519(key)] = keys[.ed25519(key)] ?? contact.name }
        }
        self.names = names.merging(signers) { $1 }
        self.signers = signers
        signer = (try? Profile.read(home: home).from) ?? signers.values.min()
        for name in chain.electedCommittees { labels.addElected(name, chain) }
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

    /// `carol`, or the address: for a command line.
    package func argument(_ address: String) -> String { names[address] ?? printable(address) }

    /// `carol (alth1abcdefgh…uvwxyz)`. An account without a name keeps its whole address.
    package func short(_ address: String) -> String {
        if let purpose = labels.purposes[address] { return purpose }
        guard !internals.contains(address) else { return argument(address) }
        return text(address, shownAs: "\(address.prefix(13))…\(address.suffix(6))")
    }

    /// `carol` for a key or contact, whose name the user chose; otherwise like `short`.
    package func brief(_ address: String) -> String {
        labels.purposes[address] ?? names[address] ?? short(address)
    }

    /// With the whole address, which a person checks before signing or voting.
    package func long(_ address: String) -> String { text(address, shownAs: address) }

    private func text(_ address: String, shownAs shown: String) -> String {
        if let name = labels.purposes[address] ?? names[address] {
            return "\(name) (\(printable(shown)))"
        }
        if let name = labels.elected[address] {
            return "\(name) (elected committee, \(printable(shown)))"
        }
        guard let name = labels.profiles[address] else { return printable(address) }
        let mark =
            labels.committees.contains(address) ? "committee, self-declared" : "self-declared"
        return AccountLabels.quoted(name)
            + (labels.isImitation(address)
                ? " (\(mark), RESEMBLES ANOTHER NAME, \(printable(address)))"
                : " (\(mark), \(printable(shown)))")
    }

    /// Without the home's own keys, which a request must not link to each other.
    var contacts: Set<String> { Set(names.keys).subtracting(internals).subtracting(signers.keys) }

    /// For output that shows the whole profile.
    package func warnings(about address: String) -> [Line] {
        labels.isImitation(address)
            ? [Line.warning("this name resembles another name; check the address")] : []
    }

    /// Unmarked and untrusted, for a column of its own.
    package func profileName(of address: String) -> String? { labels.profiles[address] }

    /// A profile name or purpose, never a contact's private name. For a column of its own.
    package func publicName(of address: String) -> String? {
        labels.profiles[address].map { "\($0) (self-declared)" } ?? labels.all[address]
    }

    /// `Budget: Payroll 2027`, for a column of its own.
    package func purpose(of address: String) -> String? { labels.titles[address] }

    package mutating func add(_ found: [LabelJSON], _ chain: ChainInfo) {
        labels.add(found, beside: names, chain)
    }

    /// `laptop`, or the digits of a key that is not here.
    package func short(_ key: AccountKey) -> String { keys[key] ?? key.text }

    package func long(_ key: AccountKey) -> String {
        keys[key].map { "\($0) (\(key.text))" }
            ?? labels.owners[key].map { "\(key.text), the key of \(short($0))" } ?? key.text
    }

    /// A text of the chain as people read it: with every known address in it as its name.
    package func relabel(_ text: String) -> String {
        func name(_ word: String) -> String { labels.has(word) ? short(word) : names[word] ?? word }
        var result = ""
        var word = ""
        for character in text {
            if character.isASCII, character.isLetter || character.isNumber {
                word.append(character)
                continue
            }
            result += name(word)
            result.append(character)
            word = ""
        }
        result += name(word)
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
