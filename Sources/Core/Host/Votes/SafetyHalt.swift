import Chain
import Consensus
import Cryptography

/// Two certificates that no honest quorum can have made (<doc:EvidenceAndHalts#Safety-halt>). The
/// log keeps them, so that the node takes part in nothing after a new start either.
public struct SafetyHalt: Hashable, Sendable, CustomStringConvertible {
    /// Nil where it is in the log alone.
    public let first: Certificate?
    public let second: Certificate

    public init(_ first: Certificate?, _ second: Certificate) {
        self.first = first
        self.second = second
    }

    /// The halt that the records of a log tell of.
    public init?(_ records: [SafetyRecord]) {
        for case .halted(let first, let second) in records {
            self.init(first, second)
            return
        }
        return nil
    }

    public var description: String {
        let other = first.map(SafetyHalt.text) ?? "another certificate of that view, in the log,"
        return "safety halt in epoch \(second.epoch): \(other) conflicts with "
            + SafetyHalt.text(second)
    }

    /// What is certified, and the digest of the certificate's bytes: two of one statement may have
    /// different signers.
    private static func text(_ certificate: Certificate) -> String {
        let name =
            switch certificate.kind {
            case .notarize: "notarization"
            case .nullify: "nullification"
            case .finalize: "finalization"
            }
        let block = certificate.statement.candidate.map { ", block \($0.blockHash.short)" } ?? ""
        let digest = Digest(.verifiedBytes, encoding: certificate)
        return "the \(name) of view \(certificate.view) (certificate \(digest.short)\(block))"
    }
}

extension Digest {
    /// Enough digits to compare by eye.
    public var short: String { String(hex.prefix(16)) }
}
