import Chain

/// The SDK's unions of action types. Their fields come from the node's OpenAPI description.
enum SDKTypes {
    static var text: String {
        """
        // \(Generate.notice)

        /** What a wallet can sign, directly or in a motion. Key management is not supported. */
        export type WalletActionType =
        \(union { $0.places != .proposal && !$0.traits.contains(.managesKeys) });

        /** What a proposal can execute. */
        export type ProposalActionType =
        \(union { $0.places.contains(.proposal) });

        """
    }

    private static func union(_ isWanted: (ActionDefinition) -> Bool) -> String {
        ActionType.all(where: isWanted).map { "  | '\($0.rawValue)'" }.joined(separator: "\n")
    }
}
