import Chain
import Cryptography
import Testing

@testable import Ledger
@testable import LedgerFixtures

extension Decision {
    /// Bid `i` pays `payees[i]`, or else the `i`th of `ElectionWorld.nominees`.
    static func round(
        budget: UInt64, _ bids: [UInt64], to payees: [Address] = ElectionWorld.nominees,
        over: UInt64 = 0
    ) -> Decision {
        let bids = zip(bids, payees).enumerated().map {
            Bid("bid \($0)", recipient: $1.1, amount: .whole($1.0), over: over)
        }
        return .community(
            .fundingRound(FundingRound(asset: .native, budget: .whole(budget), bids: bids)))
    }

    static func poll(_ labels: [String], winners: UInt8) -> Decision {
        let poll = ApprovalPoll(options: labels.map { PollOption($0) }, winners: winners)
        return .community(.approvalPoll(poll))
    }
}

extension Mainnet {
    /// Each voter has 100,000 of 1,200,000 votes.
    func tick(_ options: [Int], on id: ProposalID, by voters: Range<Int>) throws {
        for voter in Community.accounts[voters] {
            try send(view(id).ballot(approving: options), from: voter)
        }
    }
}
