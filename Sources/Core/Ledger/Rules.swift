import Chain
import StateTree

/// What is the same for all transactions of a block: what genesis fixed, the parameters and what is
/// paused as the block before left them (<doc:StateAndEncoding#Block-execution>). Read once per
/// block.
public struct Rules: Hashable, Sendable {
    public let facts: ChainFacts
    public let parameters: Parameters
    public let pauses: PauseTable
    public let revision: Revision

    public init(
        facts: ChainFacts, parameters: Parameters, pauses: PauseTable = .none,
        revision: Revision = .one
    ) {
        self.facts = facts
        self.parameters = parameters.under(revision)
        self.pauses = pauses
        self.revision = revision
    }

    /// The rules for the block after the state that `reader` has.
    ///
    /// - Precondition: the state was made by `Ledger.genesis` and blocks after it.
    public init(over reader: some StateReader) {
        let state = State(over: reader)
        guard let facts = state.read(.chainFacts, as: ChainFacts.self) else {
            corruptStorage("a state has the facts of its chain")
        }
        // Who does not know the rules executes no block; for questions the newest are as good.
        let revision = Upgrades.revision(in: state) ?? .newest
        self.init(
            facts: facts, parameters: Decisions.parameters(in: state, revision),
            pauses: Pauses.table(in: state), revision: revision)
    }

    /// What a header of the next block carries as its gas limit.
    public var blockGasLimit: UInt64 { parameters.blockGasLimit }
}
