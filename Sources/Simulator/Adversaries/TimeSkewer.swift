import Chain
import Consensus
import Replica

/// As leader: blocks whose time lies half a second ahead, as far as others bear (B17).
struct TimeSkewer: Adversary {
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {
        guard case .proposal(let proposal) = message, let header = proposal.header else {
            return puppet.pass(message, to: recipients)
        }
        let ahead = header.timestamp.advanced(by: Limits.clockDriftMillisecondsMax)
        let skewed = puppet.rival(of: proposal, beside: header, at: ahead)
        puppet.pass(skewed ?? message, to: recipients)
    }
}
