import API

/// What the CLI calls a response without a proof (<doc:Proofs#What-the-CLI-does-not-verify>).
enum UnverifiedSubject {
    private static let subjects: [(name: String, routes: [RouteDescription])] = [
        (
            "the dry run",
            [
                Routes.simulate.description, Routes.motionDryRun.description,
                Routes.motionDraftDryRun.description,
            ]
        ),
        (
            "the history",
            [
                Routes.history.description, Routes.statement.description,
                Routes.treasuryStatement.description, Routes.treasuryReport.description,
                Routes.events.description,
            ]
        ),
        (
            "the transaction's status",
            [
                Routes.transaction.description, Routes.transactionStatus.description,
                Routes.statusOfCopies.description,
            ]
        ),
        ("block details", [Routes.block.description, Routes.blocks.description]),
        ("past ballots", [Routes.votes.description, Routes.accountVotes.description]),
        ("the motion details", [Routes.motion.description, Routes.waitingMotions.description]),
        ("the upgrade preview", [Routes.upgradePreview.description]),
        ("the contract's response", [Routes.contractQuery.description]),
    ]

    /// These describe the node itself, or add a name to an address, so they decide nothing.
    private static let incidental = [
        Routes.status.description, Routes.peers.description, Routes.labels.description,
    ]

    /// Nil if the response is not worth a line.
    ///
    /// - Parameter route: its path, with placeholders.
    static func of(_ route: String) -> String? {
        guard !incidental.contains(where: { $0.path == route }) else { return nil }
        return subjects.first { $0.routes.contains { $0.path == route } }?.name
            ?? "the node's report"
    }
}
