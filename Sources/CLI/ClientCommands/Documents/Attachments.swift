import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import Terminal
import Texts

/// Files that belong to a proposal, on their way to a node.
struct Attachments {
    /// With so many copies besides the node's own, the proposer's machine may go.
    private static let peersWanted: UInt32 = 3

    let files: [(path: String, whole: WholeDocument)]

    var documents: [Document] { files.map(\.whole.document) }

    init(reading paths: [String]) throws {
        files = try paths.map { path in
            let limit = Int(Document.bytesMax)
            let bytes = try GivenText.bytes(file: path, atMost: limit, missing: "file.read")
            let name = Self.name(of: path)
            guard let whole = WholeDocument(name: name, bytes: bytes) else {
                throw CommandError("file.too_long", "\(path) exceeds 10 MiB", exit: .usage)
            }
            return (path, whole)
        }
    }

    /// The file's name, shortened before its extension to the chain's limit.
    static func name(of path: String) -> String {
        let url = URL(fileURLWithPath: path)
        let ending = (1...8).contains(url.pathExtension.utf8.count) ? "." + url.pathExtension : ""
        var stem = url.lastPathComponent.dropLast(ending.count)
        while stem.utf8.count + ending.utf8.count > Document.nameBytesMax { stem.removeLast() }
        return stem + ending
    }

    /// Refuses what the chain would, before anything is encoded: a long name has no encoding.
    func check() throws {
        guard !files.isEmpty else { return }
        do throws(GovernanceRejection) {
            try documents.check()
        } catch {
            let reason = error.reason
            let words = Sentences.find(reason) { place in
                if case .number(let number)? = reason[place.name] { return String(number) }
                if case .text(let text)? = reason[place.name] { return printable(text) }
                return nil
            }
            throw CommandError(
                reason.code, words?.text ?? reason.code, hint: words?.hint, exit: .usage)
        }
    }

    /// The command that sends them to a node.
    ///
    /// - Parameter id: the proposal's number, or what stands for it.
    func command(_ id: String) -> String {
        NextCommand.text(["gov", "attach", id] + files.map(\.path))
    }

    /// Sends what the node lacks, and waits until its peers have it too.
    ///
    /// - Parameter patience: for how long to wait for the peers.
    /// - Returns: how it stands then, for each file.
    @discardableResult
    func send(
        of id: UInt64, to client: Client, patience: Duration, _ output: OutputOptions
    ) async throws -> [Answered<HeldDocumentJSON>] {
        for (file, held) in zip(files, try await held(id, client)) where !held.value.isComplete {
            for (index, chunk) in file.whole.chunks.enumerated() {
                try await client.put(chunk, at: index, of: file.whole.document)
            }
        }
        let deadline = ContinuousClock.now + patience
        var all = try await held(id, client)
        while !all.allSatisfy({ Self.isSpread($0.value) }), ContinuousClock.now < deadline {
            try await Task.sleep(for: .milliseconds(250))
            all = try await held(id, client)
        }
        output.note(all.map { Line.field("document", Self.line($0.value)) })
        guard all.allSatisfy({ Self.isSpread($0.value) }) else {
            throw CommandError(
                "document.not_spread",
                "proposal \(id) was submitted, but too few peers have its documents yet",
                hint: "keep the node running; to wait again, run `\(command(String(id)))`",
                exit: .timedOut)
        }
        return all
    }

    /// What the node has of each file.
    private func held(_ id: UInt64, _ client: Client) async throws -> [Answered<HeldDocumentJSON>] {
        let all = try await client.unverifiedList(Routes.documents, id, limit: Document.countMax)
            .unmarked(.advice)
        return try files.map { path, whole in
            let document = whole.document
            guard
                let held = all.first(where: {
                    $0.root == document.root && $0.length == document.length
                })
            else {
                throw CommandError(
                    "document.not_proposed", "\(path) is not a document of proposal \(id)",
                    hint: "the file must be unmodified; "
                        + "`\(NextCommand.text(["gov", "show", String(id)]))` lists the "
                        + "documents",
                    exit: .refused)
            }
            return held
        }
    }

    private static func isSpread(_ held: HeldDocumentJSON) -> Bool {
        held.isComplete && held.peersComplete >= min(peersWanted, held.peers)
    }

    private static func line(_ held: HeldDocumentJSON) -> String {
        let peers =
            held.peers == 0
            ? "no peer is connected, so only this node has it"
            : "\(held.peersComplete) of \(held.peers) peers have a complete copy"
        return "\(printable(held.name)): \(printable(held.text)); \(peers)"
    }
}
