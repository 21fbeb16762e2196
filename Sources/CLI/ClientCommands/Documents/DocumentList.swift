import API
import Chain
import CommandSupport
import Cryptography
import Terminal

/// The documents that the chain names for a proposal, with what one node says it has of each.
struct DocumentList {
    private let id: ProposalID
    private let entries: [(document: DocumentJSON, held: HeldDocumentJSON?)]

    init(_ proposal: ProposalJSON, _ client: Client) async throws {
        id = proposal.id
        let documents = proposal.documents ?? []
        let held =
            documents.isEmpty
            ? []
            : try await client.unverifiedList(Routes.documents, id, limit: Document.countMax)
                .unmarked(.advice)
        entries = documents.map { document in
            let own = held.first { $0.root == document.root && $0.length == document.length }
            return (document, own?.value)
        }
    }

    /// For `gov show`.
    var lines: [Line] {
        entries.enumerated().flatMap { index, entry -> [Line] in
            let since = entry.held?.completeSinceMs.map { " since \(WhenText.print(at: $0))" }
            let state = "\(entry.document.length) bytes, \(Self.text(entry.held))\(since ?? "")"
            return [
                .field("document", "\(printable(entry.document.name)), \(state)"),
                .more("root \(entry.document.root)").verbose,
                .more(fetch(index)).hint,
            ]
        }
    }

    /// The proposal as a node has sent it, each document with its `availability`: null where the
    /// node does not know it.
    func adding(to proposal: JSON) -> JSON {
        guard case .object(let members) = proposal, let sent = proposal["documents"]?.items else {
            return proposal
        }
        let documents = zip(sent, entries).map { document, entry -> JSON in
            guard case .object(let fields) = document else { return document }
            return .object(
                fields + [.init("availability", entry.held.map { JSON(sent: $0) } ?? .null)])
        }
        return .object(
            members.map { $0.name == "documents" ? .init($0.name, .array(documents)) : $0 })
    }

    /// Asks before a yes to what cannot be read here. The chain counts such a ballot as any other.
    ///
    /// - Throws: `document.unread` unless a person says yes.
    func confirmYes() throws {
        let missing = entries.indices.filter { entries[$0].held?.isComplete != true }
        guard let first = missing.first else { return }
        let facts = missing.map {
            "\(printable(entries[$0].document.name)) is \(Self.text(entries[$0].held))"
        }
        let message =
            "this node is missing documents of proposal \(id): " + facts.joined(separator: ", ")
        if Console.isInputTerminal, Console.isErrorTerminal {
            Console.note(message)
            if Console.confirm("Vote yes without them?") { return }
        }
        throw CommandError(
            "document.unread", message,
            hint: "nothing was sent; try `\(fetch(first))`, with another --node if necessary, or "
                + "add --unread to vote anyway", exit: .refused)
    }

    /// By its number: a name may be anything, also what looks like a flag.
    private func fetch(_ index: Int) -> String {
        NextCommand.text(["gov", "fetch", "\(id)", String(index + 1)])
    }

    private static func text(_ held: HeldDocumentJSON?) -> String {
        held.map { printable($0.text) } ?? "unknown to this node"
    }
}
