import Chain
import Cryptography

/// What all nodes are asked to keep; the deposit of new documents follows from it.
public struct DocumentBytesJSON: Codable, Sendable {
    public let bytes: Number

    public init(bytes: UInt64) {
        self.bytes = Number(bytes)
    }
}

/// Whether one node has a document. The chain does not judge that.
public enum DocumentPresence: String, CaseIterable, Sendable {
    case complete, partly
    /// Its operator wants nothing to do with it.
    case refused
    /// The node has no room for it, and fetches it when somebody asks for it.
    case notKept
}

/// What a node and its peers have of a document.
public struct DocumentHolding: Hashable, Sendable {
    public var presence: DocumentPresence
    public var chunksHeld: UInt32 = 0
    public var completeSince: Timestamp?
    /// How many are connected.
    public var peers: UInt32 = 0
    /// Of those, how many have said what they hold, and how many hold all.
    public var peersAnswered: UInt32 = 0
    public var peersComplete: UInt32 = 0
    /// The chunks that neither the node has nor any peer that answered.
    public var chunksNowhere: UInt32 = 0

    public init(_ presence: DocumentPresence) {
        self.presence = presence
    }
}

/// A document with what the node that was asked has of it.
public struct HeldDocumentJSON: Codable, Sendable {
    public let name: String
    public let length: UInt32
    public let root: Digest
    /// `complete`, `partly`, `refused` or `notKept`.
    public let presence: String
    public let chunks: UInt32
    public let chunksHeld: UInt32
    @Nullable public var completeSince: TimeJSON?
    @Nullable public var completeSinceMs: Timestamp?
    public let peers: UInt32
    /// A question for this answer makes the node ask its peers; a second later it knows more.
    public let peersAnswered: UInt32
    public let peersComplete: UInt32
    public let chunksNowhere: UInt32
    /// The same for people, as half a sentence.
    public let text: String

    public init(_ document: Document, _ holding: DocumentHolding) {
        name = document.name
        length = document.length
        root = document.root
        presence = holding.presence.rawValue
        chunks = document.chunkCount
        chunksHeld = holding.chunksHeld
        peers = holding.peers
        peersAnswered = holding.peersAnswered
        peersComplete = holding.peersComplete
        chunksNowhere = holding.chunksNowhere
        text = holding.text(chunks: document.chunkCount)
        (completeSince, completeSinceMs) = holding.completeSince.told
    }

    public var isComplete: Bool { presence == DocumentPresence.complete.rawValue }
}

extension DocumentHolding {
    /// - Parameter chunks: how many the document has.
    public func text(chunks: UInt32) -> String {
        switch presence {
        case .complete: return "complete"
        case .refused: return "refused here"
        case .notKept: return "not kept here"
        case .partly:
            let rest =
                peers == 0
                ? "no peer is connected"
                : peersAnswered == 0
                    ? "no peer has responded yet"
                    : chunksNowhere == 0
                        ? "peers have the rest"
                        : "none of the \(peersAnswered) responding peers has the rest"
            return "partly (\(chunksHeld) of \(chunks) chunks; \(rest))"
        }
    }
}
