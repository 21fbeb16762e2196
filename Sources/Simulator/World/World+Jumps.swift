import Chain
import Host

// A node that starts from the snapshot of another (<doc:SimulatedWorld#Pruning-and-snapshots>). The
// chunks reach it at once and whole: how they are fetched among liars is simulated in `JoinWorld`.
extension World {
    /// Puts the newest snapshot of the running nodes in the place of a node's database, if it is
    /// ahead of that. The log and the signer's record stay, as in a real home.
    func jump(_ node: SimulatedNode) {
        guard plan.faults.contains(.jumps(node: node.member)) else { return }
        let offers = nodes.filter { $0.isUp && $0 !== node }
            .compactMap { giver in giver.snapshots.all().first.map { (giver: giver, entry: $0) } }
        guard let offer = offers.max(by: { $0.entry.manifest.height < $1.entry.manifest.height }),
            offer.entry.manifest.height > node.disk.durableHeight
        else { return }
        node.disk.write(Column.allCases.map { .deleteAll($0, from: [], to: [.max, .max]) })
        do {
            try DiskCheck(node: offer.giver, genesis: cast.genesis)
                .install(offer.entry.manifest, on: node.disk)
        } catch {
            return checker.fail(error.rule, "node \(offer.giver.member): \(error.detail)")
        }
        // A real node reopens the database that it has installed.
        node.disk.tree.close()
        node.facts.jumps += 1
        checker.promised(offer.entry.manifest.height, by: node.member)
        trace.note("\(now / 1_000_000) \(node.endpoint) jumps to \(offer.entry.manifest.height)")
    }
}
