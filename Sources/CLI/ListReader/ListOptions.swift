import ArgumentParser

/// The flags of every command that reads a list.
public struct ListOptions: ParsableArguments {
    @Option(help: .init("The list's addresses: a title, a number or none.", valueName: "column"))
    public var addressColumn: String?

    @Option(help: .init("The list's amounts: a title, a number or none.", valueName: "column"))
    public var amountColumn: String?

    @Option(help: .init("The list's names: a title or a number.", valueName: "column"))
    public var nameColumn: String?

    @Flag(help: "Round down list amounts that have too many decimals.")
    public var round = false

    @Flag(help: "Add up list rows that have the same account.")
    public var sumDuplicates = false

    @Option(help: "Ignore the list column with this title or number. Repeatable.")
    public var ignoreColumn: [String] = []

    @Option(help: "The list's decimal mark, for amounts such as 1.250 (default: from other rows).")
    public var decimalMark: DecimalMark?

    public init() {}

    var namesColumns: Bool { addressColumn != nil || amountColumn != nil || nameColumn != nil }
}

public enum DecimalMark: String, CaseIterable, ExpressibleByArgument, Sendable {
    case point, comma

    public var character: Character { self == .point ? "." : "," }

    var other: Self { self == .point ? .comma : .point }
}
