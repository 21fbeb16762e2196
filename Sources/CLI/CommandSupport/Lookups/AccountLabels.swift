import API
import Chain
import Cryptography
import Terminal

/// What a node calls accounts, by address. The node is untrusted, and so are the names.
struct AccountLabels {
    private static let reservedNames = [
        "Treasury", "Staking pool", "Proposal deposits", "Slashing escrow", "Collected fees",
        "Storage deposits",
    ]

    private(set) var all: [String: String] = [:]
    private(set) var profiles: [String: String] = [:]
    /// As the node words them, and as a terminal shows them.
    private(set) var titles: [String: String] = [:]
    private(set) var purposes: [String: String] = [:]
    /// The addresses in `profiles` that are self-governed committees.
    private(set) var committees: Set<String> = []
    /// Each address derives from its name, so a node cannot forge these.
    private(set) var elected: [String: String] = [:]
    /// The account that derives from a key, while that key still signs for it.
    var owners: [AccountKey: String] = [:]
    var requested: Set<String> = []
    /// The addresses that use each `skeleton`.
    private var users: [String: Set<String>] = [:]
    private var addressStart = ""

    func has(_ address: String) -> Bool {
        profiles[address] != nil || purposes[address] != nil || elected[address] != nil
    }

    mutating func addElected(_ name: String, _ chain: ChainInfo) {
        guard Committee.isValid(name: name) else { return }
        elected[chain.text(Committee.address(electedAs: name))] = name
    }

    mutating func add(_ found: [LabelJSON], beside local: [String: String], _ chain: ChainInfo) {
        if users.isEmpty, !found.isEmpty {
            addressStart = chain.prefix + "1"
            for name in Self.reservedNames { users[name.skeleton] = [""] }
            for (address, name) in local { users[name.skeleton, default: []].insert(address) }
            for (address, name) in elected { users[name.skeleton, default: []].insert(address) }
        }
        for label in found {
            let (address, name) = (label.address.text, String(label.name.prefix(160)))
            all[address] = name
            if ["profile", "validator", "committee"].contains(label.kind) {
                profiles[address] = name
                if label.kind == "committee" { committees.insert(address) }
            } else if label.kind == "electedCommittee" {
                addElected(name, chain)
            } else if let id = label.stream, chain.text(id.account) == address {
                (titles[address], purposes[address]) = (name, "stream \(id) \(Self.quoted(name))")
            } else if let id = label.invitation, chain.text(id.account) == address {
                purposes[address] = "invitation \(id)"
            }
            users[name.skeleton, default: []].insert(address)
        }
    }

    /// Whether a profile name looks like another account's name, or like an address.
    func isImitation(_ address: String) -> Bool {
        guard let name = profiles[address] else { return false }
        return users[name.skeleton, default: []].count > 1
            || name.split(separator: " ").contains { word in
                word.contains(where: \.isNumber)
                    && String(word).skeleton.contains(addressStart.skeleton)
            }
    }

    /// The text cannot close its own quotation marks.
    static func quoted(_ text: String) -> String {
        let scalars = printable(text).unicodeScalars.map {
            $0.properties.isQuotationMark ? "'" : $0
        }
        return "\"" + String(String.UnicodeScalarView(scalars)) + "\""
    }
}
