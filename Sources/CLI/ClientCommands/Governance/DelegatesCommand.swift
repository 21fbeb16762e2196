import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension GovernanceCommand {
    struct Delegates: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "delegates",
            abstract: "List representatives, or show one's statement, power and voting record.",
            discussion: "Examples:\n  althing gov delegates\n  althing gov delegates bob")

        @Argument(help: "An address, key or contact. Profile names do not identify accounts.")
        var account: String?

        @Option(help: "The maximum number of accounts or votes to fetch.")
        var limit = 500

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            if let account {
                return try await show(
                    chain.text(chain.address(account, home: options.home)), client, chain)
            }
            let list = try await client.list(Routes.delegates, limit: limit)
            var names = NameBook(chain, home: options.home)
            let named = list.filter { !$0.profile.name.isEmpty }
            names.add(
                named.map { LabelJSON($0.address, kind: "profile", name: $0.profile.name) }, chain)
            options.output.show(
                list: list.sorted { $0.delegated > $1.delegated }, id: { printable($0.address) },
                header: ["account", "own votes", "delegated"]
            ) {
                [
                    names.long($0.address.text), chain.text($0.topics.first?.own ?? .zero),
                    chain.text($0.delegated),
                ]
            }
            if list.count == limit { Console.note("there may be more; raise --limit") }
        }

        private func show(_ address: String, _ client: Client, _ chain: ChainInfo) async throws {
            let profile = try await client.get(Routes.profile, address)
            let power = try await client.get(Routes.representatives, address)
            let votes = try await client.unverifiedList(Routes.accountVotes, address, limit: limit)
                .marked
            let json = JSON.object([
                "address": .string(address), "profile": profile.json,
                "topics": power.json["topics"], "votes": .array(votes.map(\.json)),
            ])
            let backed = votes.flatMap { $0.second.allocation ?? [] }.map(\.candidate.text)
            let names = await options.names(in: [address] + backed, client, chain)
            let heading =
                [Line.field("address", address)] + profile.value.value.lines
                + names.warnings(about: address)
            options.output.show(json, id: address) {
                let topics = power.topics.map {
                    Line.field(
                        "power",
                        "\(printable($0.topic)): \(chain.text($0.own)) own, "
                            + "\(chain.text($0.received)) delegated")
                }
                let record = votes.map {
                    let answer = RepresentationText(chain: chain, names: names).answer(
                        $0.second, $0.first.labels ?? $0.first.options?.map(\.label) ?? [])
                    return Line.field(
                        "voted",
                        "\(answer) on proposal "
                            + "\($0.first.proposal): \(printable($0.first.title))")
                }
                return heading + topics
                    + (record.isEmpty ? [Line.field("voted", "on no recent proposal")] : record)
            }
        }
    }
}

extension DelegateJSON {
    /// On the topic where it has the most.
    fileprivate var delegated: Amount { topics.map(\.received).max() ?? .zero }
}
