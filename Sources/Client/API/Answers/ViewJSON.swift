import Chain

/// A view that validators have not finished: what a stream tells of votes as they arrive.
public struct ViewJSON: Codable, Hashable, Sendable {
    /// The power behind the votes of each kind that have come to this node.
    public struct Votes: Codable, Hashable, Sendable {
        /// For the leader's block.
        public let notarize: Amount
        /// To go on without one.
        public let nullify: Amount
        /// That make the block final.
        public let finalize: Amount

        public init(notarize: Amount, nullify: Amount, finalize: Amount) {
            self.notarize = notarize
            self.nullify = nullify
            self.finalize = finalize
        }
    }

    public let epoch: Epoch
    public let view: View
    /// The index of its seat.
    public let leader: UInt16
    public let votes: Votes
    /// Of all validators: more than two thirds of it decide.
    public let totalPower: Amount

    public init(epoch: Epoch, view: View, leader: UInt16, votes: Votes, totalPower: Amount) {
        self.epoch = epoch
        self.view = view
        self.leader = leader
        self.votes = votes
        self.totalPower = totalPower
    }
}
