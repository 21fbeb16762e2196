import Terminal

/// The addresses and names that would identify a list's rows if other columns were chosen. A
/// journal or a draft would take those rows for other people.
package struct ListAliases {
    private var aliases: [(text: String, line: Int)] = []

    package init(_ list: AccountList) {
        var own: Set<String> = [""]
        for row in list.rows {
            let address = list.cell(.address, of: row)
            own.insert(address.isEmpty ? list.table.person(in: row) : address.lowercased())
            let cells =
                address.isEmpty && row[list.table.emailColumn].isEmpty
                ? row.cells + [list.table.detectedName(in: row)]
                : row.cells.filter {
                    $0 != address && $0.isAddress && $0 != list.cell(.validator, of: row)
                }
            aliases += cells.map { ($0.folded, row.line) }
        }
        aliases.removeAll { own.contains($0.text) }
    }

    /// - Parameter isFunded: takes an address, or a person as in `ListTable.person(in:)`.
    package func warn(where isFunded: (String) -> Bool) {
        guard let problem = problem(isFunded) else { return }
        Console.note("warning: \(problem). Check --address-column and --name-column")
    }

    /// Like `warn`, for payments, which nobody can take back.
    package func check(isFunded: (String) -> Bool) throws {
        guard let problem = problem(isFunded) else { return }
        throw CommandError(
            "bulk.already_paid", "\(problem); nothing was sent",
            hint: "check --address-column and --name-column. If these are other people, remove "
                + "that column from the file", exit: .refused)
    }

    private func problem(_ isFunded: (String) -> Bool) -> String? {
        let lines = Set(aliases.filter { isFunded($0.text) }.map(\.line)).sorted()
        guard !lines.isEmpty else { return nil }
        return "\(linesText(lines)) may be paid twice: another column has a recipient of an "
            + "earlier list"
    }
}
