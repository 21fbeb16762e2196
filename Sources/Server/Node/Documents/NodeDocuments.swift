import API
import APIServer
import Chain
import Cryptography
import Host
import Logging
import Storage

/// What the API and the desk for chunks share of a node's documents.
struct NodeDocuments: Sendable {
    /// How long a download waits for chunks that peers may have.
    private static let patience = Duration.seconds(20)

    let shelf: DocumentShelf
    let survey = DocumentSurvey()

    var access: DocumentAccess {
        var access = DocumentAccess()
        access.holding = { holding(of: $0) }
        access.named = { shelf.document(of: $0, length: $1) }
        access.complete = { await complete($0) }
        access.bytes = { shelf.read($1, of: $0.chunkSet)?.bytes }
        access.take = { shelf.take($0, at: $1, given: $2) }
        return access
    }

    private func holding(of document: Document) -> DocumentHolding {
        var holding = shelf.holding(of: document)
        if let entry = shelf.entry(document.chunkSet) { survey.complete(&holding, of: entry) }
        return holding
    }

    private func complete(_ document: Document) async -> DocumentFault? {
        guard shelf.invite(document) else { return .noRoom }
        let deadline = ContinuousClock.now + Self.patience
        while shelf.entry(document.chunkSet)?.isComplete != true {
            guard ContinuousClock.now < deadline,
                (try? await Task.sleep(for: .milliseconds(50))) != nil
            else { return .incomplete(document) }
        }
        return nil
    }
}

extension NodeDocuments {
    init(
        _ settings: DocumentSettings, _ home: HomeFolder, _ view: StateView,
        _ blocks: BlockStore<NodeTables>, _ machinery: ReplicaLoop.Machinery
    ) {
        let clock = machinery.clock
        let sources = DocumentShelf.Sources(
            state: { view.current.snapshot.forOthers() }, now: { clock.now() },
            hasDisk: {
                FileSystem.diskBytes(at: home.data)?.free ?? .max >= 2 * AccessParts.diskBytesMin
            },
            isSynced: {
                clock.now() < view.current.head.timestamp.advanced(by: 2 * Milliseconds.minute)
            },
            archived: { GovernanceArchive(blocks.forOthers()).documents() })
        shelf = DocumentShelf(
            home: home, settings: settings, sources: sources, logger: machinery.logger)
    }
}
