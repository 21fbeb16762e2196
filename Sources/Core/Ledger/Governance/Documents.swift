import Chain
import Cryptography
import StateTree

/// What the state knows of the documents of proposals (<doc:Governance#Documents>): their names,
/// lengths and roots, and how many bytes all nodes are asked to keep.
enum Documents {
    /// What documents add to a deposit. It doubles with each GiB that is kept already, so that
    /// filling the nodes' disks costs more than anybody has.
    static func deposit(forBytes bytes: UInt64, base: Amount, kept: UInt64) -> Amount {
        let doublings = kept >> 30
        let plain = UInt128(base.value) * UInt128(bytes)
        guard plain > 0 else { return .zero }
        guard doublings <= plain.leadingZeroBitCount else { return Amount(.max) }
        let deposit = (plain << doublings).dividedUp(by: UInt128(Document.bytesMax))
        return Amount(UInt64(clamping: deposit))
    }

    /// Checks the documents of a new proposal, and says what they cost now.
    static func priced(
        _ documents: [Document], _ parameters: Parameters, in state: State
    ) throws(Rejection) -> ProposalDocuments {
        do { try documents.check() } catch { throw .governance(error) }
        return ProposalDocuments(
            documents: documents,
            deposit: deposit(
                forBytes: documents.bytes, base: parameters.depositBase, kept: bytes(in: state)))
    }

    static func record(of id: ProposalID, in state: State) -> ProposalDocuments? {
        state.read(.proposals(.documents(id)))
    }

    static func bytes(in state: State) -> UInt64 {
        state.read(.proposals(.documentBytes), as: UInt64.self) ?? 0
    }

    static func store(_ record: ProposalDocuments, of id: ProposalID, in state: inout State) {
        state.write(.proposals(.documents(id)), record)
        state.write(.proposals(.documentBytes), bytes(in: state) + record.documents.bytes)
    }

    /// Writes nothing for a proposal without documents, as all of version 1 are.
    static func remove(of id: ProposalID, in state: inout State) {
        guard let record = record(of: id, in: state) else { return }
        let all = bytes(in: state)
        let rest = all - min(all, record.documents.bytes)
        state.remove(.proposals(.documents(id)))
        state.write(.proposals(.documentBytes), rest, removingIf: rest == 0)
    }
}

extension ProposalClass {
    /// The class of the same decisions with documents that cost so much more.
    public func adding(deposit: Amount) -> ProposalClass {
        ProposalClass(
            group: group, track: track, row: row, spendTrack: spendTrack, endsEarly: endsEarly,
            requiredDeposit: requiredDeposit.adding(deposit) ?? Amount(.max))
    }
}

/// A document that the state names, with what a node needs to decide whether it keeps it.
public struct NamedDocument: Hashable, Sendable {
    public let document: Document
    public let proposal: ProposalID
    /// When its vote ended; nil while the vote is to come or goes on.
    public let voteEnd: Timestamp?
    public let isInVoting: Bool
}

/// Reads of documents for nodes and their clients.
public enum DocumentQueries {
    /// The lengths of all documents that the state names, together.
    public static func bytes(over reader: some StateReader) -> UInt64 {
        Documents.bytes(in: State(over: reader))
    }

    /// Changes when one of the newest drafts is revised, which can swap documents of equal length.
    public static func draftsFingerprint(over reader: some StateReader) -> UInt64 {
        let state = State(over: reader)
        let drafts = StateKeyRange(
            from: .proposalOfStatus(.draft, ProposalID(.max)),
            to: .proposalOfStatus(.draft, ProposalID(0)))
        let ids: [ProposalID] = state.values(in: drafts, limit: GovernanceQueries.limitMax)
        return ids.compactMap { state.read(.proposal($0), as: Proposal.self) }
            .reduce(0) { $0 ^ $1.contentHash.words.w0 }
    }

    /// What documents of so many bytes add to a deposit.
    ///
    /// - Parameter kept: what `bytes(over:)` says.
    public static func deposit(forBytes bytes: UInt64, base: Amount, kept: UInt64) -> Amount {
        Documents.deposit(forBytes: bytes, base: base, kept: kept)
    }

    /// All that the state names, by proposal.
    ///
    /// - Complexity: two records for each proposal that has documents.
    public static func all(over reader: some StateReader) -> [NamedDocument] {
        let state = State(over: reader)
        var found: [NamedDocument] = []
        state.forEach(in: .documents) { key, value in
            let id = ProposalID(endOf: key)
            guard let proposal: Proposal = state.read(.proposal(id)) else { return }
            let record: ProposalDocuments = State.decode(value)
            found += record.documents.map {
                NamedDocument(
                    document: $0, proposal: id, voteEnd: voteEnd(of: proposal),
                    isInVoting: proposal.phase == .voting)
            }
        }
        return found
    }

    private static func voteEnd(of proposal: Proposal) -> Timestamp? {
        switch proposal.phase {
        case .draft, .collecting, .waiting, .voting: nil
        case .queued, .ended:
            proposal.steps.last { $0.status == .queued }?.timestamp
                ?? proposal.steps.last?.timestamp
        }
    }
}
