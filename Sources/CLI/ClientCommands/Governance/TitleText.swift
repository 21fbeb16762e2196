import Chain
import Terminal

/// Titles of proposals: those that the program makes out of facts, and the limit for all.
///
/// A title stays on the chain for ever, and a holder who votes reads it first. So a fact is in it
/// whole or not at all: half an amount is another amount.
enum TitleText {
    /// As the ledger counts them, in Unicode scalars.
    static let charactersMax = 140

    /// `Pay bob 10alt, carol 5alt … and 14 more`: as many facts as there is room for.
    ///
    /// - Parameters:
    ///   - opening: what happens to all of them.
    ///   - facts: each whole by itself; at least one.
    static func make(_ opening: String, _ facts: [String]) -> String {
        for count in stride(from: facts.count, to: 0, by: -1) {
            let rest = facts.count - count
            let title =
                opening + " " + facts.prefix(count).joined(separator: ", ")
                + (rest > 0 ? " … and \(rest) more" : "")
            if title.unicodeScalars.count <= charactersMax { return title }
        }
        return "\(opening) … \(facts.count) in total"
    }

    /// Refuses what the chain would refuse, before anything is sent: a person's own words are never
    /// cut.
    static func check(_ title: String) throws {
        let count = title.unicodeScalars.count
        guard (1...charactersMax).contains(count) else {
            throw CommandError(
                "proposal.title",
                "the title must have 1 to \(charactersMax) characters, but has \(count)",
                hint: count == 0 ? nil : "put the details in --body or --body-file",
                exit: .usage)
        }
    }
}
