import API
import Chain
import CommandSupport
import Terminal

/// Whose votes an account has, and who has its own, as people read it.
struct RepresentationText {
    let chain: ChainInfo
    let names: NameBook

    /// What an account lends and was lent.
    func lines(_ answer: RepresentationJSON) -> [Line] {
        answer.topics.flatMap { topic in
            let power = "own \(chain.text(topic.own)), received \(chain.text(topic.received))"
            var lines = [Line.field(printable(topic.topic), power)]
            lines += topic.representatives.map {
                .more(
                    "\(names.short($0.account.text)) has "
                        + "\(PercentText.print(basisPoints: $0.weight)): \(chain.text($0.power))")
            }
            if topic.refusedPlaces > 0 {
                lines.append(
                    .more(
                        "\(topic.refusedPlaces) more delegated positions exceed the limit; "
                            + "their owners keep those votes"))
            }
            return lines
        }
    }

    /// One's own weight in a vote, and how it was used; no lines if there never was any.
    func lines(_ weight: WeightJSON, as name: String, labels: [String] = []) -> [Line] {
        let ballot = weight.ballot.map {
            "voted \(answer($0, labels)) with \(chain.text($0.power))"
        }
        // Once the snapshot is pruned, only a ballot is left to show.
        guard weight.isForgotten != true else {
            return ballot.map { [.field("account", "\(name) \($0)")] } ?? []
        }
        let excluded = exclusions(weight)
        guard weight.power > .zero || ballot != nil || !excluded.isEmpty else { return [] }
        var power = "\(name) has \(chain.text(weight.power))"
        if weight.received > .zero {
            power += ": own \(chain.text(weight.own)), received \(chain.text(weight.received))"
        }
        if weight.received > .zero, weight.takenBack > .zero {
            power += " of which delegators overrode \(chain.text(weight.takenBack))"
        }
        let use = ballot.map { [$0] } ?? ["has not voted"] + represented(weight, labels: labels)
        return [.field("account", power)] + (use + excluded).map(Line.more)
    }

    /// What an account's representatives did with its power.
    func represented(_ weight: WeightJSON, labels: [String]) -> [String] {
        weight.lent.map { part in
            let use = part.votes.map {
                "voted "
                    + (part.approved.map { approvals($0, labels) } ?? part.allocation.map(shares)
                        ?? Self.answer($0, part.ranks, labels))
            }
            return "\(chain.text(part.power)) delegated to "
                + "\(names.short(part.representative.text)), who \(use ?? "has not voted")"
        }
    }

    /// Why an account counts for less than it had at the snapshot.
    func exclusions(_ weight: WeightJSON) -> [String] {
        guard weight.isForgotten != true else { return [] }
        let own = weight.ownExcluded.map {
            "\(chain.text($0)) does not count: that stake is not locked until the vote ends"
        }
        let received = weight.receivedExcluded.map {
            "\(chain.text($0)) does not count: it was no longer delegated when the vote opened"
        }
        return [own, received, cap(weight)].compactMap(\.self)
    }

    func cap(_ weight: WeightJSON) -> String? {
        weight.cappedPower.map {
            "a new ballot or petition signature counts only \(chain.text($0)): the other stake is "
                + "not locked until the deadline"
        }
    }

    func answer(_ ballot: BallotJSON, _ labels: [String]) -> String {
        ballot.approved.map { approvals($0, labels) } ?? ballot.allocation.map(shares)
            ?? Self.answer(ballot.weights, ballot.ranks, labels)
    }

    /// Numbers where the labels would fill the screen, or are addresses.
    private func approvals(_ options: [UInt8], _ labels: [String]) -> String {
        let named = options.compactMap { labels.dropFirst(Int($0)).first }.joined(separator: ", ")
        let numbers = options.map { "#\(Int($0) + 1)" }.joined(separator: ", ")
        return "for " + (named.isEmpty || named.count > 40 ? numbers : printable(named))
    }

    private func shares(_ allocation: [VoteShareJSON]) -> String {
        allocation.map {
            "\(PercentText.print(basisPoints: $0.weight)) for \(names.brief($0.candidate.text))"
        }.joined(separator: ", ")
    }

    /// `yes`, `yes 60 %, no 40 %`, or a ranking.
    static func answer(_ weights: WeightsJSON, _ ranks: [UInt8]? = nil, _ labels: [String] = [])
        -> String
    {
        if let ranks { return printable(Ranking(ranks).text(labels: labels)) }
        let parts = [
            ("yes", weights.yes), ("no", weights.no), ("abstain", weights.abstain),
            ("veto", weights.veto),
        ].filter { $0.1 > 0 }
        if parts.count == 1, let only = parts.first { return only.0 }
        return parts.map { "\($0.0) \(PercentText.print(basisPoints: $0.1))" }
            .joined(separator: ", ")
    }
}
