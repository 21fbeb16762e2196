import Codec
import Cryptography

/// An election's candidates, in the order of their nomination. Once the vote has opened, the order
/// is final and the record is permanent, so that archived ballots stay readable.
public struct CandidateList: CanonicalCodable, Hashable, Sendable {
    public static let countMax = 32

    public var candidates: [Nominee]

    public init(_ candidates: [Nominee] = []) {
        self.candidates = candidates
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        candidates = try reader.readList(limit: Self.countMax, minimumElementSize: 41)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(candidates)
    }

    /// What a ballot commits to: the addresses in order.
    public var hash: Digest { Digest(.candidates, candidates.flatMap(\.account.bytes)) }

    public var isFull: Bool { candidates.count >= Self.countMax }

    public func index(of account: Address) -> Int? {
        candidates.firstIndex { $0.account == account }
    }

    /// The latest of the smallest deposits; nil while a place is free.
    public var nextDisplaced: Int? {
        guard isFull else { return nil }
        return candidates.indices.reversed().min { candidates[$0].deposit < candidates[$1].deposit }
    }

    /// What a new candidate must deposit.
    public func minimumDeposit(base: Amount) -> Amount {
        guard let smallest = nextDisplaced.map({ candidates[$0].deposit }) else { return base }
        return max(base, smallest.advanced(by: smallest.value))
    }
}

/// A candidate in an election. (`Candidate` is a block in consensus.)
public struct Nominee: CanonicalCodable, Hashable, Sendable {
    public let account: Address
    /// What is still held.
    public var deposit: Amount
    public var wasSeated = false

    public init(_ account: Address, deposit: Amount) {
        self.account = account
        self.deposit = deposit
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (account, deposit, wasSeated) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(account, deposit, wasSeated)
    }
}
