import API

/// The parameters after the question mark.
package struct Query: Sendable {
    private let values: [(name: String, value: String)]

    package init(_ values: [(String, String)]) {
        self.values = values.map { (name: $0.0, value: $0.1) }
    }

    /// A parameter that is none of these.
    package func firstName(notIn names: [String]) -> String? {
        values.first { !($0.name + $0.value).isEmpty && !names.contains($0.name) }?.name
    }

    package func text(_ name: String) -> String? {
        values.first { $0.name == name }?.value
    }

    /// A number from 1 on, or what holds without one.
    package func number(_ name: String, max: Int, standard: Int) throws(Problem) -> Int {
        guard let text = text(name) else { return standard }
        guard let value = Int(decimal: text), (1...max).contains(value) else {
            throw .badParameter(
                name,
                "\(name) must be an integer from 1 to \(max).")
        }
        return value
    }

    /// How many items a page of a list has.
    package func pageSize() throws(Problem) -> Int {
        try number(
            "limit", max: RequestLimits.pageItemsMax, standard: RequestLimits.pageItemsStandard)
    }

    /// A cursor that is a number; nil for the first page.
    package func numberCursor() throws(Problem) -> UInt64? {
        guard let text = text("cursor") else { return nil }
        guard let value = UInt64(decimal: text) else { throw .badCursor }
        return value
    }

    package func integer(_ name: String) throws(Problem) -> UInt64? {
        guard let text = text(name) else { return nil }
        guard let number = UInt64(decimal: text) else {
            throw .badParameter(name, "`\(name)` must be a whole number.")
        }
        return number
    }

    /// Whether a parameter is 1; it is 0 where it does not stand.
    package func flag(_ name: String) throws(Problem) -> Bool {
        switch text(name) {
        case nil, "0": false
        case "1": true
        case .some: throw .badParameter(name, "\(name) is 0 or 1.")
        }
    }
}

extension RouteDescription {
    /// - Throws: for a parameter that is not known, without which the answer would be one to
    ///   another question.
    package func check(_ query: Query) throws(Problem) {
        // Who watches a node may call it as any other service is called.
        guard path.hasPrefix("/v1/") else { return }
        let names = self.query.map(\.name)
        guard let unknown = query.firstName(notIn: names) else { return }
        throw Problem.unknownParameter(unknown, known: names)
    }
}

extension Problem {
    fileprivate static func unknownParameter(_ name: String, known: [String]) -> Problem {
        let name = String(name.prefix(64))
        let names = known.sorted().joined(separator: ", ")
        return Problem(
            .unknownParameter, "Unknown query parameter `\(name)`.",
            hint: known.isEmpty ? "This route takes no parameters." : "This route takes \(names).",
            details: ["parameter": name])
    }
}
