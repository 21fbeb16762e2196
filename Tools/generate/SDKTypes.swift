/// The SDK's unions of action types. Their fields come from the node's OpenAPI description.
struct SDKTypes {
    let schema: Schema

    var text: String {
        """
        // \(Generate.notice)

        /** What a wallet can sign, directly or in a motion. Key management is not supported. */
        export type WalletActionType =
        \(union { $0.isAccountAction && !$0.traits.contains("managesKeys") });

        /** What a proposal can execute. */
        export type ProposalActionType =
        \(union(\.isProposalAction));

        """
    }

    private func union(_ isWanted: (ActionRow) -> Bool) -> String {
        schema.actions.filter(isWanted).map { "  | '\($0.name)'" }.lines
    }
}
