import Foundation
import Testing

/// The prices in `AttackCosts.md`. Tests attack with the manual's own figures.
enum AttackPrices {
    /// The numbers after the first cell of the table row that starts with these words.
    static func figures(_ attack: String) throws -> [UInt64] {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../../Sources/Core/Ledger/Specification/AttackCosts.md")
        let rows = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        let row = try #require(rows.first { $0.hasPrefix("| " + attack) })
        let cells = row.dropFirst().drop { $0 != "|" }.filter { $0 != "," }
        return cells.split { !$0.isNumber }.compactMap { UInt64($0) }
    }
}
