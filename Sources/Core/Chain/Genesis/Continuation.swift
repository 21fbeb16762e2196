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
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(genesisHash, height, blockHash, stateRoot, firstEpoch)
        writer.writeList(seats)
        writer.writeList(absent)
    }

    /// Whether a header is that of the old chain's last block.
    public func follows(_ header: Header) -> Bool {
        header.hash == blockHash && header.genesisHash == genesisHash && header.height == height
            && header.stateRoot == stateRoot
    }
}

extension Genesis {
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
        return problems
    }
}
