import API
import Chain
import CommandSupport
import Cryptography
import Terminal

/// Describes actions that somebody else wrote, from the bytes that are signed.
struct ActionReview {
    let book: AssetBook
    private let actions: [Action]
    private let told: [ActionJSON]
    private let text: ActionText
    private let rights: RightsText
    private let client: Client?

    /// - Parameter client: nil when offline.
    init(_ actions: [Action], _ names: NameBook, _ client: Client?, _ chain: ChainInfo) async throws
    {
        (self.actions, self.client) = (actions, client)
        told = actions.map { ActionJSON($0, chain.description) }
        let interfaces = await client?.interfaces(for: told) ?? [:]
        var book = AssetBook(chain)
        if let client { book = try await book.adding(in: told, interfaces, client) }
        self.book = book
        text = ActionText(chain: chain, names: names, book: book, interfaces: interfaces)
        rights = RightsText(chain: chain, names: names, book: book)
    }

    /// Leaves a motion's actions to `MotionReview`.
    ///
    /// - Parameter isNested: for the actions of a motion, which has the title.
    func lines(isNested: Bool = false) async -> [Line] {
        func heading(_ text: String) -> Line { isNested ? .field("action", text) : .title(text) }
        let sentences = zip(actions, told).flatMap { action, json -> [Line] in
            if case .account(let change) = action { return rights.lines(change) }
            if case .committee(.open) = action { return [heading(text.headline(json))] }
            return [heading(text.sentence(json)), .quote(action.proposalDraft?.body ?? "")]
        }
        return await sentences + subjects(of: told)
    }

    /// What the node calls the proposals and validators that the bytes name by number and address.
    private func subjects(of actions: [ActionJSON]) async -> [Line] {
        let json = JSON(sent: actions)
        var lines: [Line] = []
        for id in Set(json.values(named: "proposal").compactMap(\.integer)).sorted() {
            guard let found = try? await client?.get(Routes.proposal, id) else { continue }
            lines.append(.field("proposal", "\(id) “\(printable(found.value.title))”"))
        }
        for address in Set(json.values(named: "validator").compactMap(\.text)).sorted() {
            guard let found = try? await client?.get(Routes.validator, address),
                let moniker = found.json["moniker"]?.text
            else { continue }
            lines.append(
                .field("validator", "\(printable(address)) has the moniker \(printable(moniker))"))
        }
        return lines
    }
}
