import Chain

/// The totals of the consolidated statement (<doc:Responses#Treasury-report>).
public struct TreasuryReportJSON: Codable, Sendable {
    public let asset: AssetID
    public let assets: [AssetID]
    /// Null if the node has nothing of the period.
    @Nullable public var opening: StatementPositionJSON?
    @Nullable public var closing: StatementPositionJSON?
    public let missing: [MissingBlocksJSON]
    public var categories: [ReportCategoryJSON] = []
    public var months: [ReportMonthJSON] = []
    public var budgets: [ReportBudgetJSON] = []
    public var next: String?

    /// An empty report of a statement's period.
    package init(_ statement: StatementJSON) {
        (asset, assets, missing) = (statement.asset, statement.assets, statement.missing)
        opening = statement.opening
        closing = statement.closing
    }

    package mutating func append(_ page: TreasuryReportJSON) {
        for line in page.categories { categories.accumulate(line) }
        for line in page.months { months.accumulate(line) }
        for line in page.budgets { budgets.accumulate(line) }
        next = page.next
    }
}

/// A source of income or a purpose of spending.
public struct ReportCategoryJSON: Codable, Sendable {
    /// The `category` of its entries in the consolidated statement.
    public let category: String
    /// Untrusted text.
    public let name: String
    /// Negative for spending.
    public var amount: SignedAmountJSON
    /// The times of its first and last entries.
    public let firstMs: Timestamp
    public var lastMs: Timestamp

    package init(_ category: String, name: String, amount: Int128, at time: Timestamp) {
        (self.category, self.name, self.amount) = (category, name, SignedAmountJSON(amount))
        (firstMs, lastMs) = (time, time)
    }
}

public struct ReportMonthJSON: Codable, Sendable {
    /// `2027-01`, in UTC.
    public let month: String
    public var income = SignedAmountJSON(0)
    public var spending = SignedAmountJSON(0)
    public var unrecorded = SignedAmountJSON(0)

    package init(_ month: String) {
        self.month = month
    }
}

/// A budget, grant or stream. `opening` plus the signed changes equals `closing`.
public struct ReportBudgetJSON: Codable, Sendable {
    public let stream: StreamID
    public let account: AddressJSON
    /// Untrusted text.
    public let name: String
    public let opening: SignedAmountJSON
    public let closing: SignedAmountJSON
    /// What the treasury paid in.
    public var funding = SignedAmountJSON(0)
    /// What anyone else paid in, such as refunds. It does not raise the allowance. Absent if there
    /// is none.
    public var otherReceipts: SignedAmountJSON?
    public var spending = SignedAmountJSON(0)
    /// To the treasury or to another of its streams.
    public var returned = SignedAmountJSON(0)
    public var unrecorded = SignedAmountJSON(0)

    package init(
        _ stream: StreamID, name: String, opening: Int128, closing: Int128,
        _ chain: ChainDescription
    ) {
        (self.stream, account, self.name) = (stream, chain.text(stream.account), name)
        (self.opening, self.closing) = (SignedAmountJSON(opening), SignedAmountJSON(closing))
    }

    package mutating func addReceipt(_ amount: Int128) {
        otherReceipts = SignedAmountJSON((otherReceipts?.value ?? 0) + amount)
    }
}

/// Lines with the same key add up, within a page and across pages.
package protocol ReportLine {
    var key: String { get }
    mutating func add(_ later: Self)
}

extension ReportCategoryJSON: ReportLine {
    package var key: String { category }

    package mutating func add(_ later: Self) {
        amount.add(later.amount.value)
        lastMs = later.lastMs
    }
}

extension ReportMonthJSON: ReportLine {
    package var key: String { month }

    package mutating func add(_ later: Self) {
        income.add(later.income.value)
        spending.add(later.spending.value)
        unrecorded.add(later.unrecorded.value)
    }
}

extension ReportBudgetJSON: ReportLine {
    package var key: String { account.text }

    package mutating func add(_ later: Self) {
        funding.add(later.funding.value)
        if let receipts = later.otherReceipts { addReceipt(receipts.value) }
        spending.add(later.spending.value)
        returned.add(later.returned.value)
        unrecorded.add(later.unrecorded.value)
    }
}

extension Array where Element: ReportLine {
    package mutating func accumulate(_ line: Element) {
        guard let index = lastIndex(where: { $0.key == line.key }) else { return append(line) }
        self[index].add(line)
    }
}
