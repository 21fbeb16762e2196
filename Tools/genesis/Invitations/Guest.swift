import Chain
import Terminal

/// Someone to invite.
package struct Guest {
    /// As in `ListTable.person(in:)`.
    package let person: String
    package let label: String
    package let cells: [(title: String, text: String)]
    package let amount: Amount
    /// Empty if an e-mail address identifies the guest.
    private let name: String

    /// What an earlier release may have stored instead of `person`.
    package var misreadPeople: [String] { MisreadNames.people(named: name) }

    package init(number: Int, amount: Amount) {
        (person, name, label, cells) = ("", "", "link \(number)", [])
        self.amount = amount
    }

    package init(_ row: AccountList.Row, of list: AccountList, amount: Amount) {
        person = list.table.person(in: row)
        name = person.contains("@") ? "" : list.table.label(of: row)
        label = "line \(row.line): \(printable(list.table.label(of: row)))"
        cells = list.personalCells(of: row)
        self.amount = amount
    }
}
