import ArgumentParser
import Chain
import Cryptography
import ListReader
import Terminal
import Texts

extension GenesisCommand.AddAccounts {
    /// The rows without an address.
    func guests(in list: AccountList, _ genesis: Genesis) throws -> [Guest] {
        try list.guests(in: genesis.nativeAsset) { row in
            guard inviter != nil || genesis.revision.hasGenesisInvitations else {
                throw ListProblem(
                    "no address; add one, or use `genesis add-accounts` with --inviter ACCOUNT or "
                        + "--skip-missing")
            }
            let terms = [ListColumn.vesting, .cliff, .vestingAmount].map {
                list.cell($0, of: row)
            }
            guard terms.allSatisfy(["", "0"].contains) else {
                throw ListProblem("vesting needs an address, because invitations do not vest")
            }
            let amount = try list.amount(.amount, of: row, in: genesis.nativeAsset)
            let minimum = genesis.parameters.minInvitation
            guard amount >= minimum else {
                throw ListProblem("an invitation needs at least \(genesis.print(minimum))")
            }
            return Guest(row, of: list, amount: amount)
        }
    }

    /// No flag confirms that invitations are wanted, so a forgotten address or an outdated total
    /// must not become one.
    func checkArePeople(_ guests: [Guest], beside members: [Amount], in list: AccountList) throws {
        let amounts = (members + guests.map(\.amount)).sorted()
        let rest = Array(amounts.dropLast()).clampedSum
        let nearTotal = rest.lowered(by: rest.value / 4)...rest.advanced(by: rest.value / 4)
        let secondLargest = amounts.dropLast().last ?? .zero
        // A total is above or below at least two rows.
        let edges = amounts.count > 2 ? [list.rows.first?.line, list.rows.last?.line] : []
        let rows = list.rows.filter { list.cell(.address, of: $0).isEmpty }
        _ = try list.map(Array(zip(rows, guests)), row: \.0) { row, guest in
            // Nameless rows are matched in order, so nothing else may identify them.
            let isInterchangeable = members.isEmpty && guest.cells.allSatisfy(\.text.isEmpty)
            guard isInterchangeable || !guest.person.isEmpty else {
                throw ListProblem(
                    "no address; add a name or e-mail address to invite, or remove the row")
            }
            if edges.contains(row.line), guest.amount > secondLargest,
                nearTotal.contains(guest.amount),
                !guest.person.contains("@")
            {
                throw ListProblem(
                    "this row may be a total; remove it, or give it an address or e-mail address")
            }
        }
    }

    /// Without `--expires`, an invitation keeps its lifetime, and a new one gets the longest.
    func lifetimes(in genesis: Genesis) throws -> (PublicKey) -> UInt64 {
        let earlier = Dictionary(genesis.invitations.map { ($0.key, $0.lifetime) }) { $1 }
        if expires == nil, let longest = earlier.values.max() {
            return { earlier[$0] ?? longest }
        }
        let lifetime = try PeriodText.parse(expires ?? "90d", "--expires")
        guard (1...Invitation.lifetimeMax).contains(lifetime) else {
            throw ValidationError("--expires must be above 0 and at most 180d")
        }
        return { _ in lifetime }
    }

    /// Nil if the draft neither has nor gets invitations.
    func linksFile(for guests: [Guest], _ genesis: Genesis) throws -> GenesisLinks? {
        guard !genesis.invitations.isEmpty || inviter == nil && !guests.isEmpty else { return nil }
        let file = try GenesisLinks(
            path: links ?? GenesisLinks.defaultPath(beside: options.genesis),
            titles: guests.first?.cells.map(\.title) ?? [], of: genesis)
        // Only the file says who is already invited, so without it someone could be funded twice.
        let missing = file.missingCount(in: genesis)
        guard missing == 0 || removeUnlisted else {
            throw CommandError(
                "genesis.links_missing",
                "\(file.path) has no link for \(missing) of the draft's invitations",
                hint: "restore the file, or pass it to --links. To replace lost links, import the "
                    + "whole list with --replace --remove-unlisted", exit: .notFound)
        }
        // Links that were shared in a rehearsal must not redeem real funds.
        guard missing < genesis.invitations.count || !file.hasCompletedLinks else {
            throw CommandError(
                "file.exists", "\(file.path) has the completed links of another genesis",
                hint: "they may have been shared; move or rename the file to get new links",
                exit: .refused)
        }
        let leftovers = inviter == nil ? file.leftoverCount(for: guests, in: genesis) : 0
        guard leftovers > 0 else { return file }
        guard replace else {
            throw CommandError(
                "file.exists",
                "\(file.path) has links for \(leftovers) of these people that are not in the draft",
                hint: "for a new chain, choose another file with --links. To reuse their secrets, "
                    + "as after an interrupted import, pass --replace", exit: .refused)
        }
        Console.note("warning: reusing \(leftovers) of the earlier secrets in \(file.path)")
        return file
    }

    /// Removes the invitations that this import replaces.
    ///
    /// - Returns: with `--replace`, a line for every other invitation, removed or kept.
    func removeInvitations(
        of guests: [Guest], _ list: AccountList, _ file: GenesisLinks, in genesis: inout Genesis
    ) throws -> [String] {
        let invited = file.invited(guests, of: list, in: genesis)
        guard replace || invited.isEmpty else {
            throw CommandError(
                "list.invalid", "already invited in the draft: \(LinksFile.names(of: invited))",
                hint: "pass --replace; nothing was changed", exit: .usage)
        }
        let keys = Set(invited.map(\.key))
        genesis.invitations.removeAll { keys.contains($0.key) }
        let namesakes = removeUnlisted ? [] : file.namesakes(of: list, in: genesis)
        guard namesakes.isEmpty else {
            throw CommandError(
                "list.invalid",
                "these people seem to be invited already, with other details: "
                    + LinksFile.names(of: namesakes, withEmail: true),
                hint: "import the whole list, including any namesakes, with --replace "
                    + "--remove-unlisted; nothing was changed", exit: .usage)
        }
        guard replace, !genesis.invitations.isEmpty else { return [] }
        let others = file.descriptions(in: genesis)
        guard removeUnlisted else {
            return others.map { "kept " + $0 } + [
                "warning: the kept invitations are not in the list; to remove them, repeat this "
                    + "command with --remove-unlisted"
            ]
        }
        genesis.invitations = []
        return others.map { "removed " + $0 }
    }

    func invitationSummary(of added: [GenesisInvitation], _ genesis: Genesis) -> [Line] {
        let amounts = added.map(\.amount)
        let lifetime = added.map(\.lifetime).min() ?? 0
        let total =
            Line.field(
                "invited",
                "\(genesis.print(amounts.clampedSum)) for \(added.count) "
                    + (added.count == 1 ? "row" : "rows") + " without an address, "
                    + "valid for at least \(DurationText.print(lifetime))")
        let flags = options.flag + (links.map { ["--links", $0] } ?? [])
        let next = Shell.command(["genesis", "links", "--page", "URL"] + flags)
        return [total] + amounts.extremes(genesis.print).map { Line.field("links", $0) }
            + [.sentence("once the genesis is final, complete the links: \(next)").hint]
    }
}
