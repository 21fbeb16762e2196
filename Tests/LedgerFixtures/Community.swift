import Chain
import Cryptography

/// The accounts and the genesis of a fixture chain. Signatures are verified before the ledger, so
/// most keys here never sign.
enum Community {
    /// One token in base units.
    static let token: UInt64 = 1_000_000
    static let chainID: ChainID = {
        guard let id = ChainID("fixture") else { preconditionFailure("the name is valid") }
        return id
    }()

    static let keys = (0..<12).map { signingKey($0).publicKey }
    static let accounts = keys.map { Address($0) }
    static let operators = Array(accounts[..<6])
    static let members = Array(accounts[6...])
    /// The keys of accounts that the genesis does not mention.
    static let newcomerKeys = (12..<16).map { signingKey($0).publicKey }
    static let newcomers = newcomerKeys.map { Address($0) }
    /// On a prepared chain they have matured stake, which any transaction of theirs would settle.
    static let dormant = Array(newcomers[2...])
    static let signature = Signature([UInt8](repeating: 7, count: 64))

    private static let founders = validators(selfBond: Amount(100_000 * token))

    static func validators(selfBond: Amount) -> [GenesisEntry] {
        operators.indices.map { index in
            GenesisEntry(
                chainID: chainID, operatorKey: signingKey(index),
                consensusKey: signingKey(100 + index),
                networkKey: signingKey(200 + index).publicKey, endpoint: "", moniker: "v\(index)",
                commission: 500, selfBond: selfBond)
        }
    }

    static func signingKey(_ number: Int) -> SigningKey {
        SigningKey(seed: Digest(.seed, Assembler.bytes(UInt64(number))).bytes)
    }

    /// Every account has 1,000,000 tokens and stakes another 100,000.
    static func genesis(_ revision: Revision, _ parameters: Parameters) -> Genesis {
        let funds = [AssetBalance(amount: Amount(1_000_000 * token))]
        return Genesis(
            chainID: chainID, revision: revision, time: Timestamp(1_700_000_000_000),
            prefix: "alth", nativeAsset: Asset(symbol: "alt", decimals: 6), parameters: parameters,
            accounts: accounts.map { GenesisAccount(address: $0, balances: funds) },
            treasury: funds, validators: founders,
            delegations: zip(members, operators).map {
                GenesisDelegation(delegator: $0, validator: $1, amount: Amount(100_000 * token))
            })
    }
}
