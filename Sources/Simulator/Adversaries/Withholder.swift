import Chain
import Consensus
import Replica

/// Votes and proposals reach a minority only (B6, B7).
struct Withholder: Adversary {
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {
        guard let view = message.carriedVote?.view else {
            return puppet.pass(message, to: recipients)
        }
        let victim = recipients.first { puppet.isFirstHalf($0, in: view) }
        if let victim { puppet.send(message, to: victim) }
    }
}
