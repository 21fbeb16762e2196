import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import StateQueries
import StateTree

/// The node's journal. The defaults are those of a node that has recorded nothing.
public struct BookAccess: Sendable {
    public typealias Balances = (found: [(BalanceID, Amount)], next: BalanceID?)
    public typealias Days = (days: [TreasuryFlow], next: Timestamp?)

    public var movements: @Sendable (Height) -> [Movement]? = { _ in nil }
    /// This and `balances` throw `JournalPruned`.
    public var statement: @Sendable (AccountStatement.Request) throws -> AccountStatement = { _ in
        AccountStatement()
    }
    public var balances: @Sendable (Height, _ after: BalanceID?, _ limit: Int) throws -> Balances =
        { _, _, _ in ([], nil) }
    /// The proposal that funded a stream's account.
    public var funding: @Sendable (Address) -> ProposalID? = { _ in nil }
    public var treasuryDays: @Sendable (AssetID, _ before: Timestamp?, _ limit: Int) -> Days = {
        _, _, _ in ([], nil)
    }
}

/// Statements, the treasury report and past balances.
struct BookRoutes: RouteGroup {
    let sources: RouteSources
    let labels: LabelRoute

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.statement) {
            try await statement(of: queries.address(in: $1.path), $0.query)
        }
        table.answer(Routes.treasuryStatement) { request, _ in
            try await statement(of: nil, request.query)
        }
        table.answer(Routes.treasuryReport) { request, _ in try await report(request.query) }
        table.answer(Routes.balanceSheet) { request, _ in try await balanceSheet(request.query) }
        table.answer(Routes.treasuryDays) { request, _ in
            let query = request.query
            let (days, next) = node.books.treasuryDays(
                try await queries.asset(in: query), try query.numberCursor().map { Timestamp($0) },
                try query.pageSize())
            return Page(items: days.map { TreasuryDayJSON($0) }, next: next?.description)
        }
    }

    private func report(_ query: Query) async throws -> TreasuryReportJSON {
        let cursor = try query.text("cursor").map { try ReportCursor($0) }
        let most = RequestLimits.reportEntriesMax
        let entriesMax = try query.number("maxEntries", max: most, standard: most)
        let period = try await statement(of: nil, query, from: cursor?.position, limit: 0)
        var builder = ReportBuilder(
            period, entriesMax: entriesMax, labels, state: await node.state())
        return try builder.page(from: cursor)
    }

    /// Without an account, the statement is consolidated.
    private func statement(of account: Address?, _ query: Query) async throws -> StatementJSON {
        let cursor = try query.text("cursor").map { try AccountStatement.Cursor($0) }
        return try await statement(of: account, query, from: cursor, limit: query.pageSize())
    }

    private func statement(
        of account: Address?, _ query: Query, from cursor: AccountStatement.Cursor?, limit: Int
    ) async throws -> StatementJSON {
        let since = Timestamp(try query.integer("sinceMs") ?? 0)
        let until = Timestamp(try query.integer("untilMs") ?? .max)
        var request = AccountStatement.Request(
            account: account ?? ModuleAccounts.treasury, asset: try await queries.asset(in: query),
            period: since..<max(since, until), cursor: cursor, limit: limit)
        request.isConsolidated = account == nil
        let now = await node.status().timestamp
        let page = try await readBooks(through: request.cursor?.closing ?? .genesis) {
            try node.books.statement(request)
        }
        func ifRecorded(_ time: Timestamp) -> TimeJSON? {
            let isMissing = page.missing.contains { $0.since <= time && time <= $0.until }
            return node.chain.genesisTime <= time && time <= now && !isMissing
                ? TimeJSON(time) : nil
        }
        var json = StatementJSON(page, of: request.asset, next: page.next?.text, node.chain)
        let state = await node.state()
        var titles: [ProposalID: String] = [:]
        for id in Set(page.entries.compactMap(\.proposal)) {
            titles[id] = node.archive.title(of: id, over: state)
        }
        for (index, entry) in page.entries.enumerated() {
            json.items[index].proposalTitle = entry.proposal.flatMap { titles[$0] }
            if account == nil {
                json.items[index].category = ReportCategory(entry, labels, over: state).key
            }
            let motions = entry.transaction.map(node.archive.executedMotions) ?? []
            if !motions.isEmpty { json.items[index].motions = motions }
        }
        json.opening?.time = ifRecorded(request.period.lowerBound)
        json.closing?.time = ifRecorded(request.period.upperBound)
        return json
    }

    /// The cursor is `height.address.asset`, so that all pages are of one block.
    private func balanceSheet(_ query: Query) async throws -> BalanceSheetJSON {
        let prefix = node.chain.addressPrefix
        let head = await node.status().height
        var height = try query.integer("height").map { Height($0) } ?? head
        var after: BalanceID?
        if let parts = query.text("cursor")?.split(separator: ".").map(String.init) {
            guard parts.count == 3, let pinned = UInt64(decimal: parts[0]),
                let account = try? Address(text: parts[1], prefix: prefix),
                let asset = UInt64(decimal: parts[2])
            else { throw Problem.badCursor }
            (height, after) = (Height(pinned), BalanceID(account, AssetID(asset)))
        }
        let size = try query.pageSize()
        let (found, next) = try await readBooks(through: height) {
            try node.books.balances(height, after, size)
        }
        return BalanceSheetJSON(
            found, at: height,
            next: next.map { "\(height).\($0.account.text(prefix: prefix)).\($0.asset)" },
            node.chain)
    }

    private func readBooks<Value>(through height: Height, _ read: () throws -> Value) async throws
        -> Value
    {
        let head = await node.status().height
        guard height <= head else { throw Problem(StateAbsence.notFinal(newest: head)) }
        do {
            return try read()
        } catch let error as JournalPruned {
            throw Problem(
                .statePruned, "This node has no balances from before block \(error.oldest).",
                hint: "Start later, or use an archive node.",
                details: ["oldestHeight": error.oldest.description])
        }
    }

}

extension AccountStatement.Cursor {
    init(_ text: String) throws(Problem) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt64(decimal: String($0)) }
        guard parts.count == 4, numbers.count == 4, numbers[0] <= numbers[1],
            numbers[1] <= numbers[2]
        else { throw .badCursor }
        self.init(
            opening: Height(numbers[0]), closing: Height(numbers[2]), height: Height(numbers[1]),
            skip: Int(clamping: numbers[3]))
    }

    var text: String { "\(opening).\(height).\(closing).\(skip)" }
}
