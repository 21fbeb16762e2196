import ArgumentParser
import Foundation
import ListReader
import Terminal

/// The flags and cell formats of a CSV export (RFC 4180).
package struct CSVOptions: ParsableArguments {
    @Option(help: "Write a CSV file for a spreadsheet; - for standard output.")
    package var csv: String?

    @Option(help: "The CSV's decimal mark; comma also separates the cells with semicolons.")
    var decimalMark = DecimalMark.point

    package init() {}

    /// - Parameter canReplace: judges the start of a different file with the same name.
    package func write(_ rows: [[String]], canReplace: ([UInt8]) -> Bool = { _ in false }) throws {
        guard let file = csv else { return }
        let separator = decimalMark == .point ? "," : ";"
        let lines = rows.map { $0.joined(separator: separator) }
        // The console replaces carriage returns, which could steer a terminal.
        guard file != "-" else { return lines.forEach(Console.write) }
        // Without the byte order mark, Excel would not read it as UTF-8.
        let text = "\u{FEFF}" + lines.map { $0 + "\r\n" }.joined()
        if let old = try? FileHandle(forReadingAtPath: file)?.read(upToCount: 16 << 20),
            old != Data(text.utf8), !canReplace(Array(old))
        {
            throw CommandError(
                "file.exists", "\(file) exists, and replacing it could lose data",
                hint: "choose another name, or delete the file", exit: .refused)
        }
        try text.save(as: file)
    }

    /// Never has three decimals, which a spreadsheet in another locale reads as thousands.
    package func number(_ text: String) -> String {
        (text.dropLast(3).last == "." ? text + "0" : text)
            .replacing(".", with: String(decimalMark.character))
    }

    /// An identifier from the node, which is not trusted either.
    package func word(_ word: String) -> String {
        AssetBook.isSymbol(word) && word.first != "-" ? word : text(word)
    }

    package func text(_ text: String) -> String { text.isEmpty ? "" : DelimitedText.quoted(text) }
}
