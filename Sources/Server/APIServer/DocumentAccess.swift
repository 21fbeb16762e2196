import API
import Chain
import Cryptography

/// What the API may do with the documents that a node keeps. As it is made, it is that of a node
/// which knows of none.
public struct DocumentAccess: Sendable {
    /// What the node has of a document that the state names.
    public var holding: @Sendable (Document) async -> DocumentHolding = { _ in
        DocumentHolding(.notKept)
    }
    /// The document that the final state names with a root and a length.
    public var named: @Sendable (Digest, UInt32) async -> Result<Document, DocumentFault> = {
        _, _ in .failure(.unknown)
    }
    /// Nil if the node has all of a named document, or gets it within some seconds.
    public var complete: @Sendable (Document) async -> DocumentFault? = { _ in .unknown }
    /// The bytes of a chunk, checked again; nil if it is gone.
    public var bytes: @Sendable (Document, UInt32) async -> [UInt8]? = { _, _ in nil }
    /// Keeps a chunk of a named document.
    public var take: @Sendable (DocumentChunk, UInt32, Document) async -> DocumentFault? = {
        _, _, _ in .unknown
    }

    public init() {}
}

/// Why a node does not give or take a part of a document.
public enum DocumentFault: Error, Equatable, Sendable {
    /// Its final state names no such document.
    case unknown
    case refused
    case incomplete(Document)
    case wrongChunk
    /// It has no room, or its disk failed.
    case noRoom
}
