import Chain
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import ListReader
import Terminal

/// The CSV file of `invite create` and `genesis add-accounts`, which records whose link is whose.
///
/// A spreadsheet or a mail-merge tool may have reordered it, added columns or changed its dialect.
package struct LinksFile {
    package struct Entry {
        /// As in `ListTable.person(in:)`.
        package let person: String
        package let label: String
        var link: InvitationLink
        /// The link's key, which is slow to derive.
        package fileprivate(set) var key: PublicKey
        var cells: [String]

        /// Tells apart two rows with one name, as after a corrected e-mail address.
        var labelWithEmail: String {
            printable(person.contains("@") && !label.contains("@") ? "\(label) <\(person)>" : label)
        }
    }

    /// Above a list's limit, because each row gains a link.
    private static let bytesMax = GivenText.largeBytesMax

    package let path: String
    package private(set) var entries: [Entry] = []
    private var titles: [String]
    private var hasNewColumns = false

    /// A file that does not exist yet.
    package init(path: String, titles: [String]) {
        self.path = path
        self.titles = titles + ["amount", "link"]
    }

    /// - Parameters:
    ///   - option: the flag that selects another file, if every caller has it.
    ///   - isOwn: whether a link has the expected funder and chain.
    package init(reading path: String, option: String?, isOwn: (InvitationLink) -> Bool) throws {
        self.path = path
        let text = try ListFile.text(at: path, atMost: Self.bytesMax)
        guard let table = try? Self.table(text) else {
            throw Self.unusable(path, option: option, "it is not a file of invitation links")
        }
        titles = table.titles
        entries = try table.body.map { row in
            guard let entry = Self.entry(row, of: table) else {
                throw Self.unusable(
                    path, option: option, "line \(row.line) has no complete invitation link")
            }
            return entry
        }
        guard !entries.isEmpty, Set(entries.map(\.key)).count == entries.count else {
            throw Self.unusable(path, option: option, "it has no links, or one link twice")
        }
        guard entries.map(\.link).allSatisfy(isOwn) else {
            throw Self.unusable(path, option: option, "it has links of another account or chain")
        }
    }

    package static func unusable(_ path: String, option: String?, _ cause: String) -> CommandError {
        let remedy = option.map { "choose another file with \($0)" } ?? "move it aside"
        return CommandError(
            "file.exists", "cannot use \(path): \(cause)",
            hint: "if it holds this list's links, restore it; only for other people, \(remedy)",
            exit: .refused)
    }

    /// Whom each link is for. Rows without a link are skipped, because nothing is funded from this.
    package static func labels(in path: String) throws -> [PublicKey: String] {
        let text = try ListFile.text(at: path, atMost: Self.bytesMax)
        guard let table = try? table(text) else { return [:] }
        let pairs = table.body.compactMap { entry($0, of: table) }.map { ($0.key, $0.label) }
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
                link: $0, key: $0.key, cells: row.cells)
        }
    }

    /// Each guest's row; nil for a guest who has no link yet.
    package func positions(of guests: [Guest]) -> [Int?] {
        // Guests without a name are interchangeable, so they match in order.
        var unmatched = Dictionary(grouping: entries.indices) { entries[$0].person }
            .mapValues { $0[...] }
        let positions = guests.map { unmatched[$0.person]?.popFirst() }
        unmatched = unmatched.filter { !$0.value.isEmpty }
        return zip(guests, positions).map { guest, position -> Int? in
            guard position == nil, !unmatched.isEmpty else { return position }
            let person = guest.misreadPeople.first { unmatched[$0] != nil }
            return person.flatMap { unmatched[$0]?.popFirst() }
        }
    }

    /// The first 20 labels, for a message.
    package static func names(of entries: [Entry], withEmail: Bool = false) -> String {
        entries.prefix(20).map { withEmail ? $0.labelWithEmail : printable($0.label) }.joined(
            separator: ", ")
            + (entries.count > 20 ? ", …" : "")
    }

    package mutating func add(_ guest: Guest, _ link: InvitationLink) {
        entries.append(
            Entry(person: guest.person, label: guest.label, link: link, key: link.key, cells: []))
        var written: Set<Int> = []
        for (title, cell) in guest.cells + [("link", link.text)] {
            // Titles can repeat, and the list may have gained a column.
            let column = titles.indices.first { titles[$0] == title && !written.contains($0) }
            if column == nil {
                titles.append(title)
                hasNewColumns = true
            }
            written.insert(column ?? titles.count - 1)
            set(cell, column: column ?? titles.count - 1, of: entries.count - 1)
        }
    }

    package mutating func replaceLink(of index: Int, with link: InvitationLink) {
        if link.secret != entries[index].link.secret { entries[index].key = link.key }
        entries[index].link = link
        entries[index].cells = entries[index].cells.map {
            InvitationLink($0) == nil ? $0 : link.text
        }
    }

    package mutating func setAmount(_ text: String, of index: Int) {
        guard let column = titles.lastIndex(of: "amount") else { return }
        set(text, column: column, of: index)
    }

    private mutating func set(_ cell: String, column: Int, of index: Int) {
        while entries[index].cells.count <= column { entries[index].cells.append("") }
        entries[index].cells[column] = cell
    }

    /// Call this while holding `FileLock.editing`.
    ///
    /// - Parameter isOnlyRecord: whether nothing but this file says who has been invited.
    package func save(isOnlyRecord: Bool = false) throws {
        let rows = entries.map { $0.cells + titles.dropFirst($0.cells.count).map { _ in "" } }
        let text = ([titles] + rows).map { DelimitedText.line($0) + "\n" }.joined()
        // The byte order mark makes Excel read names as UTF-8.
        let bytes = Array("\u{FEFF}".utf8) + text.utf8
        guard bytes.count <= Self.bytesMax, let table = try? Self.table(text) else {
            throw CommandError(
                "file.too_long", "\(path) would be too large to read again",
                hint: "remove the columns that you do not need; nothing was changed", exit: .usage)
        }
        if isOnlyRecord || hasNewColumns { try checkPeople(in: table) }
        do {
            try DurableFile.replace(path, with: bytes)
        } catch {
            throw CommandError("file.write", "cannot write \(path): \(error)", exit: .storage)
        }
        DurableFile.removeLeftovers(beside: path)
    }

    /// Someone who is not recognised when the file is read again would be funded twice.
    private func checkPeople(in table: ListTable) throws {
        guard table.body.map(table.person) == entries.map(\.person) else {
            throw CommandError(
                "list.invalid", "the list's name or e-mail columns differ from those of \(path)",
                hint: "title them `name` and `email` in both files, and do not pass them to "
                    + "--ignore-column; nothing was changed", exit: .usage)
        }
    }
}
