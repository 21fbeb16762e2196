import API
import Chain
import CommandSupport
import Cryptography
import ListReader
import Terminal
import Texts

/// A statement for a terminal or a spreadsheet. The web app writes the same CSV.
struct StatementText {
    private static let columns = [
        "time", "height", "kind", "asset", "amount", "stake_change", "balance", "stake",
        "counterparty",
        "proposal", "memo", "transaction",
    ]

    let book: AssetBook
    let names: NameBook
    let account: String
    let isConsolidated: Bool
    let export: CSVOptions

    /// Those of release 0.4, which keep their positions.
    private var firstColumns: [String] {
        Self.columns + (isConsolidated ? ["account", "purpose"] : [])
    }

    private var columns: [String] {
        firstColumns + ["counterparty_name", "proposal_title"]
            + (isConsolidated ? ["category"] : [])
    }

    func lines(_ statement: StatementJSON, hasEntries: Bool) -> [Line] {
        let (asset, symbol) = (statement.asset, book.symbol(of: statement.asset))
        let missing = statement.missing.map {
            Line.field("missing", "blocks \($0.fromHeight) to \($0.toHeight)")
        }
        guard let opening = statement.opening, let closing = statement.closing else {
            return missing
        }
        func line(_ name: String, _ position: StatementPositionJSON) -> [Line] {
            let stake =
                position.stake.value == 0
                ? "" : " and \(number(position.stake, asset)) \(symbol) staked"
            let balance = "\(number(position.balance, asset)) \(symbol)"
            let time = position.time.map { "at \(printable($0)), " } ?? ""
            return [.field(name, "\(balance)\(stake), \(time)after block \(position.height)")]
        }
        let table: [Line] =
            hasEntries && !statement.items.isEmpty
            ? [.table(table(statement))]
            : [.field("entries", "\(statement.items.count)")]
        return missing + line("opening", opening) + table + line("closing", closing)
    }

    private func table(_ statement: StatementJSON) -> TextTable {
        func change(_ amount: SignedAmountJSON) -> String {
            amount.value == 0 ? "" : (amount.value > 0 ? "+" : "") + number(amount, statement.asset)
        }
        let rows = statement.items.map { entry -> [String] in
            let figures = [
                String(entry.timeMs.minuteText.prefix(16)), printable(entry.kind),
                change(entry.amount),
                entry.account.map { names.short($0.text) } ?? change(entry.stakeChange),
                number(entry.balance, statement.asset),
            ]
            return figures + [
                entry.counterparty.map { names.short($0.text) } ?? "",
                entry.motions.map { "motion \($0.listed)" } ?? entry.proposal?.description ?? "",
                printable(entry.memo),
            ]
        }
        return TextTable(
            [
                "time (UTC)", "kind", "amount", isConsolidated ? "account" : "stake", "balance",
                "counterparty", "proposal", "memo",
            ], rows: rows)
    }

    func rows(_ statements: [StatementJSON]) -> [[String]] {
        var rows = [columns]
        for statement in statements {
            let asset = export.word(book.symbol(of: statement.asset).lowercased())
            rows += cells(of: statement).map { row in
                columns.map { $0 == "asset" ? asset : row[$0] ?? "" }
            }
        }
        return rows
    }

    /// Whether a file is a statement of this account to which nobody has added a column or a note.
    func canReplace(_ bytes: [UInt8]) -> Bool {
        // Large statements exceed a list's limits, so only the first rows are compared.
        return [DelimitedText.Separator.comma, .semicolon].contains { separator in
            let rows = try? DelimitedText.records(in: bytes, separator: separator, limit: 10_000)
            let header = rows?.first?.cells ?? []
            return [columns, firstColumns].contains(header)
                && (rows ?? []).allSatisfy {
                    $0.cells.count == header.count
                        && ($0[2] != "opening" || ["", heading].contains($0[10]))
                }
        }
    }

    /// The memo of each `opening` row.
    private var heading: String { "Account \(account)" + (isConsolidated ? ", consolidated" : "") }

    private func cells(of statement: StatementJSON) -> [[String: String]] {
        let asset = statement.asset
        func row(_ kind: String, _ position: StatementPositionJSON?) -> [[String: String]] {
            guard let position else { return [] }
            let (balance, stake) = (cell(position.balance, asset), cell(position.stake, asset))
            return [
                [
                    "time": position.time.flatMap { TimeText.parse($0.text) }.map(TimeText.print)
                        ?? "",
                    "height": "\(position.height)", "kind": kind, "balance": balance,
                    "stake": stake, "memo": kind == "opening" ? export.text(heading) : "",
                ]
            ]
        }
        let missing = statement.missing.map {
            [
                "kind": "missing",
                "memo": export.text("This node lacks blocks \($0.fromHeight) to \($0.toHeight)."),
            ]
        }
        let entries = statement.items.map { entry -> [String: String] in
            let name = entry.counterparty.flatMap { names.publicName(of: $0.text) } ?? ""
            return [
                "time": TimeText.print(entry.timeMs), "height": "\(entry.height)",
                "kind": export.word(entry.kind),
                "amount": cell(entry.amount, asset), "stake_change": cell(entry.stakeChange, asset),
                "balance": cell(entry.balance, asset), "stake": cell(entry.stake, asset),
                "counterparty": export.word(entry.counterparty?.text ?? ""),
                "proposal": entry.proposal?.description ?? "",
                "memo": export.text(entry.memo), "transaction": entry.tx?.hex ?? "",
                "account": export.word(entry.account?.text ?? ""),
                "purpose": export.text(entry.account.map(purpose) ?? ""),
                "counterparty_name": export.text(name),
                "proposal_title": export.text(entry.proposalTitle ?? ""),
                "category": export.text(entry.category ?? ""),
            ]
        }
        return missing + row("opening", statement.opening) + entries
            + row("closing", statement.closing)
    }

    private func number(_ amount: SignedAmountJSON, _ asset: AssetID) -> String {
        book.signedNumber(amount.value, of: asset)
    }

    private func cell(_ amount: SignedAmountJSON, _ asset: AssetID) -> String {
        export.number(number(amount, asset))
    }

    private func purpose(of account: AddressJSON) -> String {
        account.text == self.account ? "Treasury" : names.purpose(of: account.text) ?? ""
    }
}

extension AssetBook {
    /// In tokens. Unlike a balance, a total can exceed an `Amount`.
    func signedNumber(_ value: Int128, of asset: AssetID) -> String {
        let (digits, decimals) = (String(value.magnitude), Int(self[asset]?.decimals ?? 0))
        let padded = String(repeating: "0", count: max(0, decimals + 1 - digits.count)) + digits
        var fraction = padded.suffix(decimals)
        while fraction.last == "0" { fraction.removeLast() }
        let whole = "\(value < 0 ? "-" : "")\(padded.dropLast(decimals))"
        return fraction.isEmpty ? whole : "\(whole).\(fraction)"
    }
}
