import Chain
import Replica

/// Sends nothing at all, and hears everything (B4).
struct Silent: Adversary {
    mutating func send(_ message: PeerMessage, to recipients: [Int], as puppet: inout Puppet) {}
}
