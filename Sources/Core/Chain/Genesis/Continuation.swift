import Codec
import Cryptography

/// What a genesis says in the place of accounts and validators when it founds a chain anew from the
/// last final state of another (<doc:RecoverAChain#Restart-the-chain-from-a-snapshot>).
///
/// Heights and epochs go on, since the state is full of them. The genesis itself takes the next
/// height, and ends the epoch that the old chain could not.
public struct Continuation: CanonicalCodable, Hashable, Sendable {
    /// A validator of the first epoch.
    public struct Seat: CanonicalCodable, Hashable, Sendable {
        public let moniker: String
        public let endpoint: String
        public let validator: Validator

        public init(moniker: String, endpoint: String, validator: Validator) {
            self.moniker = moniker
            self.endpoint = endpoint
            self.validator = validator
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            moniker = try reader.readString(limit: GenesisEntry.monikerBytesMax)
            endpoint = try reader.readString(limit: GenesisEntry.endpointBytesMax)
            validator = try Validator(from: &reader)
        }

        public func encode(into writer: inout ByteWriter) {
            writer.writeString(moniker)
            writer.writeString(endpoint)
            writer.write(validator)
        }
    }

    /// An earlier chain of the same community, and the last of its blocks that a restart kept.
    public struct Ancestor: CanonicalCodable, Hashable, Sendable {
        public let genesisHash: Digest
        public let height: Height
        public let stateRoot: Digest

        public init(genesisHash: Digest, height: Height, stateRoot: Digest) {
            (self.genesisHash, self.height, self.stateRoot) = (genesisHash, height, stateRoot)
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (genesisHash, height, stateRoot) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(genesisHash, height, stateRoot)
        }
    }

    /// The fields that format 2 adds.
    public struct Terms: CanonicalCodable, Hashable, Sendable {
        public static let format: UInt8 = 2
        public static let newestFormat: UInt8 = 3
        public static let amendmentsMax = 1_024
        public static let ancestorsMax = 256

        /// The elected seats that the restart removes.
        public var lostSeats: [Seat]
        /// In the order of `Amendment.precedes`.
        public var amendments: [Amendment]
        /// The old chain's `lineage`.
        public var ancestors: [Ancestor]
        /// Whether stake that has just left an excluded validator loses its power too (format 3).
        public var deactivatesMovedStake = false
        /// What the remaining seats lose by that.
        public var deactivatedPower: UInt64 = 0

        public var format: UInt8 { deactivatesMovedStake ? Self.newestFormat : Self.format }

        public init(
            lostSeats: [Seat] = [], amendments: [Amendment] = [], ancestors: [Ancestor] = []
        ) {
            (self.lostSeats, self.amendments, self.ancestors) = (lostSeats, amendments, ancestors)
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            let format = try reader.readUInt8()
            guard (Self.format...Self.newestFormat).contains(format) else {
                throw .unknownTag(type: "Continuation.format", tag: UInt64(format))
            }
            deactivatesMovedStake = format == Self.newestFormat
            lostSeats = try reader.readList(limit: Limits.validatorsMax, minimumElementSize: 42)
            amendments = try reader.readList(limit: Self.amendmentsMax, minimumElementSize: 9)
            ancestors = try reader.readList(limit: Self.ancestorsMax, minimumElementSize: 72)
            if deactivatesMovedStake { deactivatedPower = try reader.read() }
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(format)
            writer.writeList(lostSeats)
            writer.writeList(amendments)
            writer.writeList(ancestors)
            if deactivatesMovedStake { writer.write(deactivatedPower) }
        }
    }

    /// The genesis of the old chain.
    public let genesisHash: Digest
    /// The old chain's last block, and the root of the state after it.
    public let height: Height
    public let blockHash: Digest
    public let stateRoot: Digest
    public let firstEpoch: Epoch
    public let seats: [Seat]
    /// The operators of the validators that are gone: they are jailed, and lose nothing.
    public let absent: [Address]
    /// Nil in format 1, which release 0.4 and earlier wrote.
    public var terms: Terms?

    public init(
        genesisHash: Digest, height: Height, blockHash: Digest, stateRoot: Digest,
        firstEpoch: Epoch, seats: [Seat], absent: [Address]
    ) {
        self.genesisHash = genesisHash
        self.height = height
        self.blockHash = blockHash
        self.stateRoot = stateRoot
        self.firstEpoch = firstEpoch
        self.seats = seats
        self.absent = absent
    }

    public static let absentMax = 4 * Limits.validatorsMax

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (genesisHash, height, blockHash, stateRoot, firstEpoch) = try reader.read()
        seats = try reader.readList(limit: Limits.validatorsMax, minimumElementSize: 42)
        absent = try reader.readList(limit: Self.absentMax, minimumElementSize: 32)
        if reader.remaining > 0 { terms = try Terms(from: &reader) }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(genesisHash, height, blockHash, stateRoot, firstEpoch)
        writer.writeList(seats)
        writer.writeList(absent)
        terms?.encode(into: &writer)
    }

    /// Whether a header is that of the old chain's last block.
    public func follows(_ header: Header) -> Bool {
        header.hash == blockHash && header.genesisHash == genesisHash && header.height == height
            && header.stateRoot == stateRoot
    }
}

extension Genesis {
    /// The chains that this one continues, oldest first. Format 1 names only the last.
    public var lineage: [Continuation.Ancestor] {
        guard let old = continuation else { return [] }
        let last = Continuation.Ancestor(
            genesisHash: old.genesisHash, height: old.height, stateRoot: old.stateRoot)
        return (old.terms?.ancestors ?? []) + [last]
    }

    /// The rules that a genesis with a continuation breaks, as far as they show without its state.
    func problems(of continuation: Continuation) -> [GenesisProblem] {
        var problems: [GenesisProblem] = []
        let lists = [
            ("accounts", accounts.count), ("treasury", treasury.count),
            ("validators", validators.count), ("delegations", delegations.count),
            ("authorities", authorities.count), ("invitations", invitations.count),
        ]
        for (name, count) in lists where count > 0 {
            problems.add(name, "must be empty: these come from the continued state")
        }
        if (try? validatorSet()) == nil {
            problems.add("continues.seats", "must have distinct, valid keys with power")
        }
        if continuation.firstEpoch == .zero {
            problems.add("continues.firstEpoch", "is 0")
        }
        // No chain comes so far, and a node counts on from both without looking.
        let counts = [("height", continuation.height.value), ("firstEpoch", firstEpoch.value)]
        for (name, count) in counts where count >= 1 << 62 {
            problems.add("continues.\(name)", "must be below 2^62")
        }
        let amendments = continuation.terms?.amendments ?? []
        for (index, amendment) in amendments.enumerated() {
            let isInOrder = index == 0 || amendments[index - 1].precedes(amendment)
            let problem =
                isInOrder ? problem(of: amendment, in: continuation) : "is repeated or out of order"
            if let problem { problems.add("continues.amendments[\(index)]", problem) }
        }
        return problems
    }

    private func problem(of amendment: Amendment, in old: Continuation) -> String? {
        switch amendment {
        case .retire, .cancel: return nil
        case .pause(let pause):
            guard pause.module.revision <= revision else { return "needs a later protocol version" }
            return (1...ModulePause.durationMax).contains(pause.duration)
                ? nil : "a pause lasts from 1 ms to 7 days"
        case .replaceKey(let signed):
            let transaction = signed.transaction
            guard let new = transaction.replacement,
                transaction
                    == .keyReplacement(
                        by: transaction.sender, to: new.key, profile: new.profile, on: chainID,
                        after: old.blockHash)
            else { return "is not a key replacement for block \(old.height)" }
            return (try? Verified(signed, genesisHash: old.genesisHash)) == nil
                ? "has no valid signature for the old genesis" : nil
        }
    }
}
