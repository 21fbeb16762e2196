import Chain
import Cryptography

/// The records of how an elected committee was seated, and of the terms of each election.
enum Tenures {
    static func find(_ address: Address, in state: State) -> Tenure? {
        state.read(.committees(.tenure(address)))
    }

    static func terms(of id: ProposalID, in state: State) -> SeatingTerms? {
        state.read(.committees(.seatingTerms(id)))
    }

    /// Nil unless these decisions hold an election or fill a vacancy.
    static func terms(for decisions: [Decision], at block: BlockContext, in state: State)
        -> SeatingTerms?
    {
        guard block.revision.protectsCommitteeSeats else { return nil }
        // The empty record still distinguishes an election from one of version 4.
        guard !block.revision.overseesCommittees else {
            return decisions.election.map { _ in SeatingTerms() }
        }
        return versionFiveTerms(for: decisions, at: block, in: state)
    }

    /// Queries check this first, because their reads define the proof format, in which these
    /// records appear only from protocol version 5.
    static func areRecorded(in state: State) -> Bool {
        Upgrades.recordedRevision(in: state).protectsCommitteeSeats
    }
}
