import Codec
import Cryptography

extension InvitationID {
    public static let moduleID: UInt16 = 9

    /// Holds the funds, and pays the fee of the transaction that accepts them.
    public var account: Address { Address(module: Self.moduleID, number: value) }
}

extension Invitation {
    public static let lifetimeMax = 180 * Milliseconds.day
}

extension Transaction {
    /// The invitation that both pays the fee and is accepted by the first action.
    public var acceptedInvitation: InvitationID? {
        guard let payer = otherPayer, case .community(.acceptInvitation(let id)) = actions.first,
            payer == id.account
        else { return nil }
        return id
    }
}

extension Parameters {
    /// The smallest native balance from version 2. Its 80 bytes of state and their part of the
    /// tree are priced as 4 million gas.
    public var minBalance: Amount {
        let (numerator, denominator) = (priceFloor.numerator, priceFloor.denominator)
        return Amount(
            multiplyDividingUp(4_000_000, UInt64(numerator), by: UInt64(denominator)) ?? 0)
    }

    /// Enough to stake, to pay the fee and to keep a balance.
    public var minInvitation: Amount { minDelegation.advanced(by: 2 * minBalance.value) }
}
