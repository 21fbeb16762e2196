import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal

/// The CSV file of `invite create`, which records whose link is whose.
///
/// A spreadsheet or a mail-merge tool may have reordered it, added columns or changed its dialect.
struct LinksFile {
    struct Entry {
        /// As in `ListTable.person(in:)`.
        let person: String
        let label: String
        var link: InvitationLink
        var cells: [String]

        var key: PublicKey { link.key }
    }

    let path: String
    private(set) var entries: [Entry] = []
    private var titles: [String]

    /// A file that does not exist yet.
    init(path: String, titles: [String]) {
        self.path = path
        self.titles = titles + ["amount", "link"]
    }

    init(reading path: String) throws {
        self.path = path
        guard let table = try? Self.table(ListFile.text(at: path)) else {
            throw Self.unusable(path, "it is not a file from `invite create`")
        }
        titles = table.titles
        entries = try table.body.map { row in
            guard let entry = Self.entry(row, of: table) else {
                throw Self.unusable(path, "line \(row.line) has no complete invitation link")
            }
            return entry
        }
    }

    /// Whom each link is for. Rows without a link are skipped, because nothing is funded from this.
    static func labels(in path: String) throws -> [PublicKey: String] {
        let text = try ListFile.text(at: path)
        guard let table = try? table(text) else { return [:] }
        let pairs = table.body.compactMap { entry($0, of: table) }.map { ($0.link.key, $0.label) }
        return Dictionary(pairs) { $1 }
    }

    /// A link contains `=`, so only a spreadsheet's separators are considered.
    private static func table(_ text: String) throws -> ListTable {
        try ListTable(text: text, separators: [.tab, .semicolon, .comma])
    }

    private static func entry(_ row: ListTable.Row, of table: ListTable) -> Entry? {
        let label = table.label(of: row)
        return row.cells.lazy.compactMap { InvitationLink($0) }.first.map {
            Entry(
                person: table.person(in: row), label: label.isEmpty ? "line \(row.line)" : label,
                link: $0, cells: row.cells)
        }
    }

    static func unusable(_ path: String, _ cause: String) -> CommandError {
        CommandError(
            "file.exists", "cannot use \(path): \(cause)",
            hint: "if it holds this list's links, restore it; only for other people, choose "
                + "another file with --to", exit: .refused)
    }

    mutating func add(_ guest: Guest, _ link: InvitationLink) {
        entries.append(Entry(person: guest.person, label: guest.label, link: link, cells: []))
        var written: Set<Int> = []
        for (title, cell) in guest.cells + [("link", link.text)] {
            // Titles can repeat, and the list may have gained a column.
            let column = titles.indices.first { titles[$0] == title && !written.contains($0) }
            if column == nil { titles.append(title) }
            written.insert(column ?? titles.count - 1)
            set(cell, column: column ?? titles.count - 1, of: entries.count - 1)
        }
    }

    mutating func replaceLink(of index: Int, with link: InvitationLink) {
        entries[index].link = link
        entries[index].cells = entries[index].cells.map {
            InvitationLink($0) == nil ? $0 : link.text
        }
    }

    mutating func setAmount(_ text: String, of index: Int) {
        guard let column = titles.lastIndex(of: "amount") else { return }
        set(text, column: column, of: index)
    }

    private mutating func set(_ cell: String, column: Int, of index: Int) {
        while entries[index].cells.count <= column { entries[index].cells.append("") }
        entries[index].cells[column] = cell
    }

    func save() throws {
        let rows = entries.map { $0.cells + titles.dropFirst($0.cells.count).map { _ in "" } }
        // The byte order mark makes Excel read names as UTF-8.
        let text = "\u{FEFF}" + ([titles] + rows).map { DelimitedText.line($0) + "\n" }.joined()
        do {
            try PrivateFile.replace(path, bytes: Array(text.utf8))
        } catch {
            throw CommandError("file.write", "cannot write \(path): \(error)", exit: .storage)
        }
    }
}
