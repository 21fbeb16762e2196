import Chain
import Cryptography
import Mutants

/// What a signer remembers of its votes, and what it therefore refuses
/// (<doc:VoteDurability#Signer>): the second guard, which holds even if the log is lost.
///
/// Refused are: other content for a recorded (instance, view, kind); a view at or below the mark;
/// notarize or nullify below the highest view already notarized or nullified; and every pair of
/// kinds that no honest validator casts in one view. There is no plain high-water mark over all
/// kinds, since a late finalize for an older view is legitimate (R6).
///
/// After a loss of the record it goes on from a `Resumption`.
public struct SigningGuard: Sendable {
    public enum Verdict: Hashable, Sendable {
        /// Sign, record durably, then hand the signature out.
        case sign
        /// The very same was signed before: hand out that signature again.
        case repeated(Vote)
        case refused
    }

    private struct Slot: Hashable {
        let instance: Digest
        let view: View
        let kind: VoteKind
    }

    private var signed: [Slot: Vote] = [:]
    /// Per instance: the highest view notarized or nullified.
    private var highest: [Digest: View] = [:]
    /// Per instance: the last view that is refused.
    private var marks: [Digest: View] = [:]

    private var resumption: Resumption?

    public init() {}

    public func judge(_ intent: VoteIntent) -> Verdict {
        let instance = intent.instance
        let view = intent.view
        if Mutant.isActive(.signsAnything) { return .sign }
        if let earlier = vote(instance, view, intent.statement.kind) {
            return earlier.statement == intent.statement ? .repeated(earlier) : .refused
        }
        if let mark = marks[instance], view <= mark { return .refused }
        if let resumption, !resumption.allows(intent) { return .refused }
        let notarized = vote(instance, view, .notarize)?.statement.candidate
        let isNullified = vote(instance, view, .nullify) != nil
        let finalized = vote(instance, view, .finalize)?.statement.candidate
        switch intent.statement {
        case .notarize(let candidate):
            guard view >= highest[instance] ?? .zero, !isNullified else { return .refused }
            guard finalized == nil || finalized == candidate else { return .refused }
        case .nullify:
            guard view >= highest[instance] ?? .zero, finalized == nil else { return .refused }
        case .finalize(let candidate):
            guard !isNullified, notarized == nil || notarized == candidate else {
                return .refused
            }
        }
        return .sign
    }

    private func vote(_ instance: Digest, _ view: View, _ kind: VoteKind) -> Vote? {
        signed[Slot(instance: instance, view: view, kind: kind)]
    }

    /// Takes in a vote that is durably recorded.
    public mutating func record(_ vote: Vote, instance: Digest) {
        signed[Slot(instance: instance, view: vote.view, kind: vote.kind)] = vote
        guard vote.kind != .finalize else { return }
        highest[instance] = max(highest[instance] ?? .zero, vote.view)
    }

    /// Forgets the votes up to `view`, and refuses everything there from now on.
    public mutating func prune(instance: Digest, through view: View) {
        let mark = max(marks[instance] ?? .zero, view)
        marks[instance] = mark
        signed = signed.filter { $0.key.instance != instance || $0.key.view > mark }
    }

    /// Takes in that the record has a gap up to there.
    public mutating func resume(_ resumption: Resumption) {
        self.resumption = resumption
    }
}

/// Where a key votes again whose record ends before its last votes: that of a restored backup, or
/// none (<doc:VoteDurability#Resuming-from-a-backup>).
///
/// The key cannot have voted beyond the view after the one in which the other validators stand,
/// since it takes their votes to leave a view. In these views it leaves out what could differ from
/// an earlier vote: it finalizes nothing, and proposes nothing (`Engine`). It still notarizes and
/// nullifies, or a chain that needs this key would never leave the view. Those votes can contradict
/// an earlier one that reached only Byzantine validators.
public struct Resumption: Hashable, Sendable {
    public let epoch: Epoch
    /// Where the others stood: nothing is signed below, and nobody needs it.
    public let first: View
    /// The last view in which the key may have voted.
    public let last: View

    public init(epoch: Epoch, first: View, last: View) {
        self.epoch = epoch
        self.first = first
        self.last = last
    }

    func allows(_ intent: VoteIntent) -> Bool {
        guard intent.epoch == epoch else { return intent.epoch > epoch }
        guard intent.view >= first else { return false }
        return intent.view > last || intent.statement.kind != .finalize
    }

    /// Up to which view of an epoch the key may have voted without a record.
    public func unknown(in epoch: Epoch) -> View {
        if epoch < self.epoch { return View(.max) }
        return epoch == self.epoch ? last : .zero
    }
}
