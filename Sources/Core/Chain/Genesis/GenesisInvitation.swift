import Codec
import Cryptography

/// An invitation that is open from the first block, with the treasury as its funder.
public struct GenesisInvitation: CanonicalCodable, Hashable, Sendable {
    public let key: PublicKey
    /// New tokens, in addition to the treasury's balance.
    public let amount: Amount
    /// In milliseconds from the genesis time. A late start or a pause can extend it.
    public let lifetime: UInt64

    public init(key: PublicKey, amount: Amount, lifetime: UInt64) {
        self.key = key
        self.amount = amount
        self.lifetime = lifetime
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, amount, lifetime) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(key, amount, lifetime)
    }
}

extension Genesis {
    func invitationProblems() -> [GenesisProblem] {
        guard !invitations.isEmpty else { return [] }
        var problems: [GenesisProblem] = []
        if !revision.hasGenesisInvitations {
            problems.add("invitations", "needs version \(Revision.four.name)")
        }
        // In the encoding, a genesis without accounts continues another chain.
        if accounts.isEmpty {
            problems.add("invitations", "needs a genesis with at least one account")
        }
        guard accounts.count + invitations.count <= Self.accountsMax else {
            problems.add("invitations", "with the accounts, are more than \(Self.accountsMax)")
            return problems
        }
        var keys = Duplicates<PublicKey>()
        let minimum = max(parameters.minInvitation, Amount(1))
        for (index, invitation) in invitations.enumerated() {
            var path: String { "invitations[\(index)]" }
            if let first = keys.insert(invitation.key, at: index) {
                problems.add("\(path).key", "duplicates that of invitations[\(first)]")
            } else if !invitation.key.isMainSubgroupPoint {
                problems.add("\(path).key", "is not a valid public key")
            }
            if invitation.amount < minimum {
                problems.add(
                    "\(path).amount",
                    "is \(invitation.amount), below the minimum invitation (\(minimum))")
            }
            if !(1...Invitation.lifetimeMax).contains(invitation.lifetime) {
                problems.add("\(path).lifetime", "must be above 0 and at most 180 days")
            }
        }
        return problems
    }
}
