import Terminal

/// Decides which columns hold the address, the amount and the name. Where several could, the user
/// must choose.
extension ListTable {
    /// - Parameter required: the roles that need a column.
    func assigningColumns(_ options: ListOptions, required: [ListColumn]) throws(ListProblem)
        -> Self
    {
        var table = self
        try table.apply(options)
        table.findUndecided(options, required: required)
        let unread = table.find([.other, .ignored])
        table.findPeople(in: unread.filter { layout.columns[$0] == .other })
        return table
    }

    private mutating func apply(_ options: ListOptions) throws(ListProblem) {
        if options.addressColumn != nil { ignore([.address]) }
        if options.amountColumn != nil { ignore([.amount, .unclear]) }
        for name in options.ignoreColumn {
            guard let index = layout.indices(of: name).first else { throw noColumn(name, "ignore") }
            layout.columns[index] = .ignored
        }
        let choices: [(String?, String, ListColumn)] = [
            (options.addressColumn, "address", .address), (options.amountColumn, "amount", .amount),
            (options.nameColumn, "name", .ignored),
        ]
        var chosen: Set<Int> = []
        for case (let choice?, let flag, let role) in choices {
            let indices = layout.indices(of: choice)
            if indices.isEmpty, choice == "none", role != .ignored { continue }
            guard let index = indices.first else { throw noColumn(choice, flag) }
            guard indices.count == 1 else {
                throw ListProblem(
                    "--\(flag)-column: `\(choice)` is ambiguous; pass one of \(menu(of: indices))")
            }
            guard chosen.insert(index).inserted else {
                throw ListProblem("`\(layout.name(of: index))` is chosen twice")
            }
            layout.columns[index] = role
            if role == .ignored { chosenNameColumn = index }
        }
    }

    private func noColumn(_ choice: String, _ flag: String) -> ListProblem {
        ListProblem(
            "--\(flag)-column: there is no column `\(choice)`; the list has "
                + menu(of: Array(titles.indices)))
    }

    private mutating func findUndecided(_ options: ListOptions, required: [ListColumn]) {
        if options.addressColumn == nil {
            let titled = find([.address])
            let rivals =
                find([.address], with: \.isAddress).isEmpty
                ? find([.other, .suspect], with: \.isAddress) : []
            if titled.isEmpty, rivals.count == 1, holdsRecipients(rivals[0]) {
                layout.columns[rivals[0]] = .address
            } else if titled.count > 1 || !rivals.isEmpty
                || titled.isEmpty && required.contains(.address)
            {
                undecided.append((.address, (titled + rivals).sorted()))
            }
        }
        let amounts = find([.amount]).count
        let isContested = amounts > 1 || !find([.unclear], with: { !$0.isEmpty }).isEmpty
        if isContested || amounts == 0 {
            let numeric = find([.amount, .unclear, .other], with: \.resemblesAmount)
            let mayBeUntitled =
                !options.namesColumns && numeric.contains { !ListTitle(titles[$0]).isFamiliar }
            if isContested || mayBeUntitled || required.contains(.amount) {
                undecided.append((.amount, numeric))
            }
        }
        ignore(undecided.map(\.role))
    }

    /// For the sole column of addresses, whose title is unknown.
    private func holdsRecipients(_ index: Int) -> Bool {
        !ListTitle(titles[index]).isThirdParty && layout.columns[index] == .other
            && !find([.other], with: \.isEmpty).contains(index)
    }

    private mutating func ignore(_ meanings: [ListColumn]) {
        for index in find(meanings) { layout.columns[index] = .ignored }
    }

    private func find(_ meanings: [ListColumn]) -> [Int] {
        layout.columns.indices.filter { meanings.contains(layout.columns[$0]) }
    }

    private func find(_ meanings: [ListColumn], with test: (String) -> Bool) -> [Int] {
        find(meanings).filter { index in
            body.contains { test($0[index]) && !$0.isComment(separator) && $0.cells != titles }
        }
    }

    // MARK: Offering the choice

    /// Flag values with examples: `score (31), credits (1250.5)`.
    func menu(of indices: [Int]) -> String {
        indices.prefix(20).map { "\(Shell.quoted(layout.choice(for: $0))) (\(example(of: $0)))" }
            .joined(separator: ", ") + (indices.count > 20 ? ", …" : "")
    }

    private func example(of index: Int) -> String {
        let cell = body.first { !$0[index].isEmpty }?[index] ?? "empty"
        return printable(cell.count > 14 ? "\(cell.prefix(13))…" : cell)
    }

    /// Asks for the undecided columns. An empty answer leaves a column undecided.
    func askForColumns(_ options: inout ListOptions) {
        let rows = titles.indices.map { index -> [String] in
            ["\(index + 1)", printable(String(titles[index].prefix(50))), example(of: index)]
        }
        Console.note([.table(TextTable(["column", "title", "example"], rows: rows))])
        for (role, _) in undecided {
            guard let choice = ask(for: role) else { return }
            if role == .address {
                options.addressColumn = choice
            } else {
                options.amountColumn = choice
            }
            Console.note("using --\(role)-column \(Shell.quoted(choice))")
        }
    }

    private func ask(for role: ListColumn) -> String? {
        while true {
            Console.prompt("Which column holds the \(role)? Enter its number, or none: ")
            guard let answer = readLine()?.trimmingInvisible, !answer.isEmpty else { return nil }
            if answer == "none" { return answer }
            let indices = layout.indices(of: answer)
            let index = indices.count == 1 ? indices[0] : indices.first { "\($0 + 1)" == answer }
            if let index { return layout.choice(for: index) }
        }
    }
}
