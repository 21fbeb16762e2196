import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension QueryCommand {
    struct Report: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "report",
            abstract: "Show the treasurer's report: income, spending and budgets.",
            discussion: """
                Covers the treasury and the budgets, grants and streams that it funded. Dates \
                are in UTC.

                Example:
                  althing query report --since 2027-01-01 --until 2027-12-31
                """)

        /// A dishonest node could page forever.
        private static let pagesMax = 10_000

        @OptionGroup var period: PeriodOptions

        @Option(help: "The asset, by symbol or ID (default: the native token).")
        var asset: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let query = try period.query() + [("asset", asset?.lowercased() ?? "0")]
            let (client, chain) = try await options.connect()
            func fetch(_ query: [(String, String)]) async throws -> TreasuryReportJSON {
                try await client.unverified(Routes.treasuryReport, query: query).marked.value
            }
            var report = try await fetch(query)
            var cursors: Set<String> = []
            while let cursor = report.next, cursors.count < Self.pagesMax,
                cursors.insert(cursor).inserted
            {
                report.append(try await fetch(query + [("cursor", cursor)]))
            }
            guard report.next == nil, report.isBalanced else { throw CommandError.unbalanced }
            let book = try await AssetBook(chain).adding([report.asset] + report.assets, client)
            options.output.show(JSON(sent: report), id: report.closing?.balance.formText) {
                ReportText(report: report, book: book).lines
            }
            period.warn(closing: report.closing, missing: report.missing)
        }
    }
}

extension TreasuryReportJSON {
    /// - Parameter side: `income`, `spending` or `unrecorded`.
    func lines(of side: String) -> [ReportCategoryJSON] {
        categories.filter { $0.category.hasPrefix(side) }
    }

    func total(of side: String) -> Int128 { lines(of: side).sum(\.amount) }

    fileprivate var isBalanced: Bool {
        let totals = ["income", "spending", "unrecorded"].map { total(of: $0) }
        let monthly = [months.sum(\.income), months.sum(\.spending), months.sum(\.unrecorded)]
        let end: Int128 = totals.reduce(opening?.balance.value ?? 0, +)
        guard totals == monthly, end == closing?.balance.value ?? 0 else { return false }
        return budgets.allSatisfy { line in
            let amounts = [
                line.opening, line.funding, line.spending, line.returned, line.unrecorded,
            ]
            let receipts: Int128 = line.otherReceipts?.value ?? 0
            return amounts.sum(\.self) + receipts == line.closing.value
        }
    }
}

extension Array {
    fileprivate func sum(_ amount: KeyPath<Element, SignedAmountJSON>) -> Int128 {
        reduce(0) { $0 + $1[keyPath: amount].value }
    }
}
