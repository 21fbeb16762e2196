import Chain
import Consensus
import Replica

/// As leader: one block to one half, another valid block to the other (B1).
struct Equivocator: Adversary {
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {
        // The same place in the chain with another time and no transactions.
        guard case .proposal(let proposal) = message, let header = proposal.header,
            let lie = puppet.rival(
                of: proposal, beside: header, at: header.timestamp.advanced(by: 1))
        else { return puppet.pass(message, to: recipients) }
        for recipient in recipients {
            let isFirst = puppet.isFirstHalf(recipient, in: header.view)
            puppet.send(isFirst ? message : lie, to: recipient)
        }
    }
}
