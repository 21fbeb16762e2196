import Codec

/// What can be paused. Evidence, governance, claims of matured stake and unjailing never are.
public enum PausableModule: UInt8, CanonicalCodable, CaseIterable, Hashable, Sendable {
    /// Transfers of the native asset.
    case transfers = 0
    /// Everything that validators and delegators ask for, but for claims and unjailing.
    case staking = 1
    /// Transfers of the other assets, and what accounts do with tokens.
    case assets = 2
    /// Claims from streams.
    case streams = 3
    /// Everything that accounts ask of contracts.
    case contracts = 4

    /// The first rules that have the module.
    public var revision: Revision { self == .contracts ? .two : .one }

    public var name: String {
        switch self {
        case .transfers: "transfers"
        case .staking: "staking"
        case .assets: "assets"
        case .streams: "streams"
        case .contracts: "contracts"
        }
    }

    public init?(name: String) {
        guard let module = PausableModule.allCases.first(where: { $0.name == name }) else {
            return nil
        }
        self = module
    }
}

/// Stops a module for a while, from the execution on.
public struct ModulePause: CanonicalCodable, Hashable, Sendable {
    /// Milliseconds.
    public static let durationMax = 7 * Milliseconds.day

    public let module: PausableModule
    /// Milliseconds, 1 to `durationMax`.
    public let duration: UInt64

    public init(module: PausableModule, duration: UInt64) {
        self.module = module
        self.duration = duration
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (module, duration) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(module, duration)
    }
}

/// What is paused, in the order of the modules.
public struct PauseTable: CanonicalCodable, Hashable, Sendable {
    public struct Entry: CanonicalCodable, Hashable, Sendable {
        public let module: PausableModule
        /// It ends in the first block at or after this time.
        public let until: Timestamp
        /// The proposal that paused it.
        public let proposal: ProposalID

        public init(module: PausableModule, until: Timestamp, proposal: ProposalID) {
            self.module = module
            self.until = until
            self.proposal = proposal
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (module, until, proposal) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(module, until, proposal)
        }
    }

    public private(set) var entries: [Entry]

    public static let none = PauseTable()

    public init() {
        entries = []
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        entries = try reader.readList(
            limit: PausableModule.allCases.count, minimumElementSize: 17)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(entries)
    }

    public subscript(module: PausableModule) -> Entry? {
        entries.first { $0.module == module }
    }

    /// Writes an entry in place of the module's present one.
    public mutating func set(_ entry: Entry) {
        entries.removeAll { $0.module == entry.module }
        let place = entries.firstIndex { $0.module.rawValue > entry.module.rawValue }
        entries.insert(entry, at: place ?? entries.count)
    }

    public mutating func remove(_ module: PausableModule) {
        entries.removeAll { $0.module == module }
    }
}

/// What happened to a module; a part of `GovernanceEvent`.
public enum PauseEvent: Hashable, Sendable {
    case paused(PausableModule, until: Timestamp)
    /// By a decision.
    case resumed(PausableModule)
    /// By itself; the proposal is the one that paused it.
    case pauseEnded(PausableModule)

    static let tags: ClosedRange<UInt32> = 20...22

    init(tag: UInt32, from reader: inout ByteReader) throws(DecodeError) {
        switch tag {
        case 20: self = try reader.read(Self.paused)
        case 21: self = .resumed(try reader.read())
        default: self = .pauseEnded(try reader.read())
        }
    }

    func encode(_ id: ProposalID, into writer: inout ByteWriter) {
        switch self {
        case .paused(let module, let until): writer.write(Tag(20), id, module, until)
        case .resumed(let module): writer.write(Tag(21), id, module)
        case .pauseEnded(let module): writer.write(Tag(22), id, module)
        }
    }
}

extension Action {
    /// The module whose pause stops the action.
    public var pausableModule: PausableModule? {
        switch self {
        case .transfer(_, let asset, _): asset == .native ? .transfers : .assets
        case .staking(let action): action.isNeverPaused ? nil : .staking
        case .claimStream: .streams
        case .contract: .contracts
        case .token: .assets
        case .community(let action): action.pausableModule
        case .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .representation, .account, .proposeWithDocuments,
            .committee,
            .misplaced:
            nil
        }
    }
}

extension StakingAction {
    /// Who is jailed must be able to come back, and what is owed is paid.
    fileprivate var isNeverPaused: Bool {
        switch self {
        case .unjail, .claim, .claimReturn: true
        case .createValidator, .editValidator, .rotateKey, .setMode, .delegate, .undelegate,
            .cancel, .redelegate, .leave:
            false
        }
    }
}
