import Chain
import Consensus
import Replica

/// As leader: builds on the block below the one it should build on (B8).
struct Skipper: Adversary {
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {
        // A valid block, but on the parent of the parent, whose view nobody nullified.
        guard case .proposal(let proposal) = message, let header = proposal.header,
            let skipped = puppet.block(header.parentHash)?.header,
            let lie = puppet.rival(of: proposal, beside: skipped, at: header.timestamp)
        else { return puppet.pass(message, to: recipients) }
        puppet.pass(lie, to: recipients)
    }
}
