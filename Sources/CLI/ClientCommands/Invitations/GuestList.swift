import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import ListReader
import Terminal

/// The people whom `invite create` funds.
struct GuestList {
    private(set) var guests: [Guest]
    private(set) var summary: [String] = []
    private(set) var aliases: ListAliases?
    /// Those on the list who need no link, because they have an address.
    private var members: Set<String> = []

    init(count: Int, amount: Amount) {
        guests = (1...count).map { Guest(number: $0, amount: amount) }
    }

    /// - Parameter standard: the amount for rows without one.
    init(file: String, _ options: ListOptions, standard: Amount?, _ builder: TransactionBuilder)
        throws
    {
        guard !options.sumDuplicates else {
            throw ValidationError("invitations cannot use --sum-duplicates; merge the rows")
        }
        let list = try AccountList(file: file, options, required: [])
        let (chain, table) = (builder.chain, list.table)
        let asset = Asset(symbol: chain.symbol, decimals: chain.decimals)
        let addressed = list.rows.filter { !list.cell(.address, of: $0).isEmpty }
        for row in addressed {
            try list.attempt(row) {
                let text = list.cell(.address, of: row)
                guard (try? builder.address(named: text)) != nil else {
                    throw ListProblem(
                        "`\(text)` is not an account; empty the cell to invite this person, or "
                            + "pass --address-column none if these are postal addresses")
                }
            }
        }
        members = Set(addressed.map(table.person))
        guests = try list.guests(in: asset) { row in
            try list.require(asset, in: row)
            guard list.has(.amount) || standard != nil else {
                throw ListProblem("no amount; pass one, as in `invite create 50\(chain.symbol)`")
            }
            let amount =
                try (list.cell(.amount, of: row).isEmpty ? standard : nil)
                ?? list.amount(.amount, of: row, in: asset)
            let minimum = chain.parameters.minInvitation
            guard amount >= minimum else {
                throw ListProblem("an invitation needs at least \(chain.text(minimum))")
            }
            return Guest(row, of: list, amount: amount)
        }
        guard !guests.isEmpty else {
            throw CommandError(
                "list.invalid",
                "every row of \(file) has an address or the amount 0, so nobody needs a link",
                hint: "pay them with `althing send --csv FILE`", exit: .usage)
        }
        let lines = Set(addressed.map(\.line))
        list.skip(because: "has an address") { lines.contains($0.line) }
        list.hasLinksFile = true
        (summary, aliases) = (list.summary, ListAliases(list))
    }

    /// Each guest's position in the links file; nil for a guest who has no link yet.
    func positions(in file: LinksFile, refunded: Set<PublicKey>) throws -> [Int?] {
        let positions = file.positions(of: guests)
        let matched = Set(positions.compactMap(\.self))
        let absent = file.entries.indices.filter { !matched.contains($0) }.map { file.entries[$0] }
            .filter { $0.person.isEmpty || !members.contains($0.person) }
            .filter { !refunded.contains($0.key) }
        guard !absent.isEmpty else { return positions }
        let names = LinksFile.names(of: absent)
        // A corrected name or e-mail address looks like one person leaving and another joining.
        if let new = positions.firstIndex(of: nil) {
            throw CommandError(
                "file.exists",
                "the list has new people (\(guests[new].label)), while \(file.path) has links for "
                    + "people who are not on it: \(names)",
                hint: "if you corrected a name or e-mail address, correct it in \(file.path) too. "
                    + "If someone has left, cancel their invitation, or keep their row on the list",
                exit: .refused)
        }
        Console.note("warning: no longer on the list: \(names); a funded link still works")
        return positions
    }
}
