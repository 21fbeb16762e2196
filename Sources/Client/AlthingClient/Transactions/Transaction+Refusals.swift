import Chain

extension Transaction {
    /// Whether this must wait until a transaction that a node refused is settled. It may be the
    /// correction, and the node could execute both.
    ///
    /// Only in lane 0 does a shared sequence exclude one of them, because other lanes restart.
    package func mustAwait(refused other: Transaction) -> Bool {
        sender == other.sender && (lane, other.lane, sequence) != (0, 0, other.sequence)
            && ![self, other].contains(where: \.isHarmless)
    }

    /// A motion's execution can be repeated, but it pays, and another motion may correct it.
    private var isHarmless: Bool {
        actions.map(\.actionType).allSatisfy {
            $0.definition.traits.contains(.isRepeatable) && $0 != .executeMotion
        }
    }
}
