import API
import Chain
import CommandSupport
import Terminal

/// Approval ballots as voters write them: `1,3`, labels, or the accounts of candidates.
struct ApprovalText {
    let count: Int
    /// What else than its number names an option, for the hint.
    let alternative: String
    /// The index of the option that a word names, other than by its number.
    let named: (String) -> Int?

    /// - Parameter lists: each has commas between its options, unless it is one label as a whole.
    func parse(_ lists: [String]) throws -> Set<UInt8> {
        let words = try lists.flatMap { list -> [Substring] in
            let parts = list.split(separator: ",", omittingEmptySubsequences: false)
            guard parts.count > 1, let whole = named(list) else { return parts }
            // A proposer must not capture `--for 1,2` with a label that reads the same.
            guard parts.contains(where: { (try? index(of: String($0).trimmingInvisible)) == nil })
            else { throw invalid("`\(printable(list))` could be a list or option \(whole + 1)") }
            return [list[...]]
        }
        let chosen = try words.map { try index(of: String($0).trimmingInvisible) }
        guard Set(chosen).count == chosen.count else { throw invalid("an option appears twice") }
        return Set(chosen.map(UInt8.init(clamping:)))
    }

    private func index(of word: String) throws -> Int {
        if let index = (0..<count).first(where: { word == "#\($0 + 1)" }) { return index }
        let (numbered, named) = ((0..<count).first { word == "\($0 + 1)" }, named(word))
        if let numbered, let named, numbered != named {
            throw invalid(
                "`\(word)` could be option \(word) or option \(named + 1); write '#\(word)' or "
                    + "'#\(named + 1)'")
        }
        if let index = numbered ?? named { return index }
        throw invalid(
            word.contains("=")
                ? "each option that you name gets your whole power, so omit the percentages"
                : "`\(printable(word))` is none of the \(count) options")
    }

    private func invalid(_ message: String) -> CommandError {
        CommandError(
            "vote.invalid", message,
            hint: "write --for 1,3 with the numbers from `gov show`, or use " + alternative,
            exit: .usage)
    }
}

extension ApprovalText {
    /// - Parameter account: resolves an address, or the name of a key or contact.
    init(_ proposal: ProposalJSON, account: @escaping (String) -> String?) {
        guard let labels = proposal.approvalLabels else {
            // A profile name never selects a candidate, because any rival can copy it.
            let candidates = proposal.candidates.map(\.text)
            self.init(
                count: candidates.count,
                alternative: "addresses or contacts; anyone can copy a profile name"
            ) { account($0).flatMap(candidates.firstIndex) }
            return
        }
        self.init(
            count: labels.count, alternative: "the labels, with a separate --for if one has a comma"
        ) { word in
            let matches = labels.indices.filter { labels[$0].lowercased() == word.lowercased() }
            return matches.count == 1 ? matches[0] : nil
        }
    }
}
