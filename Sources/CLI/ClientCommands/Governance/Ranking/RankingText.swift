import API
import Chain
import Foundation
import Terminal

/// Rankings as voters write them: `b,a=c,none` or `a,none,rest`.
struct RankingText {
    let labels: [String]

    /// Never completes a ranking silently: an omitted option would count as rejected.
    func parse(_ text: String) throws -> Ranking {
        let names = labels + ["none", "rest"]
        var places = [Int?](repeating: nil, count: names.count)
        for (place, group) in Self.split(text, at: ",").enumerated() {
            for name in Self.split(group, at: "=") {
                let index = try index(of: name, in: names)
                guard places[index] == nil else {
                    throw invalid("`\(printable(name))` appears twice")
                }
                places[index] = place
            }
        }
        let rest = places.removeLast()
        for index in labels.indices where places[index] == nil { places[index] = rest }
        let missing = zip(names, places).filter { $1 == nil }.map { printable($0.0) }
        guard missing.isEmpty else {
            throw invalid("the ranking omits " + missing.joined(separator: ", "))
        }
        let used = places.compactMap(\.self)
        let ranking = Ranking(used.map { place in UInt8(Set(used).count { $0 <= place }) })
        guard ranking.isComplete(optionCount: labels.count) else {
            throw invalid("an option cannot tie with `none`")
        }
        return ranking
    }

    /// The listed order. A label that a terminal cannot show is written as its number, like `#2`.
    var example: String {
        let names = labels.enumerated().map { printable($1) == $1 ? $1 : "#\($0 + 1)" }
        return (names + ["none"]).joined(separator: ",")
    }

    /// What the voter confirms.
    func lines(_ ranking: Ranking) -> [Line] {
        let none = ranking.ranks.last ?? 0
        return [("accepts", true), ("rejects", false)].map { label, isAccepted in
            let names = zip(labels, ranking.ranks).filter { ($1 < none) == isAccepted }
            return .field(
                label,
                names.isEmpty ? "no option" : printable(names.map(\.0).joined(separator: ", ")))
        }
    }

    /// An exact match wins, because two labels may differ only in case or normalization.
    private func index(of name: String, in names: [String]) throws -> Int {
        let exact = names.firstIndex { $0.utf8.elementsEqual(name.utf8) }
        let similar = names.indices.filter { names[$0].lowercased() == name.lowercased() }
        let numbered = labels.indices.first { name == "#\($0 + 1)" }
        guard let index = exact ?? numbered ?? (similar.count == 1 ? similar[0] : nil) else {
            throw invalid(
                "`\(printable(name))` is not an option; the options are "
                    + printable(labels.joined(separator: ", ")))
        }
        return index
    }

    /// By scalars, so that a label may start with a combining mark.
    private static func split(_ text: String, at separator: Unicode.Scalar) -> [String] {
        text.unicodeScalars.split(separator: separator, omittingEmptySubsequences: false)
            .map { String($0).trimmingCharacters(in: [" "]) }
    }

    private func invalid(_ message: String) -> CommandError {
        CommandError(
            "vote.invalid", message,
            hint: "list the options that you accept, best first, then `none`, then the others or "
                + "`rest`; write a tie as a=b", exit: .usage)
    }
}
