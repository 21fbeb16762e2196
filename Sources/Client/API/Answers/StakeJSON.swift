import Chain
import Cryptography
import Ledger

/// A time that is certain, or what the present pace of blocks makes likely.
public struct ExpectedTimeJSON: Codable, Sendable {
    public let at: TimeJSON
    public let atMs: Timestamp
    public let isEstimate: Bool

    init(_ expected: ExpectedTime, _ dates: DeadlineDates) {
        (at, atMs) = dates.date(of: expected.time).told
        isEstimate = expected.isEstimate
    }
}

/// When what left a validator in an epoch is paid, or no longer liable for it.
public struct ReleaseJSON: Codable, Sendable {
    public let isFree: Bool
    public let at: TimeJSON
    public let atMs: Timestamp
    public let isEstimate: Bool

    init(_ release: StakeRelease, _ dates: DeadlineDates) {
        isFree = release.isFree
        (at, atMs) = dates.date(of: release.expected.time).told
        isEstimate = release.expected.isEstimate
    }
}

/// An account's part of one record.
public struct HoldingJSON: Codable, Sendable {
    /// `pool`, `lot` or `bucket`.
    public let type: String
    public let validator: AddressJSON
    @Nullable public var moniker: String?
    public let shares: Digits<UInt128>
    public let value: Amount
    /// Whether a cut or a new beginning of the record left nothing of it.
    public let void: Bool

    // Of a pool.
    public private(set) var mode: Name<StakeMode>?
    /// What is paid out of it only by leaving; null if it compounds.
    public private(set) var principal: Nullable<Amount>?
    public private(set) var claimable: Amount?

    // Of what left a validator.
    /// The validator that it is still liable for.
    public private(set) var origin: Nullable<OriginJSON>?
    public private(set) var exitEpoch: Epoch?
    public private(set) var free: Nullable<ReleaseJSON>?

    public init(
        _ view: HoldingView, moniker: String?, _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        validator = chain.text(view.holding.validator)
        self.moniker = moniker
        shares = Digits(view.position.shares)
        value = view.value
        void = view.isVoid
        switch view.holding {
        case .place(.pool):
            type = "pool"
            mode = Name(view.position.mode)
            principal = Nullable(view.principal)
            claimable = view.claimable
            return
        case .place(.lot): type = "lot"
        case .bucket: type = "bucket"
        }
        origin = Nullable(view.holding.origin.map { OriginJSON($0, chain) })
        exitEpoch = view.release?.exit ?? .zero
        free = Nullable(view.release.map { ReleaseJSON($0, dates) })
    }
}

/// All stake of an account: its sums, and a page of its parts.
public struct AccountStakeJSON: Listing {
    public let address: AddressJSON
    /// In pools and lots: what earns and votes.
    public let bonded: Amount
    public let unbonding: Amount
    public let claimable: Amount
    /// What a vote that opened in the next block would count, and the height of that stake.
    public let votingPower: Amount
    public let snapshot: Height
    public let records: UInt32
    public let items: [HoldingJSON]
    public let next: String?

    public init(
        _ account: Address, _ summary: StakeSummary, _ page: Page<HoldingJSON>,
        _ chain: ChainDescription
    ) {
        address = chain.text(account)
        bonded = summary.bonded
        unbonding = summary.unbonding
        claimable = summary.claimable
        votingPower = Amount(summary.votingPower)
        snapshot = summary.snapshot
        records = summary.records
        items = page.items
        next = page.next
    }
}

/// What one slash cut, as long as it is remembered.
public struct EscrowJSON: Codable, Sendable {
    public let id: EscrowID
    /// `held`, `returned` or `released`.
    public let status: String
    public let validator: AddressJSON
    /// Of the fault.
    public let epoch: Epoch
    /// Of the block that cut.
    public let height: Height
    public let amount: Amount
    /// What of it is still there.
    public let left: Amount
    /// Who gets a part of what the treasury gets.
    @Nullable public var reporter: AddressJSON?
    /// Until when it may be proposed to return it.
    public let nameableUntil: TimeJSON
    public let nameableUntilMs: Timestamp
    /// That want to return it, and may still decide so.
    public let proposals: [ProposalID]
    /// The one that returned it.
    @Nullable public var returnedBy: ProposalID?
    /// Of what is held, at the earliest; until then what was returned can be claimed.
    public let releasedAt: TimeJSON
    public let releasedAtMs: Timestamp

    public init(_ view: EscrowView, _ chain: ChainDescription, _ dates: DeadlineDates) {
        let escrow = view.escrow
        id = view.id
        status = escrow.phase.name
        validator = chain.text(escrow.validator)
        epoch = escrow.epoch
        height = escrow.height
        amount = escrow.amount
        left = escrow.left
        reporter = escrow.reporter.map { chain.text($0) }
        (nameableUntil, nameableUntilMs) = dates.date(of: escrow.nameableUntil).told
        proposals = view.proposals
        if case .returned(let proposal, _) = escrow.phase {
            returnedBy = proposal
        } else {
            returnedBy = nil
        }
        (releasedAt, releasedAtMs) = dates.date(of: escrow.phase.due).told
    }
}

/// What a slash cut of an account's stake.
public struct LossJSON: Codable, Sendable {
    public let escrow: EscrowJSON
    public let amount: Amount
    /// What the account got back; null before.
    @Nullable public var claimed: Amount?
    /// What a claim would pay now.
    public let claimable: Amount

    /// - Parameter now: on the chain's own clock.
    public init(
        _ view: LossView, _ chain: ChainDescription, _ dates: DeadlineDates, at now: Timestamp
    ) {
        escrow = EscrowJSON(view.escrow, chain, dates)
        amount = view.amount
        claimed = view.claimed
        var isOpen = false
        if case .returned(_, let until) = view.escrow.escrow.phase { isOpen = now < until }
        claimable = isOpen && view.claimed == nil ? view.amount : .zero
    }
}

/// The stake of the chain.
public struct StakingJSON: Codable, Sendable {
    public struct Election: Codable, Sendable {
        /// Of the block that elects.
        public let height: Height
        /// Whose set it elects.
        public let epoch: Epoch
        public let expected: ExpectedTimeJSON
    }

    public struct Exit: Codable, Sendable {
        public let epoch: Epoch
        public let free: ReleaseJSON
    }

    public let bonded: Amount
    public let supply: Amount
    /// In 10⁻¹² of the supply a year. Clients prove it from the state, so it lacks the yield cap
    /// until the first epoch ends.
    public let inflationRate: Digits<UInt64>
    public let epoch: Epoch
    public let firstHeight: Height
    public let lastHeight: Height
    public let nextElection: Election
    /// What stake that left now would get.
    public let exit: Exit
    public let parameters: [ParameterJSON]

    public init(_ view: StakingView, _ chain: ChainDescription, _ dates: DeadlineDates) {
        bonded = view.bonded
        supply = view.supply
        inflationRate = Digits(view.inflationRate)
        epoch = view.epoch
        firstHeight = view.record.first
        lastHeight = view.record.last
        nextElection = Election(
            height: view.record.last, epoch: view.epoch.advanced(by: 2),
            expected: ExpectedTimeJSON(view.epochEnd, dates))
        exit = Exit(epoch: view.release.exit, free: ReleaseJSON(view.release, dates))
        parameters = view.parameters.all.filter { StakingJSON.concerns($0.id) }.map {
            ParameterJSON($0.id, of: view.parameters, supply: view.supply, chain)
        }
    }

    private static func concerns(_ id: ParameterID) -> Bool {
        id.name.hasPrefix("staking.") || id == .general(.epochLength)
    }
}
