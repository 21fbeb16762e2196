import ArgumentParser

/// How a command prints its result.
public enum OutputFormat: String, CaseIterable, ExpressibleByArgument, Sendable {
    case table
    case json

    /// A table for a person, JSON for a pipe.
    public static var automatic: OutputFormat { Console.isOutputTerminal ? .table : .json }
}

/// The flags that say how a result is printed.
public struct OutputOptions: ParsableArguments, Sendable {
    @Option(
        name: .shortAndLong, help: "Output format (default: table on a terminal, otherwise json).")
    public var output: OutputFormat?

    @Flag(name: .shortAndLong, help: "Print only the id.")
    public var quiet = false

    public init() {}

    public var format: OutputFormat { output ?? .automatic }

    /// Prints one value: its id, its fields in a table, or one line of JSON.
    public func show(
        _ value: some JSONConvertible, id: String? = nil, table: () -> [String]
    ) {
        lines(of: value, id: id, table: table).forEach(Console.write)
    }

    /// Prints a list: ids, a table, or one line of JSON for each.
    public func show<Value: JSONConvertible>(
        list: [Value], id: (Value) -> String, header: [String], row: (Value) -> [String]
    ) {
        guard !quiet else { return list.map(id).forEach(Console.write) }
        switch format {
        case .json: list.map(\.json.compact).forEach(Console.write)
        case .table where list.isEmpty: Console.note("No results.")
        case .table:
            TextTable(header, rows: list.map(row)).lines(width: Console.tableWidth)
                .forEach(Console.write)
        }
    }

    /// Writes lines for the person, unless only the id is wanted.
    public func note(_ lines: [String]) {
        if !quiet { lines.forEach(Console.note) }
    }

    /// Prints one value that must not appear elsewhere, or must not be lost.
    ///
    /// - Throws: as `Console.deliver`.
    public func deliver(
        _ value: some JSONConvertible, id: String, fields: [(name: String, value: String)]
    ) throws(CommandError) {
        let table = TextTable(rows: fields.map { [$0.name, $0.value] })
        for line in lines(of: value, id: id, table: { table.lines(width: Console.tableWidth) }) {
            try Console.deliver(line)
        }
    }

    private func lines(
        of value: some JSONConvertible, id: String?, table: () -> [String]
    ) -> [String] {
        if quiet, let id { return [id] }
        switch format {
        case .json: return [value.json.compact]
        case .table:
            return table().flatMap { FittedText.lines($0, width: Console.outputWidth) }
        }
    }
}
