import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// One proposal's outcome does not harm another. Version 3 has each fault.
@Suite(.slow) struct UnrelatedProposalTests {
    private static let versions = [Revision.three, .newest]

    /// Alice funds a small spend with 100 tokens, and another spend then makes it a medium one.
    private func raiseDeposit(on net: Mainnet, isDraft: Bool) throws -> ProposalID {
        let other = try net.approve(.payBob(90_000))
        try net.wait(days: 20)
        let id = try net.submit(
            .of([[.payBob(990)]], deposit: isDraft ? 100 : 20),
            discussion: isDraft ? 3 * Milliseconds.day : 0)
        try net.outcome(of: other)
        if !isDraft { try net.send(.addDeposit(proposal: id, amount: .whole(80))) }
        try net.wait(days: 3)
        try #require(try net.proposal(id).steps.last?.reason?.code == "gov.deposit_rose")
        return id
    }

    /// Bob pays the fee, so Alice's balance changes only by the refund.
    private func refund(of id: ProposalID, on net: Mainnet) throws -> Amount {
        var claim = net.chain.transaction([.claimDeposit(id)], from: Mainnet.alice)
        claim.feePayer = Mainnet.bob
        let before = net.units(of: Mainnet.alice)
        try net.append([net.chain.signed(claim)])
        try net.chain.audit()
        return Amount(net.units(of: Mainnet.alice) - before)
    }

    @Test(arguments: versions, [false, true])
    func `a raised deposit is refunded after withdrawal or expiry`(
        revision: Revision, isDraft: Bool
    ) throws {
        let net = try Mainnet(revision)
        let id = try raiseDeposit(on: net, isDraft: isDraft)
        let (raised, expected) = (net.chain, Amount.whole(revision == .three ? 0 : 100))
        try net.send(.cancelProposal(id))
        #expect(try refund(of: id, on: net) == expected)
        #expect(net.state.contains(.proposalContent(id)) == (revision == .three))

        net.chain = raised
        try net.wait(for: id, toLeave: .deposit)
        #expect(try net.proposal(id).status == .expired)
        #expect(try refund(of: id, on: net) == expected)
    }

    @Test(arguments: [(199, 299), (200, 0)] as [(UInt64, UInt64)])
    func `a raised deposit is at risk again once the vote opens`(topUp: UInt64, expected: UInt64)
        throws
    {
        let net = try Mainnet()
        let id = try raiseDeposit(on: net, isDraft: false)
        try net.send(.addDeposit(proposal: id, amount: .whole(topUp)))
        try net.send(.cancelProposal(id))
        #expect(try refund(of: id, on: net) == .whole(expected))
    }

    @Test(arguments: versions, [ProposalStatus.cancelled, .executed])
    func `an ended target does not save a cancellation's other targets`(
        revision: Revision, end: ProposalStatus
    ) throws {
        let net = try Mainnet(revision)
        let decoy = try net.approve(.payBob(1))
        try net.wait(days: 1)
        let theft = try net.approve(.payBob(900))
        try net.wait(days: 7, hours: 20)
        let targets: [Decision] = [.cancelQueued(decoy), .cancelQueued(theft)]
        let id = try net.propose(targets)
        if end == .cancelled { try net.petition(.cancel, decoy, signers: 5) }
        #expect(try net.outcome(of: decoy) == end)
        #expect(try net.attempt(net.submission(targets)) == "gov.not_queued")
        for voter in Community.accounts { _ = try net.attempt(net.ballot(on: id), from: voter) }
        let expected: [ProposalStatus] =
            revision == .three ? [.expired, .executed, end] : [.executed, .cancelled, end]
        #expect(try [id, theft, decoy].map(net.outcome) == expected)
    }
}
