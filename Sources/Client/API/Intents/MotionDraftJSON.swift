import Chain
import Cryptography

/// A motion to try before it is opened.
public struct MotionDraftJSON: Codable, Sendable {
    public let committee: AddressJSON
    public let title: String
    /// As in `IntentJSON`.
    public let actions: ActionList
    /// The member who would execute it, and pay its balance deposits.
    public let executor: AddressJSON

    enum CodingKeys: String, CodingKey, CaseIterable {
        case committee, title, actions, executor
    }

    public init(_ content: MotionContent, executor: Address, _ chain: ChainDescription) {
        (committee, title) = (chain.text(content.committee), content.title)
        actions = ActionList(items: content.actions.map { ActionJSON($0, chain) })
        self.executor = chain.text(executor)
    }

    /// Applies the same bounds and checks as `TransactionIntent`.
    package static func read(_ bytes: [UInt8], _ chain: ChainDescription) throws(IntentProblem)
        -> (content: MotionContent, executor: Address)
    {
        let fields = try AnyJSON.fields(of: bytes, known: CodingKeys.names)
        let draft: Self = try readIntent(json(AnyJSON.object(fields).completed))
        let content = MotionContent(
            committee: try chain.address(draft.committee, "committee"), title: draft.title,
            actions: try draft.actions.values(writtenAs: fields["actions"], chain))
        return (content, try chain.address(draft.executor, "executor"))
    }
}
