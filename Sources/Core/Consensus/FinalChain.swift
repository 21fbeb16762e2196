import Chain
import Cryptography

/// What is final as far as a node knows: what a certificate says, what the replica was told once
/// all of it was here, and what the state holds durably. Each only rises, and none passes the one
/// before it.
struct FinalChain: Sendable {
    private let base: BlockSummary
    /// LF: what makes the last final view final; none for the epoch's base.
    private(set) var last: Verified<Certificate>?
    /// Finalizations whose chain is not checked yet, ascending (R10).
    private(set) var unchecked: [Verified<Certificate>] = []
    /// The last final block that the replica was told about.
    private(set) var told: BlockSummary
    private(set) var toldHead: FinalizedHead?
    /// Heads that were told and are not committed yet, ascending.
    private var awaitingCommit: [FinalizedHead] = []
    /// What is pruned lies at or below; durable.
    private(set) var floor = View.zero

    static let awaitingCommitMax = 1_024

    init(base: BlockSummary) {
        self.base = base
        told = base
    }

    var lastView: View { last?.value.view ?? .zero }

    /// The hash that LF finalized, or the base's.
    var lastHash: Digest { last?.value.statement.candidate?.blockHash ?? base.hash }

    /// The view of the last told block in this instance.
    var toldView: View { told == base ? .zero : told.view }

    var awaitingCommitCount: Int { awaitingCommit.count }

    /// The finalizations that were not told yet, newest first.
    var untold: [Verified<Certificate>] {
        guard let last else { return [] }
        let earlier = unchecked.filter { $0.value.view < last.value.view }
        return [last] + earlier.reversed()
    }

    /// After a start: everything up to this block is committed.
    mutating func resume(at head: FinalizedHead) {
        told = head.header.summary
        toldHead = head
        last = head.certificate
        floor = head.certificate.value.view
    }

    /// R10: LF moves at once; telling the replica waits for the bodies.
    mutating func raise(to certificate: Verified<Certificate>) {
        precondition(certificate.value.view > lastView, "I8: LF only rises")
        last = certificate
        unchecked.append(certificate)
        if unchecked.count > Limits.unfinalizedDepthMax { unchecked.removeFirst() }
    }

    mutating func tell(_ head: FinalizedHead) {
        precondition(head.header.height > told.height, "I18: heights are told in order")
        forgetUnchecked(through: head.certificate.value.view)
        told = head.header.summary
        toldHead = head
        awaitingCommit.append(head)
        if awaitingCommit.count > FinalChain.awaitingCommitMax { awaitingCommit.removeFirst() }
    }

    /// A later view finalized the told block again (a re-proposal).
    mutating func tellAgain(_ certificate: Verified<Certificate>) {
        guard let head = toldHead, head.certificate.value.view < certificate.value.view else {
            return
        }
        unchecked.removeAll()
        toldHead = FinalizedHead(header: head.header, certificate: certificate)
    }

    /// The replica committed everything up to this block by itself.
    mutating func adopt(_ head: FinalizedHead) {
        told = head.header.summary
        toldHead = head
        forgetUnchecked(through: head.certificate.value.view)
        awaitingCommit.removeAll { $0.header.height <= head.header.height }
    }

    /// The state holds a block durably: the certificate of the new floor, if it rose.
    mutating func commit(_ height: Height) -> Certificate? {
        guard let index = awaitingCommit.lastIndex(where: { $0.header.height <= height }) else {
            return nil
        }
        let head = awaitingCommit[index]
        awaitingCommit.removeFirst(index + 1)
        return raiseFloor(to: head.certificate.value)
    }

    /// The certificate, if it raised the floor.
    mutating func raiseFloor(to certificate: Certificate) -> Certificate? {
        guard certificate.view > floor else { return nil }
        floor = certificate.view
        return certificate
    }

    /// The instance is over: nothing more is told.
    mutating func end() {
        unchecked.removeAll()
    }

    private mutating func forgetUnchecked(through view: View) {
        unchecked.removeAll { $0.value.view <= view }
    }
}
