import Chain

extension ParameterID {
    /// What the parameter does, in a sentence for holders who vote on it.
    public var purpose: String {
        switch self {
        case .general(let parameter): parameter.purpose
        case .track(let track, let component):
            "\(component.purpose) on the `\(track.name)` track."
        }
    }
}

extension TrackComponent {
    /// Before the name of a track.
    fileprivate var purpose: String {
        switch self {
        case .deposit: "The deposit, as a multiple of gov.depositBase,"
        case .period: "The voting period"
        case .confirm:
            "The closing window in which a change of outcome extends voting"
        case .quorum: "The quorum, as a share of all voting power,"
        case .approve: "The share of non-abstaining votes that Yes must exceed"
        case .minYes: "The minimum Yes share of all voting power"
        case .delay: "The timelock between passing and execution"
        case .places: "The maximum number of concurrent votes"
        }
    }
}

extension GeneralParameter {
    fileprivate var purpose: String {
        switch self {
        case .blockInterval: "The block interval while transactions are pending."
        case .idleInterval: "The block interval while the chain is idle; 0 disables idle pacing."
        case .leaderTimeoutExtra:
            "How long validators wait for the leader's block, beyond the block interval."
        case .advanceTimeoutExtra:
            "How much longer validators wait for votes before they skip the view."
        case .retryInterval: "How often validators rebroadcast their votes during a stall."
        case .epochLength:
            "Blocks per epoch. The validator set changes and rewards are paid between epochs."
        case .blockGasLimit: "The gas limit per block."
        case .priceFloor: "The minimum gas price, in base units."
        case .minSelfBond:
            "The minimum validator self-bond; from protocol "
                + "version 3, a vote can raise it to 1 % of the supply at most."
        case .minDelegation:
            "The minimum delegation per validator; from protocol "
                + "version 3, a vote can raise it to 0.01 % of the supply at most."
        case .minValidators:
            "With fewer candidates than this, jailed validators keep their seats; from protocol "
                + "version 4, raising it takes the constitution track."
        case .maxValidators:
            "The maximum size of the validator set; from protocol version 3, "
                + "lowering it takes the constitution track."
        case .unbonding: "The unbonding period, during which stake is locked and slashable."
        case .warmUp: "How long stake must be bonded before a vote opens to count in it."
        case .exitPeriod: "The number of epochs whose unbonding stake is grouped into one bucket."
        case .treasuryShare: "The treasury's share of new tokens and fees."
        case .commissionFloor: "The minimum validator commission."
        case .inflationMin: "The minimum annual inflation."
        case .inflationMax: "The maximum annual inflation."
        case .inflationChange: "The maximum change in inflation per year."
        case .bondedGoal:
            "The target share of the supply that is bonded, at which inflation is stable."
        case .equivocationCut: "The share of stake slashed for double-signing."
        case .downtimeCut: "The share of stake slashed for repeated downtime."
        case .yieldMax: "The most that inflation mints in a year, as a share of the bonded stake."
        case .secondCall:
            "Whether a vote with clear support but low turnout gets a second call (1) or not (0)."
        case .committeeDelay:
            "How long an elected committee's approved motions wait, so that holders can object."
        case .depositBase: "The base deposit; each track requires a multiple of it."
        case .depositPeriod: "The deposit period: how long a proposal has to collect its deposit."
        case .outflowFloorSmall:
            "The minimum 30-day allowance for small and medium treasury spends."
        case .outflowFloorLarge:
            "The minimum 30-day allowance for large treasury spends."
        case .executionWindow:
            "How long a failed proposal can be retried, and a motion can run after its wait."
        case .byteDeposit:
            "The refundable deposit per byte of storage."
        case .petitionPeriod: "The voting period after a petition reopens a vote."
        }
    }
}
