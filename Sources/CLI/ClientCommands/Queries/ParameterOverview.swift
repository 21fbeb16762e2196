import API
import Chain
import Terminal

/// All parameters for a terminal: the voting rules with a row for each track, then the rest.
struct ParameterOverview {
    private static let columns: [TrackComponent] = [
        .deposit, .period, .quorum, .approve, .minYes, .delay,
    ]
    /// By the first part of a parameter's name.
    private static let sections: [(title: String, prefixes: [Substring])] = [
        ("governance", ["gov", "treasury"]), ("staking", ["staking"]),
        ("fees and blocks", ["fees", "contracts", "block", "consensus"]),
    ]

    let parameters: [ParameterJSON]

    var lines: [Line] {
        var others = parameters.filter {
            if case .track = ParameterID(name: $0.name) { false } else { true }
        }
        var lines = [Line.title("voting rules"), .table(votingRules)]
        for section in Self.sections {
            let belongs = { (parameter: ParameterJSON) in
                section.prefixes.contains(parameter.name.prefix { $0 != "." })
            }
            lines += list(section.title, others.filter(belongs))
            others.removeAll(where: belongs)
        }
        return lines + list("other", others)
    }

    /// A value with its unit.
    static func text(of parameter: ParameterJSON) -> String {
        let (text, id) = (printable(parameter.text), ParameterID(name: parameter.name))
        switch (id, parameter.value.value) {
        case (.general(.priceFloor), _): return text + " base units per gas"
        case (.general(.secondCall), .integer(let value)): return value == 0 ? "off" : "on"
        case (.general(.exitPeriod), _): return text + (text == "1" ? " epoch" : " epochs")
        case (.track(_, .deposit), _): return text + " × base"
        case (_, .ratio): return percentage(parameter.value.value, of: id) ?? text
        case (_, .integer) where parameter.unit == "baseUnits": return text.uppercased()
        case (_, .integer):
            return ["blocks", "gas"].contains(parameter.unit) ? "\(text) \(parameter.unit)" : text
        }
    }

    /// Nil unless the value is a share that a percentage gives exactly.
    static func percentage(_ value: ParameterValue, of id: ParameterID?) -> String? {
        guard id != .general(.priceFloor), case .ratio(let numerator, let denominator) = value,
            denominator > 0
        else { return nil }
        let (points, rest) = (UInt64(numerator) * 10_000)
            .quotientAndRemainder(dividingBy: UInt64(denominator))
        return rest == 0 ? PercentText.print(basisPoints: points) : nil
    }

    private var votingRules: TextTable {
        let rows = Track.allCases.map { track in
            [track.name]
                + Self.columns.map { column in
                    let name = ParameterID.track(track, column).name
                    return parameters.first { $0.name == name }.map(Self.text) ?? "-"
                }
        }
        return TextTable(
            ["track", "deposit", "period", "quorum", "approve", "min yes", "delay"], rows: rows)
    }

    private func list(_ title: String, _ parameters: [ParameterJSON]) -> [Line] {
        guard !parameters.isEmpty else { return [] }
        let rows = parameters.map { [printable($0.name), Self.text(of: $0)] }
        return [.gap, .title(title), .table(TextTable(rows: rows))]
    }
}
