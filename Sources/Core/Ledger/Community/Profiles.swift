import Chain
import Codec
import Cryptography

/// Public profiles and their storage deposits (<doc:Community#Profiles>).
enum Profiles {
    /// The keys and tree paths of the profile and of its deposit record.
    private static let overheadBytes = 128

    static func set(_ profile: PublicProfile, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        try check(profile)
        let bytes = profile.isEmpty ? 0 : overheadBytes + profile.encoded().count
        let price = multiplyDividingDown(
            context.rules.parameters.byteDeposit.value, UInt64(bytes), by: 1)
        try RecordDeposits.profile.set(to: Amount(price ?? .max), for: context.sender, in: &state)
        store(profile, of: context.sender, in: &state)
    }

    static func check(_ profile: PublicProfile) throws(Rejection) {
        if let problem = profile.problem { throw .community(.profile(field: problem.field)) }
    }

    static func store(_ profile: PublicProfile, of account: Address, in state: inout State) {
        state.write(.community(.profile(account)), profile, removingIf: profile.isEmpty)
        state.emit(.community(.profileChanged(account)))
    }
}
