import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Alice's account is a multisig that replaces a member, who has kept a signed file.
@Suite struct StaleFileTests {
    private static let guardians = Guardians(
        accounts: Community.operators.prefix(2).sorted(), needed: 2, delay: Milliseconds.day)
    private let net: Mainnet

    init() throws {
        net = try Mainnet(age: 0)
    }

    private var rights: Rights? { Queries.rights(of: Mainnet.alice, over: net.chain.state) }

    /// The first two keys stay and sign everything.
    private static func custody(member: Int, guardians: Guardians? = nil) -> Custody {
        let keys = Community.keys.map(AccountKey.ed25519).sorted()
        let signers = [0, 1, member].map { Signer(key: keys[$0], weight: 1) }
        return Custody(SignerSet(keys: signers, threshold: 2), guardians: guardians)
    }

    private func file(_ action: AccountAction, lane: UInt16 = 0, isGuarded: Bool = true)
        -> SignedTransaction
    {
        var transaction = net.chain.transaction(
            [.account(.stop), .account(action)], from: Mainnet.alice, lane: lane)
        transaction.validUntil = Height(10_000)
        transaction.rightsVersion = isGuarded ? rights?.version ?? 0 : nil
        return net.chain.signed(transaction)
    }

    @Test(arguments: [false, true], [nil, guardians])
    func `an old file cannot undo a change, even a planned one`(
        isGuarded: Bool, guardians: Guardians?
    ) throws {
        let (old, new) = (
            Self.custody(member: 2, guardians: guardians),
            Self.custody(member: 3, guardians: guardians)
        )
        try net.send(.account(.setAuthority(old)))
        let session = Session(
            key: .ed25519(Community.signingKey(50).publicKey), may: [.pay], until: Timestamp(.max),
            lane: 9, daily: [])
        let kept = [AccountAction.setAuthority(old), .grant(session)].map {
            file($0, lane: 1, isGuarded: isGuarded)
        }
        #expect(try net.attempt(file(.setAuthority(new))) == "ok")
        let code = isGuarded ? "account.rights_changed" : "account.rights_version_missing"
        for _ in 0..<2 {
            for signed in kept { #expect(try net.attempt(signed) == code) }
            try net.wait(days: 2)
        }
        #expect(rights?.custody == new)
    }

    @Test(arguments: [false, true])
    func `an old file cannot restore a revoked or narrowed session key`(isRevoked: Bool) throws {
        let key = AccountKey.ed25519(Community.signingKey(50).publicKey)
        let grant = AccountAction.grant(
            Session(key: key, may: [.pay], until: Timestamp(.max), lane: 9, daily: []))
        try net.send(.account(.setAuthority(Self.custody(member: 2))))
        let kept = file(grant, lane: 1)
        #expect(try net.attempt(file(grant)) == "ok")
        let narrow = Session(key: key, may: [.vote], until: Timestamp(.max), lane: 9, daily: [])
        try net.send(.account(isRevoked ? .revoke(key) : .grant(narrow)))
        #expect(try net.attempt(kept) == "account.rights_changed")
    }

    @Test func `released encodings work until the account makes a guarded change`() throws {
        for member in 2...4 {
            try net.send(.account(.setAuthority(Self.custody(member: member))))
        }
        #expect(rights?.version == 3)
        #expect(rights?.isGuarded == false)
    }

    @Test func `a thief cannot void the owner's acceptance of a recovery`() throws {
        let safe = Self.custody(member: 3, guardians: Self.guardians)
        try net.send(.account(.setAuthority(Self.custody(member: 2, guardians: Self.guardians))))
        for guardian in Self.guardians.accounts {
            try net.send(.account(.recover(Mainnet.alice, safe.signers)), from: guardian)
        }
        let acceptance = file(.setAuthority(safe), lane: 1)
        #expect(try net.attempt(file(.setAuthority(Self.custody(member: 4)))) == "ok")
        #expect(try net.attempt(acceptance) == "ok")
        #expect(rights?.custody == safe)
        #expect(rights?.planned == nil)
    }
}
