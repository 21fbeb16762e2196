import Codec
import Cryptography

extension UpgradePlan {
    /// Epochs of a window.
    public static let windowMax: UInt64 = 1_000
    /// How far ahead a window may begin, in epochs.
    public static let aheadMax: UInt64 = 10_000

    /// A plan whose window opens at execution and lasts for `gov.executionWindow`. It is encoded
    /// with both epochs 0, which no window of epochs can have.
    public init(name: String, version: Digest) {
        self.init(name: name, version: version, firstEpoch: .zero, lastEpoch: .zero)
    }

    /// Whether the window is measured in chain time instead of epochs.
    public var isTimed: Bool { firstEpoch == .zero && lastEpoch == .zero }
}

/// The upgrade that waits for the readiness of the validators; a chain has at most one.
public struct ScheduledUpgrade: CanonicalCodable, Hashable, Sendable {
    /// How often a window that ended without enough readiness is followed by another one.
    public static let postponementsMax: UInt8 = 2

    public let plan: UpgradePlan
    /// The decision that scheduled it.
    public let proposal: ProposalID
    /// The window as it is now.
    public var firstEpoch: Epoch
    public var lastEpoch: Epoch
    public var postponements: UInt8
    /// Ends the window of a timed plan, whose `lastEpoch` stays 0.
    public var windowEnd = Timestamp(0)

    public init(plan: UpgradePlan, proposal: ProposalID) {
        self.plan = plan
        self.proposal = proposal
        firstEpoch = plan.firstEpoch
        lastEpoch = plan.lastEpoch
        postponements = 0
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (plan, proposal, firstEpoch, lastEpoch, postponements) = try reader.read()
        if plan.isTimed { windowEnd = try reader.read() }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(plan, proposal, firstEpoch, lastEpoch, postponements)
        if plan.isTimed { writer.write(windowEnd) }
    }
}

extension ProtocolVersion {
    /// What names a version: `H("alt.version.v1", name)`.
    public static func hash(of name: String) -> Digest {
        Digest(.version, Array(name.utf8))
    }

    /// The versions that this software can follow, oldest first. Only a chain whose validators are
    /// ready for one takes it.
    public static let names = Revision.allCases.map(\.name)

    public static let hashes: [Digest] = names.map { hash(of: $0) }

    /// That of a chain whose genesis names no revision.
    public static let initial = ProtocolVersion(at: .one)

    /// That of a chain from its genesis on.
    public init(at revision: Revision) {
        self.init(
            number: UInt16(revision.rawValue), hash: revision.version, since: .zero)
    }
}

/// Which versions a node can follow, and whether it says so in its blocks.
public struct SoftwareVersions: Hashable, Sendable {
    /// Of the table, and those that the node was told of.
    public let known: [Digest]
    /// Whether the operator agrees to a switch: a validator that knows a version signals it.
    public let signalsReadiness: Bool

    public init(alsoKnown: [Digest] = [], signalsReadiness: Bool = true) {
        known = ProtocolVersion.hashes + alsoKnown
        self.signalsReadiness = signalsReadiness
    }

    public func knows(_ version: Digest) -> Bool { known.contains(version) }
}

extension ReadinessTable {
    public init(signals: [ReadinessSignal] = []) {
        self.signals = signals.sorted { $0.seat < $1.seat }
    }

    public func version(of seat: UInt16) -> Digest? {
        signals.first { $0.seat == seat }?.version
    }

    /// Writes down what a seat signals now; nil for nothing.
    public mutating func set(_ version: Digest?, of seat: UInt16) {
        signals.removeAll { $0.seat == seat }
        guard let version else { return }
        let position = signals.firstIndex { $0.seat > seat } ?? signals.count
        signals.insert(ReadinessSignal(seat: seat, version: version), at: position)
    }

    /// The same signals by the seats of another set; who has no seat there is left out.
    public func moved(from old: ValidatorSet, to new: ValidatorSet) -> ReadinessTable {
        var moved: [ReadinessSignal] = []
        for (seat, validator) in new.validators.enumerated() {
            guard let before = old.validators.firstIndex(where: { $0.key == validator.key }),
                let version = version(of: UInt16(before))
            else { continue }
            moved.append(ReadinessSignal(seat: UInt16(seat), version: version))
        }
        return ReadinessTable(signals: moved)
    }

    /// What the seats that signalled a version have together.
    ///
    /// - Precondition: the table's seats are those of the set.
    public func power(readyFor version: Digest, in set: ValidatorSet) -> UInt64 {
        signals.reduce(0) { sum, signal in
            guard signal.version == version, Int(signal.seat) < set.count else { return sum }
            return sum + set.validators[Int(signal.seat)].power
        }
    }
}

extension Header {
    /// Whether `extra` is what these rules allow: empty, or a version hash other than zero.
    public var hasValidExtra: Bool { extra.isEmpty || readiness != nil }

    /// The version that the block's leader is ready for (<doc:StateAndEncoding#Protocol-versions>).
    public var readiness: Digest? {
        guard extra.count == 32, let version = try? Digest(decoding: extra), version != .zero
        else { return nil }
        return version
    }
}
