import Foundation
import Terminal

/// One number with its unit. Numbers are whole thousandths, since the package has no floating
/// point.
struct Figure {
    let name: String
    let thousandths: Int64
    /// How many digits to show after the point: 0 to 3.
    let digits: Int
    let unit: String
    /// How it was measured, where that is a choice.
    let note: String

    var text: String {
        let steps: [Int64] = [1_000, 100, 10, 1]
        let step = steps[digits]
        // A disk may shrink by a merge while it is measured.
        let sign = thousandths < 0 ? "-" : ""
        let rounded = (abs(thousandths) + step / 2) / step
        let scale = 1_000 / step
        guard digits > 0 else { return sign + String(rounded) }
        let fraction = String(rounded % scale)
        let zeros = String(repeating: "0", count: digits - fraction.count)
        return "\(sign)\(rounded / scale).\(zeros)\(fraction)"
    }
}

/// The table of all figures.
struct Report {
    let isQuick: Bool
    private var figures: [Figure] = []
    private(set) var failures: [String] = []

    init(isQuick: Bool) {
        self.isQuick = isQuick
    }

    mutating func add(
        _ name: String, _ value: Int64, _ unit: String, _ note: String = ""
    ) {
        add(Figure(name: name, thousandths: value * 1_000, digits: 0, unit: unit, note: note))
    }

    mutating func add(
        _ name: String, thousandths: Int64, digits: Int, _ unit: String, _ note: String = ""
    ) {
        add(
            Figure(
                name: name, thousandths: thousandths, digits: digits, unit: unit, note: note))
    }

    /// Adds the median of each figure that runs have, in the order in which they first came.
    mutating func add(mediansOf runs: Report, _ circumstance: String) {
        failures += runs.failures.map { "\(circumstance): \($0)" }
        var names: Set<String> = []
        for first in runs.figures where names.insert(first.name).inserted {
            let all = runs.values(of: first.name)
            let median = all[all.count / 2]
            let range = "the median of \(all.count), \(all[0].text) to \(all[all.count - 1].text)"
            add(
                "\(first.name), \(circumstance)", thousandths: median.thousandths,
                digits: first.digits, first.unit, all.count > 1 ? range : first.note)
        }
    }

    /// Measures the binaries in turns, so that a change in the machine's speed affects them all.
    mutating func compare(
        _ programs: [Program], rounds: Int, _ circumstance: String,
        _ measure: (Program, inout Report) async throws -> Void
    ) async rethrows {
        var runs = programs.map { _ in Report(isQuick: isQuick) }
        defer {
            for (index, run) in runs.enumerated() {
                add(mediansOf: run, circumstance + (index == 0 ? "" : ", baseline \(index)"))
            }
        }
        for _ in 0..<rounds {
            for index in programs.indices { try await measure(programs[index], &runs[index]) }
        }
    }

    /// Records a step's failure and continues, because a large vote is expensive to repeat.
    mutating func attempt(_ step: (inout Report) async throws -> Void) async {
        do {
            try await step(&self)
        } catch {
            failures.append("\(error)")
            Console.note("  failed: \(error)")
        }
    }

    mutating func add(_ name: String, _ value: Int64, per base: Int64, _ note: String = "") {
        add(name, thousandths: value * 1_000 / max(base, 1), digits: 3, "", note)
    }

    /// In thousandths; nil for a figure that was not measured.
    func median(of name: String) -> Int64? {
        let all = values(of: name)
        return all.isEmpty ? nil : all[all.count / 2].thousandths
    }

    /// Ascending.
    private func values(of name: String) -> [Figure] {
        figures.filter { $0.name == name }.sorted { $0.thousandths < $1.thousandths }
    }

    private mutating func add(_ figure: Figure) {
        figures.append(figure)
        // Progress for the person who waits; the table comes at the end.
        Console.note("  \(figure.name): \(figure.text) \(figure.unit)")
    }

    func print(as format: OutputFormat) {
        switch format {
        case .table:
            for line in table {
                Console.write(line)
            }
        case .json: Console.write(json.pretty)
        }
    }

    private var table: [String] {
        let rows =
            [["figure", "value", "unit", ""]]
            + figures.map {
                [$0.name, $0.text, $0.unit, $0.note]
            }
        let widths = (0..<3).map { column in rows.map { $0[column].count }.max() ?? 0 }
        return rows.map { row in
            let cells = [
                row[0].padding(toLength: widths[0], withPad: " ", startingAt: 0),
                String(repeating: " ", count: widths[1] - row[1].count) + row[1],
                row[2].padding(toLength: widths[2], withPad: " ", startingAt: 0),
                row[3],
            ]
            let line = cells.joined(separator: "  ")
            return String(line.reversed().drop { $0 == " " }.reversed())
        }
    }

    private var json: JSON {
        .object([
            "quick": .bool(isQuick),
            "cores": .number(ProcessInfo.processInfo.activeProcessorCount),
            "figures": .array(
                figures.map { figure in
                    .object([
                        "name": .string(figure.name), "value": .number(figure.text),
                        "unit": .string(figure.unit), "note": .string(figure.note),
                    ])
                }),
        ])
    }
}
