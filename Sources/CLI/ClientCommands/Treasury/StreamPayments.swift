import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

extension StreamCommand {
    struct Payments: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "payments",
            abstract: "Show or export what a budget, grant or stream has paid, also after its end.",
            discussion: "Example:\n  althing stream payments 1 --csv budget.csv")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @OptionGroup var statement: StatementOptions

        func run() async throws {
            try await statement.show { client, _ in
                let labels = try await client.unverified(
                    Routes.labels, query: [("streams", "\(id)")]
                ).marked
                guard !labels.items.isEmpty else {
                    throw CommandError(
                        ProblemKind.streamNotFound.code, "there is no stream \(id)", exit: .notFound
                    )
                }
                return StreamID(id).account
            }
        }
    }
}
