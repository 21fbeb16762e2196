import API
import AlthingClient
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

// How holders watch elected committees, and stop them (<doc:Committees#Oversight>).
extension CommitteeCommand {
    struct Waiting: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "waiting", abstract: "List the approved motions that wait for objections.",
            discussion: "Example:\n  althing committee waiting")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let all = try await WaitingMotions().read(client, chain)
            let names = await options.names(
                in: all.flatMap { $0.second.payees.prefix(1) }, client, chain)
            options.output.show(
                list: all, id: { "\($0.first.id)" },
                header: ["motion", "committee", "title", "pays", "to", "status"]
            ) {
                let (motion, payees) = ($0.first, $0.second.payees)
                let others = payees.count > 1 ? " and \(payees.count - 1) more" : ""
                return [
                    "\(motion.id)", printable(motion.committeeName), printable(motion.title),
                    printable([$0.value].paidText ?? "-"),
                    payees.first.map { names.short($0.text) + others } ?? "-", motion.statusText,
                ]
            }
            guard options.showsNames else { return }
            for item in all where !item.second.unusual.isEmpty {
                let reasons = printable(item.second.unusual.joined(separator: " "))
                Console.note("check motion \(item.first.id): \(reasons)")
            }
            guard all.contains(where: { $0.first.wait?.ended == false }) else { return }
            Console.note(
                "to object: " + NextCommand.text(["committee", "object", "MOTION"], from: ["NAME"]))
        }
    }
}

extension ProposeCommand {
    struct Suspend: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "suspend", abstract: "Suspend an elected committee for 60 days.",
            discussion: """
                Yes votes of 3% hold its waiting motions until the vote has ended. To propose and \
                vote in one step, use `committee object`.

                Example:
                  althing gov propose suspend board --from carol
                """)

        @Argument(help: "The committee's name.") var name: String
        @OptionGroup var options: Options

        func run() async throws {
            try await Proposer(options).submit(
                [.committee(.suspend(name: name))], title: "Suspend the committee \(name)")
        }
    }
}

extension ProposalJSON {
    /// Unlike `suspension`, this is known before the vote opens.
    var suspends: Bool { group == .people && track == .spendSmall }

    /// Nil unless this is an unfinished suspension.
    func holdText(_ chain: ChainInfo) -> String? {
        guard let suspension, !isOver else { return nil }
        guard !suspension.holding else {
            return "the committee's waiting motions are held until proposal \(id) ends"
        }
        let missing = suspension.needed.lowered(by: tally.yes.value)
        return missing == .zero
            ? "nothing is held, because the committee was seated after this vote opened"
            : "\(chain.text(missing)) more in Yes votes will hold the committee's waiting motions"
    }
}
