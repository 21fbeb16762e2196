import Chain
import Cryptography
import Ledger

/// How much of a stream is due when.
public enum ScheduleJSON: Codable, Sendable {
    /// In proportion to the time from `start` to `end`, and nothing before `cliff`.
    case linear(
        amount: Amount, start: TimeJSON, startMs: Timestamp, cliff: TimeJSON, cliffMs: Timestamp,
        end: TimeJSON, endMs: Timestamp)
    /// Each from its own time on. The amount of all is null if no amount can be so large.
    case tranches(amount: Nullable<Amount>, tranches: [TrancheJSON])
    /// In a proposal: like `linear`, in milliseconds after the execution.
    case relativeLinear(
        amount: Amount, startAfterMs: Number, cliffAfterMs: Number, endAfterMs: Number)
    /// In a proposal: like `tranches`, in milliseconds after the execution.
    case relativeTranches(tranches: [RelativeTrancheJSON])
    case unknown([String: AnyJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case linear, tranches, relativeLinear, relativeTranches, unknown = "*"
    }

    init(_ plan: StreamPlan) {
        switch plan.schedule {
        case .linear(let amount, let start, let cliff, let end) where plan.isRelative:
            self = .relativeLinear(
                amount: amount, startAfterMs: Number(start.value),
                cliffAfterMs: Number(cliff.value), endAfterMs: Number(end.value))
        case .tranches(let tranches) where plan.isRelative:
            self = .relativeTranches(
                tranches: tranches.map {
                    RelativeTrancheJSON(afterMs: Number($0.time.value), amount: $0.amount)
                })
        case .linear(let amount, let start, let cliff, let end):
            self = .linear(
                amount: amount, start: TimeJSON(start), startMs: start, cliff: TimeJSON(cliff),
                cliffMs: cliff, end: TimeJSON(end), endMs: end)
        case .tranches(let tranches):
            self = .tranches(
                amount: Nullable(plan.schedule.total),
                tranches: tranches.map {
                    TrancheJSON(time: TimeJSON($0.time), timeMs: $0.time, amount: $0.amount)
                })
        }
    }
}

extension Decoder {
    func container(
        keyedBy keys: ScheduleJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<ScheduleJSON.CodingKeys> { try form(keys, tag: "kind") }
}

extension Encoder {
    func container(
        keyedBy keys: ScheduleJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<ScheduleJSON.CodingKeys> { form(keys, tag: "kind") }
}

public struct TrancheJSON: Codable, Sendable {
    public let time: TimeJSON
    public let timeMs: Timestamp
    public let amount: Amount
}

public struct RelativeTrancheJSON: Codable, Sendable {
    public let afterMs: Number
    public let amount: Amount
}

/// A stream that is not empty.
public struct StreamJSON: Codable, Sendable {
    public let id: StreamID
    public let recipient: AddressJSON
    public let asset: AssetID
    public let symbol: String
    public let total: Amount
    public let claimed: Amount
    public let claimable: Amount
    public let schedule: ScheduleJSON
    public let proposal: ProposalID
    public let created: TimeJSON
    public let createdMs: Timestamp
    public let account: AddressJSON
    /// Present for a budget or grant, whose `claimed` is what it has paid.
    public private(set) var managed: ManagedStreamJSON?
    public private(set) var vesting: VestingJSON?

    public init(
        _ view: StreamView, symbol: String, _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        self.init(view, symbol: symbol, chain)
        managed = view.record.management.map {
            ManagedStreamJSON($0, available: view.available, chain, dates)
        }
        vesting = view.record.advanced.map { VestingJSON(staked: $0, stakeable: view.available) }
    }

    public init(_ view: StreamView, symbol: String, _ chain: ChainDescription) {
        let record = view.record
        id = view.id
        recipient = chain.text(record.plan.recipient)
        asset = record.plan.asset
        self.symbol = symbol
        total = record.total
        claimed = record.claimed
        claimable = view.claimable
        schedule = ScheduleJSON(record.plan)
        proposal = record.proposal
        (created, createdMs) = record.createdAt.told
        account = chain.text(view.id.account)
    }
}

public struct AssetViewJSON: Codable, Sendable {
    public let asset: AssetID
    public let symbol: String
    public let decimals: UInt8
    public let supply: Amount
    /// null for the native asset.
    @Nullable public var name: String?
    /// `none`, `governance`, `minter`, or `inflation` for the native asset.
    public let mintAuthority: String
    @Nullable public var proposal: ProposalID?
    /// Of a token that an account or a contract made, whose symbol has its number.
    public let creator: AddressJSON?
    public let minter: AddressJSON?

    public init(_ view: AssetView, _ chain: ChainDescription) {
        asset = view.id
        symbol = view.asset.symbol
        decimals = view.asset.decimals
        supply = view.supply
        name = view.record?.name ?? view.token?.name
        mintAuthority =
            view.token.map { $0.minter == nil ? MintAuthority.none.name : "minter" }
            ?? view.record?.mintAuthority.name ?? "inflation"
        creator = view.token.map { chain.text($0.creator) }
        minter = view.token?.minter.map { chain.text($0) }
        proposal = view.record?.proposal
    }
}
