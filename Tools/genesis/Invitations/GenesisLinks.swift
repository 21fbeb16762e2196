import Chain
import Cryptography
import Foundation
import KeyTool
import ListReader
import Terminal

/// The links file of a genesis, which holds the only copy of its invitations' secrets.
///
/// No row is ever deleted and no secret changes. The rest of a link follows the draft.
struct GenesisLinks {
    private var file: LinksFile

    var path: String { file.path }

    /// Whether `genesis links` has added a URL, after which links are sent out.
    var hasCompletedLinks: Bool { file.entries.contains { $0.link.page.contains("://") } }

    static func defaultPath(beside genesis: String) -> String {
        (genesis.hasSuffix(".json") ? String(genesis.dropLast(5)) : genesis) + "-invitations.csv"
    }

    /// - Parameter titles: the columns that describe people, if the file does not exist yet.
    init(path: String, titles: [String] = [], of genesis: Genesis) throws {
        guard FileManager.default.fileExists(atPath: path) else {
            file = LinksFile(path: path, titles: titles)
            return
        }
        let treasury = Self.funder(of: genesis)
        // `genesis create` has no flag for another file.
        file = try LinksFile(reading: path, option: nil) { $0.funder == treasury }
    }

    private static func funder(of genesis: Genesis) -> String {
        ModuleID.treasury.address.text(prefix: genesis.prefix)
    }

    /// How many of the draft's invitations have no link in this file.
    func missingCount(in genesis: Genesis) -> Int {
        Set(genesis.invitations.map(\.key)).subtracting(file.entries.map(\.key)).count
    }

    /// Whether a link names an earlier hash of the draft, which clients would refuse.
    func isOutdated(for genesis: Genesis) -> Bool {
        let (keys, hash) = (Set(genesis.invitations.map(\.key)), genesis.hash)
        return file.entries.contains { keys.contains($0.key) && $0.link.genesisHash != hash }
    }

    /// The draft's invitations for people on the list, including those who now have an address.
    func invited(_ guests: [Guest], of list: AccountList, in genesis: Genesis) -> [LinksFile.Entry]
    {
        let misread = list.rows.map(list.table.identity).flatMap(MisreadNames.people)
        let people = Set(list.rows.map(list.table.person) + misread).subtracting([""])
        let matched = Set(file.positions(of: guests).compactMap(\.self))
        let keys = Set(genesis.invitations.map(\.key))
        return file.entries.enumerated().filter { index, entry in
            keys.contains(entry.key) && (matched.contains(index) || people.contains(entry.person))
        }.map(\.element)
    }

    /// The draft's invitations that have the name of someone on the list, as after an
    /// e-mail address was added or corrected, or the name columns were swapped.
    func namesakes(of list: AccountList, in genesis: Genesis) -> [LinksFile.Entry] {
        func words(_ name: String) -> [Substring] {
            name.lowercased().split { !$0.isLetter && !$0.isNumber }.sorted()
        }
        let keys = Set(genesis.invitations.map(\.key))
        let open = file.entries.filter { keys.contains($0.key) }
        guard !open.isEmpty else { return [] }
        let labels = list.rows.map(list.table.label)
        let names = Set((labels + labels.flatMap(MisreadNames.readings)).map(words))
            .subtracting([[]])
        return open.filter { names.contains(words($0.label)) }
    }

    func people(in genesis: Genesis) -> [String] {
        let keys = Set(genesis.invitations.map(\.key))
        return file.entries.filter { keys.contains($0.key) }.map(\.person)
    }

    /// How many guests have a link that is not in the draft, as after an interrupted import.
    func leftoverCount(for guests: [Guest], in genesis: Genesis) -> Int {
        let keys = Set(genesis.invitations.map(\.key))
        return file.positions(of: guests).compactMap(\.self)
            .count { !keys.contains(file.entries[$0].key) }
    }

    /// Whom each of the draft's invitations is for, and its amount.
    func descriptions(in genesis: Genesis) -> [String] {
        let labels = Dictionary(file.entries.map { ($0.key, $0.labelWithEmail) }) { $1 }
        return genesis.invitations.map {
            "the invitation of \(labels[$0.key] ?? $0.key.hex) with \(genesis.print($0.amount))"
        }
    }

    /// A guest who is already in the file keeps their secret.
    mutating func invite(_ guests: [Guest], to genesis: Genesis, lifetime: (PublicKey) -> UInt64)
        -> [GenesisInvitation]
    {
        var link = InvitationLink(
            page: file.entries.last?.link.page ?? "", genesisHash: genesis.hash,
            funder: Self.funder(of: genesis), checkpoint: nil, secret: [])
        let positions = file.positions(of: guests)
        return zip(guests, positions).map { guest, position in
            if position == nil {
                link.secret = SecureRandom.bytes(count: 32)
                file.add(guest, link)
            }
            let key = file.entries[position ?? file.entries.count - 1].key
            return GenesisInvitation(key: key, amount: guest.amount, lifetime: lifetime(key))
        }
    }

    /// Saves the links with the hash and amounts of `genesis`.
    ///
    /// - Parameter page: nil keeps each link's page.
    func save(for genesis: Genesis, page: String? = nil, checkpoint: Checkpoint? = nil) throws {
        guard !file.entries.isEmpty else { return }
        let amounts = Dictionary(genesis.invitations.map { ($0.key, $0.amount) }) { $1 }
        let hash = genesis.hash
        var updated = file
        for (index, entry) in file.entries.enumerated() {
            updated.setAmount(genesis.print(amounts[entry.key] ?? .zero), of: index)
            guard amounts[entry.key] != nil else { continue }
            let old = entry.link
            let link = InvitationLink(
                page: page ?? old.page, genesisHash: hash, funder: old.funder,
                checkpoint: checkpoint ?? (old.genesisHash == hash ? old.checkpoint : nil),
                secret: old.secret)
            updated.replaceLink(of: index, with: link)
        }
        try updated.save(isOnlyRecord: true)
    }

    /// What the coordinator must know before sending the links.
    func warnings(for genesis: Genesis) -> [String] {
        let keys = Set(genesis.invitations.map(\.key))
        let unfunded = file.entries.filter { !keys.contains($0.key) }
        let missing = missingCount(in: genesis)
        var lines: [String] = []
        if missing > 0 {
            lines.append("\(path) has no link for \(missing) of the \(keys.count) invitations")
        }
        if !unfunded.isEmpty {
            lines.append(
                "do not send these links, which are not in the genesis and have the amount 0: "
                    + LinksFile.names(of: unfunded, withEmail: true))
        }
        if missing < keys.count {
            lines.append(
                "\(path) is secret: anyone who has it, including you, can redeem every unused "
                    + "link. Back it up, and send each link privately")
        }
        return lines.map { "warning: " + $0 }
    }
}
