extension World {
    /// After how many nanoseconds work is done that a node begins now on one of its cores.
    func wait(for work: UInt64, at node: SimulatedNode) -> UInt64 {
        guard plan.machines.areCoresShared else { return work }
        if node.cores.count < plan.machines.cores { node.cores.append(now) }
        guard let core = node.cores.indices.min(by: { node.cores[$0] < node.cores[$1] }) else {
            return work
        }
        node.cores[core] = max(now, node.cores[core]) + work
        return node.cores[core] - now
    }
}
