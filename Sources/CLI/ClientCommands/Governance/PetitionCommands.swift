import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension GovernanceCommand {
    struct Petition: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "petition",
            abstract: "Petition to reopen or cancel a passed proposal during its timelock.",
            discussion: """
                A tenth of all stake reopens the vote, once; a third cancels the proposal. After a \
                second call less may be enough: `gov show` lists what each petition needs.

                Examples:
                  althing gov petition reopen 1 --from alice
                  althing gov petition cancel 1 --from @validators
                """,
            subcommands: [Reopen.self, Drop.self])

        struct Reopen: AsyncParsableCommand {
            static let configuration = CommandConfiguration(
                commandName: "reopen", abstract: "Sign the petition to reopen the vote.",
                discussion: "Example:\n  althing gov petition reopen 1 --from alice")

            @Argument(help: "The proposal's number.")
            var id: UInt64

            @OptionGroup var options: WriteOptions

            func run() async throws {
                try await sign(id, .reopen, options)
            }
        }

        struct Drop: AsyncParsableCommand {
            static let configuration = CommandConfiguration(
                commandName: "cancel", abstract: "Sign the petition to cancel the proposal.",
                discussion: "Example:\n  althing gov petition cancel 1 --from alice")

            @Argument(help: "The proposal's number.")
            var id: UInt64

            @OptionGroup var options: WriteOptions

            func run() async throws {
                try await sign(id, .cancel, options)
            }
        }

        private static func sign(
            _ id: UInt64, _ kind: PetitionKind, _ options: WriteOptions
        ) async throws {
            let signature = PetitionSignature(proposal: ProposalID(id), kind: kind)
            let builder = try await TransactionBuilder(options)
            let proposal = try await builder.client.get(Routes.proposal, id)
            let (petition, needed) = proposal.value.petition(kind)
            let goal =
                kind == .reopen && proposal.election?.ratification != nil
                ? "demand a ratification of" : kind.name
            let text = RepresentationText(chain: builder.chain, names: builder.names)
            var caps: [Line] = []
            for sender in builder.senders where builder.chain.revision.capsVotesByLockedStake {
                let weight = try await builder.client.get(
                    Routes.weight, id, try builder.address(of: sender))
                if let cap = text.cap(weight.value) { caps.append(.more("\(sender): \(cap)")) }
            }
            try await builder.send(
                [.signPetition(signature)],
                summary: "sign the petition to \(goal) proposal \(id): "
                    + printable(proposal.title),
                effects: [
                    .field(
                        "signed by",
                        "\(builder.chain.text(petition.power)) of "
                            + "\(builder.chain.text(needed)) so far"),
                    .field("counts", "your own stake, once; votes delegated to you do not count"),
                ] + caps,
                details: { simulation in
                    for case .proposalStatusChanged in simulation.events {
                        return [.field("decides", "this signature is enough to \(goal) it")]
                    }
                    return []
                },
                excuse: { results in
                    // Of a group the first may have enough stake already.
                    guard results.contains(where: isTooLate) else { return { _ in nil } }
                    let now = try await builder.client.get(Routes.proposal, id).value
                    let isGranted = isGranted(kind, now)
                    return { isGranted && isTooLate($0) ? excuse(for: $0) : nil }
                })
        }

        private static func isTooLate(_ result: TransactionJSON) -> Bool {
            result.code == "gov.petition_closed"
        }

        /// Whether a petition about the proposal has brought about what it asked for.
        private static func isGranted(_ kind: PetitionKind, _ proposal: ProposalJSON) -> Bool {
            switch kind {
            case .reopen: proposal.petitions.reopened
            case .cancel: proposal.status == .cancelled
            }
        }

        private static func excuse(for result: TransactionJSON) -> String {
            "\(printable(result.sender)): signature not needed: the petition had already "
                + "succeeded. The fee was charged"
        }
    }

    struct Execute: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "execute",
            abstract: "Retry a proposal's failed execution, at your own expense.",
            discussion: "Example:\n  althing gov execute 1 --from alice")

        @Argument(help: "The proposal's number.")
        var id: UInt64

        @OptionGroup var options: WriteOptions

        func run() async throws {
            try await TransactionBuilder(options).send(
                [.executeProposal(ProposalID(id))], summary: "execute proposal \(id)")
        }
    }
}

extension ProposalJSON {
    func petition(_ kind: PetitionKind) -> (petition: PetitionsJSON.Petition, needed: Amount) {
        switch kind {
        case .reopen: (petitions.reopen, election?.ratification?.needed ?? petitions.reopen.needed)
        case .cancel: (petitions.cancel, petitions.cancel.needed)
        }
    }
}
