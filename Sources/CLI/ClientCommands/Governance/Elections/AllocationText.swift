import Chain
import Cryptography
import Terminal

/// Election ballots as voters write them: `bob=60%,carol=40%`, or `1,3,dave` for equal shares.
///
/// A profile name never selects a candidate, because any rival can copy it.
struct AllocationText {
    let candidates: [Address]
    let seats: Int
    /// Resolves an address, or the name of a key or contact.
    let account: (String) throws -> Address

    func parse(_ text: String) throws -> [VoteShare<Address>] {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false).map {
            $0.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                .map { String($0).trimmingInvisible }
        }
        guard Set(parts.map(\.count)).count == 1 else {
            throw invalid("give a percentage for every candidate, or for none")
        }
        guard parts.count <= seats else {
            throw invalid("the ballot has more candidates than seats (\(seats))")
        }
        let chosen = try parts.map { try candidate($0[0]) }
        guard Set(chosen).count == chosen.count else { throw invalid("a candidate appears twice") }
        let (equal, remainder) = 10_000.quotientAndRemainder(dividingBy: parts.count)
        let weights = try parts.enumerated().map { index, part in
            part.count == 1
                ? UInt16(equal + (index < remainder ? 1 : 0))
                : try PercentText.basisPoints(part[1], "the share")
        }
        guard !weights.contains(0), weights.reduce(0, { $0 + Int($1) }) == 10_000 else {
            throw invalid("the shares must be above 0% and sum to 100%")
        }
        return zip(chosen, weights).map { VoteShare($0, weight: $1) }
    }

    private func candidate(_ word: String) throws -> Address {
        let named = try? account(word)
        if let index = candidates.indices.first(where: { word == "\($0 + 1)" }) {
            guard named == nil || named == candidates[index] else {
                throw invalid("`\(word)` is both a candidate's number and one of your own names")
            }
            return candidates[index]
        }
        guard let named, candidates.contains(named) else {
            throw invalid(
                "`\(printable(word))` does not identify a candidate",
                note: "; profile names are not accepted, because anyone can copy one")
        }
        return named
    }

    private func invalid(_ message: String, note: String = "") -> CommandError {
        CommandError(
            "vote.invalid", message,
            hint: "write 1,3 or 1=60%,3=40% with the numbers from `gov show`, addresses or "
                + "contacts" + note,
            exit: .usage)
    }
}
