import Chain
import Cryptography
import Ledger
import Texts

/// What would happen if a proposal were executed now, as a diff.
public struct DryRunJSON: Codable, Sendable {
    public let ok: Bool
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    public let gas: Digits<UInt64>
    @Nullable public var error: ReasonJSON?
    @Nullable public var falseGuard: ReasonJSON?
    public let flags: [String]
    public let unknownRecipients: [AddressJSON]
    public let digest: Digest
    public let changes: [DryRunChangeJSON]
    public let changesOmitted: UInt32

    public init(_ run: DryRun, _ chain: ChainDescription, _ dates: DeadlineDates) {
        ok = run.failure == nil
        height = run.height
        (time, timeMs) = run.timestamp.told
        gas = Digits(run.gas)
        error = run.failure.map { ReasonJSON($0, chain, dates) }
        falseGuard = run.falseGuard.map { ReasonJSON($0, chain, dates) }
        flags = run.flags.names
        unknownRecipients = run.unknownRecipients.map { chain.text($0) }
        digest = run.digest
        changes = run.changes.map { DryRunChangeJSON($0, chain, dates) }
        changesOmitted = run.changesOmitted
    }
}

/// One value before and after. `key`, `old` and `new` are texts for people; the fields besides them
/// say the same to programs.
public struct DryRunChangeJSON: Codable, Sendable {
    /// `parameter`, `balance`, `supply`, `pause`, `proposal`, `upgrade` or `other`.
    public let type: String
    public let key: String
    public let old: String
    public let new: String
    /// Of a balance.
    public private(set) var account: AddressJSON?
    /// Of a balance or a supply, as the amounts.
    public private(set) var asset: AssetID?
    public private(set) var oldAmount: Amount?
    public private(set) var newAmount: Amount?
    public private(set) var module: Name<PausableModule>?
    public private(set) var proposal: ProposalID?
    /// How many of another kind.
    public private(set) var records: UInt32?

    init(_ change: DryRunChange, _ chain: ChainDescription, _ dates: DeadlineDates) {
        switch change {
        case .parameter(let name, let from, let to):
            let id = ParameterID(name: name)
            (type, key) = ("parameter", name)
            (old, new) = (chain.text(of: from, id), chain.text(of: to, id))
        case .balance(let owner, let asset, let from, let to):
            let owner = chain.text(owner)
            (type, key, account) = ("balance", "balance of \(owner.text)", owner)
            (old, new) = (chain.text(from, of: asset), chain.text(to, of: asset))
            (self.asset, oldAmount, newAmount) = (asset, from, to)
        case .supply(let asset, let from, let to):
            (type, key) = ("supply", "supply")
            (old, new) = (chain.text(from, of: asset), chain.text(to, of: asset))
            (self.asset, oldAmount, newAmount) = (asset, from, to)
        case .pause(let module, let from, let to):
            let text = { (end: Timestamp?) in
                end.map { "until \(TimeText.print(dates.date(of: $0)))" } ?? "none"
            }
            (type, key, self.module) = ("pause", "pause of \(module.name)", Name(module))
            (old, new) = (text(from), text(to))
        case .proposal(let id, let from, let to):
            (type, key, proposal) = ("proposal", "proposal \(id)", id)
            (old, new) = (from.name, to.name)
        case .upgrade(let from, let to):
            (type, key) = ("upgrade", "scheduled upgrade")
            (old, new) = (DryRunChangeJSON.text(from), DryRunChangeJSON.text(to))
        case .other(let part, let records):
            (type, key, self.records) = ("other", "records of \(part)", records)
            (old, new) = ("", "\(records) changed")
        }
    }

    private static func text(_ plan: UpgradePlan?) -> String {
        guard let plan else { return "none" }
        return "\(plan.name) (\(plan.version)), "
            + (plan.lastEpoch == .zero
                ? "once the validators are ready"
                : "epochs \(plan.firstEpoch) to \(plan.lastEpoch)")
    }
}

/// The rules of a proposal's vote; times in milliseconds.
public struct RowJSON: Codable, Sendable {
    /// Of how many units of the parameter `gov.deposit`.
    public let deposit: Number
    public let period: Number
    public let confirm: Number
    public let quorum: RatioJSON
    public let approve: RatioJSON
    public let minYes: RatioJSON
    public let delay: Number
    public let places: Number
    /// Whether the vote ends as soon as it passes.
    public let endsEarly: Bool?

    init(_ row: TrackRow, endsEarly: Bool?) {
        deposit = Number(row.deposit)
        period = Number(row.period)
        confirm = Number(row.confirm)
        quorum = RatioJSON(row.quorum)
        approve = RatioJSON(row.approve)
        minYes = RatioJSON(row.minYes)
        delay = Number(row.delay)
        places = Number(row.places)
        self.endsEarly = endsEarly
    }
}

/// What signers of petitions have, against what they need.
public struct PetitionsJSON: Codable, Sendable {
    public struct Petition: Codable, Sendable {
        public let power: Amount
        public let needed: Amount
        public let open: Bool

        init(_ kind: PetitionKind, _ view: ProposalView) {
            let proposal = view.proposal
            power = Amount(proposal.petitions[kind])
            needed = Amount(proposal.vote?.powerNeeded(to: kind) ?? 0)
            open =
                proposal.status == .queued && proposal.failure == nil
                && (kind != .reopen || view.isReopenable)
        }
    }

    public let reopen: Petition
    public let cancel: Petition
    public let reopened: Bool

    init(_ view: ProposalView) {
        reopen = Petition(.reopen, view)
        cancel = Petition(.cancel, view)
        reopened = view.proposal.petitions.reopenedFrom != nil
    }
}

/// An execution that failed and may be tried again.
public struct FailureJSON: Codable, Sendable {
    public let attempts: UInt8
    public let error: ReasonJSON
    public let height: Height
    public let until: TimeJSON
    public let untilMs: Timestamp

    init(_ failure: ExecutionFailure, _ chain: ChainDescription, _ dates: DeadlineDates) {
        attempts = failure.attempts
        error = ReasonJSON(failure.reason, chain, dates)
        height = failure.height
        (until, untilMs) = dates.date(of: failure.until).told
    }
}

/// A module that is paused.
public struct PauseJSON: Codable, Sendable {
    public let module: Name<PausableModule>
    public let until: TimeJSON
    public let untilMs: Timestamp
    public let proposal: ProposalID

    public init(_ entry: PauseTable.Entry, _ dates: DeadlineDates) {
        module = Name(entry.module)
        (until, untilMs) = dates.date(of: entry.until).told
        proposal = entry.proposal
    }
}
