import Chain
import Codec
import Cryptography
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct DebateTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let day = Milliseconds.day

    private func comment(_ text: String, on id: ProposalID, replyTo: UInt64? = nil, _ net: Mainnet)
        throws -> Action
    {
        let hash = try net.proposal(id).contentHash
        return .community(
            .comment(CommentPost(proposal: id, contentHash: hash, replyTo: replyTo, text: text)))
    }

    /// The model is a list of bodies and a list of comments.
    @Test(arguments: 1...scaled(2, full: 6) as ClosedRange<UInt64>)
    func `a random debate matches its model, and any tampering fails verification`(seed: UInt64)
        throws
    {
        let (net, dice) = (try Mainnet(), Dice(seed: seed))
        let id = try net.submit(.of([[]], body: "0"), discussion: 5 * day)
        let deadline = try net.proposal(id).steps[0].timestamp.advanced(by: 4 * day)
        var (bodies, texts) = (["0"], [(author: Address, text: String)]())
        for step in 1...80 {
            let sender = dice.pick([alice, bob])
            if dice.oneIn(2 + Int(seed) % 3) {
                let revision = ProposalSubmission.of([[]], body: "\(step)", deposit: 0)
                let code = try net.attempt(.community(.revise(id, revision)), from: sender)
                let isAllowed = sender == alice && net.now < deadline && bodies.count < 9
                #expect((code == "ok") == isAllowed)
                if isAllowed { bodies.append("\(step)") }
            } else {
                let text = String(repeating: "x", count: dice.pick([0, 1, 1_024, 1_025, 4_096]))
                let parent = dice.oneIn(3) ? UInt64(dice.below(texts.count + 3)) : nil
                let (action, before) = (
                    try comment(text, on: id, replyTo: parent, net), net.units(of: sender)
                )
                let (found, bytes) = try net.measure(
                    net.chain.signed(net.chain.transaction([action], from: sender)))
                let receipt = try #require(found)
                let isAllowed = !text.isEmpty && parent.map { $0 >= 1 && $0 <= texts.count } ?? true
                #expect(receipt.status.isOK == isAllowed)
                let charge: [Int: UInt64] = isAllowed ? [1: 1, 1_024: 1, 1_025: 2, 4_096: 4] : [:]
                #expect(
                    before - net.units(of: sender) == receipt.fee.value + 10_000
                        * charge[text.count, default: 0])
                // The fee collector's balance is the only record that a comment may add.
                if texts.contains(where: { $0.author == sender }) { #expect(bytes < 64) }
                if isAllowed { texts.append((sender, text)) }
            }
            #expect(Governance.content(of: id, in: net.state).body == bodies.last)
            try net.wait(hours: UInt64(dice.below(5)))
        }
        var (comments, revisions) = ([ProposalComment](), [ProposalRevision]())
        for case .community(.commented(let comment)) in net.events { comments.append(comment) }
        for case .community(.revised(let revision)) in net.events { revisions.append(revision) }
        #expect(
            comments.elementsEqual(texts) { $0.header.author == $1.author && $0.text == $1.text })
        #expect(revisions.map(\.content.body) == bodies)
        try check(comments.map(\.header).reversed(), against: net.proposal(id).comments, dice)
        try check(revisions.reversed(), against: net.proposal(id).revisions, dice)
    }

    private func check<Entry: HashChainEntry>(
        _ entries: [Entry], against head: HashChain, _ dice: Dice
    ) {
        #expect(head.count == entries.count && head.ends(with: entries))
        for index in entries.indices.dropLast() {
            var (omitted, swapped, altered) = (entries, entries, entries)
            omitted.remove(at: index)
            swapped.swapAt(index, index + 1)
            #expect(!head.ends(with: omitted) && !head.ends(with: swapped))
            var bytes = entries[index].encoded()
            bytes[dice.below(bytes.count)] ^= 1
            guard let forged = try? Entry(decoding: bytes) else { continue }
            altered[index] = forged
            #expect(!head.ends(with: altered))
        }
    }

    @Test(.slow) func `comments do not grow the proposal, and its receipt keeps both hashes`()
        throws
    {
        let net = try Mainnet()
        let id = try net.submit(.of([[], []]), discussion: day)
        let size = try net.proposal(id).encoded().count
        for _ in 0..<40 { try net.send(comment("Hello", on: id, net)) }
        let live = try net.proposal(id)
        #expect(live.encoded().count == size && live.comments.count == 40)
        try net.wait(days: 97)
        let receipt = try net.proposal(id)
        #expect(receipt.isReceipt && net.communityEntries == 0)
        #expect(receipt.comments == live.comments && receipt.revisions == live.revisions)
        #expect(try net.attempt(comment("Late", on: id, net)) == "gov.comments_closed")
    }

    @Test func `a revision cannot keep a cheap track, a sponsor or a comment`() throws {
        let net = try Mainnet()
        let file = Document(name: "a", length: 9, root: .zero)
        let id = try net.submit(.of([[], []], deposit: 21, documents: [file]), discussion: day)
        let (before, praise) = (try net.proposal(id), try comment("Great", on: id, net))
        let sponsor = Action.addDeposit(proposal: id, amount: .whole(800))
        #expect(try net.attempt(sponsor, from: bob) == "gov.is_draft")
        let dependent = ProposalSubmission.of([[]], conditions: [.executed(id)])
        #expect(try net.attempt(.propose(dependent, discussion: 0), by: bob) == "gov.is_draft")

        let theft = [[Decision.payBob(50_000)]]
        #expect(
            try net.attempt(.revise(id, .of(theft, deposit: 178)), by: alice)
                == "gov.deposit_too_low")
        #expect(try net.proposal(id) == before && Documents.bytes(in: net.state) == 9)
        #expect(try net.attempt(.revise(id, .of(theft, deposit: 179)), by: alice) == "ok")
        let after = try net.proposal(id)
        #expect(
            after.track == .spendLarge && after.group == .treasury && after.phase == before.phase)
        #expect(Documents.bytes(in: net.state) == 0 && net.communityEntries == 1)
        #expect(try net.attempt(praise, from: bob) == "gov.content_differs")

        try net.wait(for: id, toLeave: .draft)
        try net.send(sponsor, from: bob)
        try net.wait(for: id, toLeave: .deposit)
        #expect(try net.proposal(id).status == .voting && net.communityEntries == 0)
    }

    @Test(arguments: [0, 2] as [UInt64])
    func `withdrawing a draft costs a fifth, also while it waits to open`(days: UInt64) throws {
        let net = try Mainnet(age: 0)
        let id = try net.submit(.of([[.payBob(1)]], deposit: 100), discussion: day)
        try net.wait(days: days)
        try #require(try net.attempt(.cancelProposal(id), .claimDeposit(id)) == "ok")
        #expect(
            net.events.contains(
                .governance(.depositClaimed(id, account: alice, amount: .whole(80)))))
        #expect(net.communityEntries == 0)
    }

    @Test func `drafts have a bounded length and no urgent actions`() throws {
        let net = try Mainnet()
        for length in [Milliseconds.hour - 1, 14 * day + 1, .max] {
            #expect(
                try net.attempt(.propose(.of([[]]), discussion: length), by: bob)
                    == "gov.discussion_length")
        }
        let draft = try net.submit(.of([[]]), discussion: 14 * day)
        for urgent in [Decision.resume(.transfers), .returnStake(EscrowID(1))] {
            let attempts: [CommunityAction] = [
                .propose(.of([[urgent]]), discussion: day), .revise(draft, .of([[urgent]])),
                .propose(.of([[], [urgent]]), discussion: 0),
            ]
            for action in attempts {
                #expect(try net.attempt(action, by: alice) == "gov.urgent_action")
            }
        }
    }
}
