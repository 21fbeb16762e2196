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

    @Flag(help: "Show the details that the short form leaves out.")
    public var verbose = false

    public init() {}

    public var format: OutputFormat { output ?? .automatic }

    /// Outside a review, a reader gets rounded amounts; `--verbose` and pipes get exact ones.
    public var roundsAmounts: Bool { Console.isOutputTerminal && !verbose }

    public func rounded(_ amount: String) -> String {
        roundsAmounts ? RoundedAmount.print(amount) : amount
    }

    /// Prints one value: its id, a view, or one line of JSON.
    ///
    /// - Parameter earlier: lines that were shown before, whose label column continues.
    public func show(
        _ value: some JSONConvertible, id: String? = nil, after earlier: [Line] = [],
        view: () -> [Line]
    ) {
        if let text = scriptText(of: value, id: id) { return Console.write(text) }
        Console.write(view(), after: earlier, isVerbose: verbose)
    }

    /// Prints a list: ids, a table, or one line of JSON for each.
    ///
    /// - Parameter verboseHeader: further columns, which only `--verbose` shows.
    public func show<Value: JSONConvertible>(
        list: [Value], id: (Value) -> String, header: [String], verboseHeader: [String] = [],
        row: (Value) -> [String]
    ) {
        guard !quiet else { return list.map(id).forEach(Console.write) }
        switch format {
        case .json: list.map(\.json.compact).forEach(Console.write)
        case .table where list.isEmpty: Console.note("No results.")
        case .table:
            let header = header + (verbose ? verboseHeader : [])
            let rows = list.map { Array(row($0).prefix(header.count)) }
            Console.write([.table(TextTable(header, rows: rows))])
        }
    }

    /// Writes a view for the person, unless only the id is wanted.
    public func note(_ lines: [Line], after earlier: [Line] = []) {
        if !quiet { Console.note(lines, after: earlier, isVerbose: verbose) }
    }

    public func note(_ text: String...) { note(text.map { Line.text($0).hint }) }

    /// Prints one value that must not appear elsewhere, or must not be lost.
    ///
    /// - Throws: as `Console.deliver`.
    public func deliver(
        _ value: some JSONConvertible, id: String, fields: [(name: String, value: String)]
    ) throws(CommandError) {
        if let text = scriptText(of: value, id: id) { return try Console.deliver(text) }
        let renderer = Console.renderer(columns: Console.outputWidth, isVerbose: verbose)
        for row in renderer.render(fields.map { Line.field($0.name, $0.value) }) {
            try Console.deliverRendered(row)
        }
    }

    private func scriptText(of value: some JSONConvertible, id: String?) -> String? {
        if quiet, let id { return id }
        return format == .json ? value.json.compact : nil
    }
}
