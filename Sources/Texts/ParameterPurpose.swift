import Chain

extension ParameterID {
    /// What the parameter does, in a sentence for holders who vote on it.
    public var purpose: String {
        switch self {
        case .general(let parameter): parameter.purpose
        case .track(let track, let component):
            "\(component.purpose) of the track `\(track.name)`."
        }
    }
}

extension TrackComponent {
    /// Before the name of a track.
    fileprivate var purpose: String {
        switch self {
        case .deposit: "How many times gov.depositBase the deposit is for a proposal"
        case .period: "How long holders can vote on a proposal"
        case .confirm:
            "How close to its end a change of the outcome makes a vote longer, for a proposal"
        case .quorum: "The part of all voting power that must take part for a proposal"
        case .approve: "The part that yes must exceed, abstentions left out, for a proposal"
        case .minYes: "The part of all voting power that must say yes for a proposal"
        case .delay: "How long holders can still react between the decision and execution"
        case .places: "How many votes can be open at once, the others in a line, for proposals"
        }
    }
}

extension GeneralParameter {
    fileprivate var purpose: String {
        switch self {
        case .blockInterval: "The time from block to block while transactions keep coming."
        case .idleInterval: "The time between two blocks while there are none; 0 is off."
        case .leaderTimeoutExtra:
            "How much longer than the block interval the others wait for a leader's block."
        case .advanceTimeoutExtra:
            "How much longer they then wait for one another's votes before the next leader's turn."
        case .retryInterval: "How often validators repeat their votes while no block is final."
        case .epochLength: "After how many blocks the validators can change and rewards are paid."
        case .blockGasLimit: "How much work the transactions of one block may be."
        case .priceFloor: "The least fee for each unit of gas, in base units."
        case .minSelfBond:
            "What an operator must stake to make its node a validator; from protocol "
                + "version 3, a vote can raise it to 1 % of the supply at most."
        case .minDelegation:
            "The least stake that an account can have with a validator; from protocol "
                + "version 3, a vote can raise it to 0.01 % of the supply at most."
        case .minValidators: "With fewer candidates the validators stay those that they were."
        case .maxValidators:
            "How many validators there can be at once; from protocol version 3, "
                + "lowering it takes the constitution track."
        case .unbonding: "How long stake that leaves is still liable, and not free to be spent."
        case .warmUp: "How long before a vote opens its voters must have had their stake."
        case .exitPeriod: "For how many epochs stake that leaves a validator is put together."
        case .treasuryShare: "The part of new tokens and of fees that the treasury gets."
        case .commissionFloor: "The least part of rewards that a validator must keep for itself."
        case .inflationMin: "The least part of the supply that is made anew in a year."
        case .inflationMax: "The greatest part of the supply that is made anew in a year."
        case .inflationChange: "How much inflation can change within a year."
        case .bondedGoal: "The part of the supply in stake at which inflation stays as it is."
        case .equivocationCut: "The part of its stake that a validator loses for voting twice."
        case .downtimeCut: "The part of its stake that a validator loses for being away often."
        case .yieldMax: "The most that inflation mints in a year, as a share of the bonded stake."
        case .secondCall:
            "Whether a vote with clear support but low turnout gets a second call (1) or not (0)."
        case .depositBase: "The unit in which the deposits of all tracks are counted."
        case .depositPeriod: "How long a proposal waits for its deposit."
        case .outflowFloorSmall:
            "What small and medium spends may take in 30 days, however little the treasury has."
        case .outflowFloorLarge:
            "What large spends may take in 30 days, however little the treasury has."
        case .executionWindow: "How long a decision whose execution failed can be tried again."
        case .byteDeposit:
            "What a caller deposits for each byte that a contract stores, until the byte is freed."
        case .petitionPeriod: "How long a vote goes on that a petition has opened again."
        }
    }
}
