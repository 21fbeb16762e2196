import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal
import Texts

extension GovernanceCommand {
    struct Votes: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "votes", abstract: "List a proposal's ballots, or export them as CSV.",
            discussion: "Example:\n  althing gov votes 1 --csv ballots.csv")

        /// The web app writes the same file.
        private static let columns = [
            "voter", "name", "vote", "power", "own", "delegated", "yes", "no", "abstain", "veto",
            "height", "reason",
        ]

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @OptionGroup var export: CSVOptions
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let proposal = try await client.get(Routes.proposal, id).value

            // The margin is for ballots that arrive meanwhile.
            let limit = Int(clamping: proposal.tally.ballots.value.advanced(clampingBy: 10_000))
            let list = try await client.ballots(on: proposal, limit: limit)
            let (ballots, voters) = (list.map(\.value), list.map(\.value.voter))
            try check(ballots, against: proposal)
            guard let file = export.csv else {
                let names = await options.names(in: voters + proposal.candidates, client, chain)
                return options.output.show(
                    list: list, id: { printable($0.voter) },
                    header: ["voter", "vote", "power", "reason"]
                ) {
                    [
                        names.short($0.voter.text),
                        RepresentationText(chain: chain, names: names).answer(
                            $0.value, proposal.ballotLabels),
                        chain.text($0.power), printable($0.reason),
                    ]
                }
            }
            let names = try await NameBook(chain, home: options.home)
                .loading(in: voters, client, chain)
            // The file does not name its proposal, so it could be the minutes of another vote.
            try export.write([Self.columns] + ballots.map { row($0, proposal, names, chain) })
            guard file != "-" else { return }
            let json = JSON.object(["file": .string(file), "ballots": JSON(sent: ballots.count)])
            options.output.show(json, id: file) {
                [Line.field("ballots", "\(ballots.count)"), .field("saved", file)]
            }
        }

        /// Minutes must not silently omit a voter.
        private func check(_ ballots: [BallotJSON], against proposal: ProposalJSON) throws {
            guard proposal.status != .voting else {
                return Console.note("warning: the vote is still open, so these ballots may change")
            }
            let tally = proposal.tally
            let sums = [\AmountsJSON.yes, \.no, \.abstain, \.veto].map { option in
                ballots.reduce(UInt128(0)) { $0 + UInt128($1.amounts[keyPath: option].value) }
            }
            let expected = [tally.yes, tally.no, tally.abstain, tally.veto].map {
                UInt128($0.value)
            }
            // The Yes and No of a ranked tally are those of one option.
            guard Set(ballots.map(\.voter)).count == ballots.count,
                ballots.count >= tally.ballots.value,
                ElectionForecast(proposal)?.matches(ballots) ?? true,
                tally.approval?.matches(ballots) ?? true,
                proposal.options == nil ? sums == expected : sums.reduce(0, +) == tally.cast.value
            else {
                throw CommandError(
                    "gov.ballots_missing",
                    "this node's ballots do not add up to the tally of proposal \(id)",
                    hint: "select another node with --node", exit: .notFound)
            }
            guard proposal.isReceipt else { return }
            Console.note(
                "these ballots are from the node's archive; only their totals are verified")
        }

        private func row(
            _ ballot: BallotJSON, _ proposal: ProposalJSON, _ names: NameBook, _ chain: ChainInfo
        ) -> [String] {
            let answer = RepresentationText.answer(ballot.weights)
            let shares = ballot.allocation?.map {
                "\($0.candidate.text)="
                    + PercentText.print(basisPoints: $0.weight)
            }
            let approved = ballot.approved?.map {
                proposal.ballotLabels.dropFirst(Int($0)).first ?? "#\(Int($0) + 1)"
            }
            let vote =
                ballot.ranks.map { Ranking($0).text(labels: proposal.labels) }
                ?? approved.map { "for " + $0.joined(separator: "; ") }
                ?? shares?.joined(separator: ",") ?? (answer.contains(",") ? "split" : answer)
            let amounts = [
                ballot.power, ballot.own, ballot.received, ballot.amounts.yes, ballot.amounts.no,
                ballot.amounts.abstain, ballot.amounts.veto,
            ].map { export.number(AmountText.number($0, decimals: chain.decimals)) }
            let name = names.profileName(of: ballot.voter.text) ?? ""
            return [export.word(ballot.voter.text), export.text(name), export.text(vote)] + amounts
                + [ballot.height.description, export.text(ballot.reason)]
        }
    }
}
