import Chain
import Replica

/// Nullifies every view as soon as it begins (B5).
struct Nullifier: Adversary {
    mutating func entered(_ view: View, as puppet: inout Puppet) {
        guard let vote = puppet.vote(.nullify, in: view) else { return }
        puppet.pass(.vote(vote), to: puppet.peers)
    }
}
