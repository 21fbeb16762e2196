import Chain
import Codec
import StateTree
import Testing
import Texts

@testable import Ledger

/// The state keeps reasons; people read sentences, which are made of them elsewhere.
@Suite struct ReasonTests {
    private static let steps: [Reason] = [
        .quorumMissed, .depositMissed, .noPlace, .depositRose, .byProposer, .byPetition, .byRestart,
        .byProposal(ProposalID(7)), .outflowWait(until: Timestamp(7)), .secondCall,
        .tooFewCandidates, .noMandate, .awaitsAppointment(ProposalID(7)), .ratificationDemanded,
        .awaitsRatification(ProposalID(7)), .ratifies(ProposalID(7)), .endedWith(ProposalID(7)),
        .noneApproved,
    ]
    private static let all = StoredRejections.all.map(\.reason) + steps

    @Test func `every reason has a sentence and says what can be done`() throws {
        for reason in Self.all {
            let words = try #require(
                Sentences.ofLedger.find(reason) { reason[$0.name].map { "\($0)" } }, "\(reason)")
            #expect(!words.text.isEmpty)
            #expect(words.hint.isEmpty == Self.steps.contains(reason), "\(reason.code)")
            #expect(words.hint.isEmpty || words.text.last == ".", "\(reason.code)")
            #expect(!words.hint.contains("{"), "hints take no facts: \(reason.code)")
        }
    }

    @Test func `every sentence is of a reason that exists`() {
        let codes = Set(Self.all.map(\.code))
        for entry in Sentences.ofLedger.entries {
            #expect(codes.contains(entry.code), "\(entry.code)")
        }
    }

    @Test func `a reason fits its encoding`() throws {
        for reason in Self.all {
            #expect(try Reason(decoding: reason.encoded()) == reason)
            #expect(Set(reason.facts.map(\.name)).count == reason.facts.count)
        }
    }

    @Test func `what version 1 said is read back as its reason`() throws {
        for reason in Self.all {
            let stored = StoredReason(reason, .one)
            guard case .text(_, let message) = stored, !message.isEmpty else { continue }
            let told = try #require(stored.told, "\(stored)")
            #expect(StoredReason(told, .one) == stored)
            // No fact is another one. A few were not in the sentence.
            #expect(told.facts.allSatisfy { reason.facts.contains($0) }, "\(told)")
        }
    }

    @Test func `a text that is none of version 1 is no reason`() {
        for message in ["", "It is 5.", "There is no proposal x.", "There is no proposal 7. Or 8."]
        {
            #expect(StoredReason.text(code: "gov.unknown_proposal", message: message).told == nil)
        }
        #expect(StoredReason.text(code: "gov.x", message: "There is no proposal 7.").told == nil)
    }

    // MARK: No sentence in a block

    /// Whether two words of three letters or more stand side by side, as in any sentence.
    private static func hasWords(_ bytes: [UInt8]) -> Bool {
        let words = bytes.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false)
        return zip(words, words.dropFirst()).contains { before, after in
            isWord(before.suffix(3)) && isWord(after.prefix(3))
        }
    }

    private static func isWord(_ bytes: ArraySlice<UInt8>) -> Bool {
        bytes.count == 3 && bytes.allSatisfy { (0x61...0x7A).contains($0 | 0x20) }
    }

    @Test func `no sentence is in a reason that version 2 stores`() {
        for reason in Self.all {
            let stored = StoredReason(reason, .two)
            let step = ProposalStep(
                status: .failed, height: Height(1), timestamp: Timestamp(1), stored)
            #expect(!Self.hasWords(stored.encoded()), "\(reason)")
            #expect(!Self.hasWords(ReceiptStatus.failed(stored).encoded()), "\(reason)")
            #expect(!Self.hasWords(step.encoded()), "\(reason)")
        }
        #expect(Self.hasWords(StoredReason(.noActions, .one).encoded()))
    }

    /// Proposals that end in every way for which a reason is kept.
    @Test(arguments: [Revision.one, .two, .newest])
    func `only under version 1 sentences are in the state`(revision: Revision) throws {
        var world = GovernanceWorld(revision: revision)
        func submit(_ actions: [Decision]) throws -> ProposalID {
            try world.submit(actions, title: "Proposal")
        }
        let spends = [try submit([.pay(600_000_000)]), try submit([.pay(600_000_000)])]
        let changes = [
            try submit([.set("block.gasLimit", 80_000_000)]),
            try submit([.set("block.gasLimit", 90_000_000)]),
        ]
        let missed = try submit([])
        let cancelled = try submit([])
        // A block opens a few of them.
        for _ in 0..<6 { world.advance() }
        for id in spends + changes { try world.vote(0, .allYes, on: id) }
        try world.cancel(cancelled, by: world.voters[0])
        world.advance(by: 20_000)
        for _ in 0..<4 { world.advance(by: 5_000) }
        #expect(world.proposal(spends[1]).failure != nil)
        #expect(world.status(changes[1]) == .expired)
        #expect(world.status(missed) == .rejected)
        #expect(world.status(cancelled) == .cancelled)
        var state = world.state
        let sentences = state.takeWrites().filter { Self.hasWords($0.value ?? []) }
        #expect(sentences.isEmpty == (revision >= .two), "\(sentences.map(\.key))")
    }

    @Test(arguments: [Revision.one, .two, .newest])
    func `a receipt has a sentence under version 1 alone`(revision: Revision) throws {
        let chain = TestChain(TestChain.genesis(revision: revision))
        let receipt = try chain.execute([chain.signed(chain.transfer(amount: 0))]).receipts[0]
        #expect(receipt.status.failure?.told == Rejection.amountZero.reason)
        #expect(Self.hasWords(receipt.encoded()) == (revision == .one))
    }
}
