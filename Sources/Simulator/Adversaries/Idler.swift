import Chain
import Consensus
import Replica

/// Votes for the blocks of others and proposes none: each of its turns costs everybody the leader's
/// timeout, and who only counts votes sees nothing wrong (B4).
struct Idler: Adversary {
    private var turn: View?

    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {
        switch message {
        case .proposal(let proposal): turn = proposal.vote.view
        // Its own vote would show the others that there is a block.
        case .vote(let vote) where vote.view == turn && vote.statement.kind == .notarize: return
        case .vote, .certificate, .blockRequest, .blockResponse, .blockTransactionsRequest,
            .blockTransactionsResponse, .certificateRequest, .certificateResponse, .evidence,
            .transactions, .rangeRequest, .rangeResponse, .epochHint:
            puppet.pass(message, to: recipients)
        }
    }
}
