import Chain
import ListReader
import Terminal

/// Someone to invite.
package struct Guest {
    /// As in `ListTable.person(in:)`.
    package let person: String
    package let label: String
    package let cells: [(title: String, text: String)]
    package let amount: Amount
    private let identity: String

    /// What an earlier release may have stored instead of `person`.
    package var misreadPeople: [String] { MisreadNames.people(named: identity) }

    package init(number: Int, amount: Amount) {
        (person, identity, label, cells) = ("", "", "link \(number)", [])
        self.amount = amount
    }

    package init(_ row: AccountList.Row, of list: AccountList, amount: Amount) {
        person = list.table.person(in: row)
        identity = list.table.identity(in: row)
        label = "line \(row.line): \(printable(list.table.label(of: row)))"
        cells = list.personalCells(of: row)
        self.amount = amount
    }
}
