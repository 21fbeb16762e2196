import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct InvitationTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let day = Milliseconds.day
    private let id = InvitationID(1)
    private let key = Community.keys[11]

    /// Bob has neither tokens nor stake, and Alice has funded one invitation.
    private func invited() throws -> Mainnet {
        let net = try Mainnet(age: 0) { genesis in
            genesis.accounts.removeAll { $0.address == bob }
            genesis.delegations.removeAll { $0.delegator == bob }
        }
        try net.send(.community(.createInvitation(key: key, amount: .whole(50), lifetime: day)))
        return net
    }

    private func signed(_ actions: [Action], by keys: [PublicKey], _ net: Mainnet)
        -> SignedTransaction
    {
        var transaction = net.chain.transaction(actions, from: bob)
        transaction.feePayer = id.account
        return SignedTransaction(
            transaction: transaction,
            signatures: keys.map { TransactionSignature(key: $0, signature: Community.signature) })
    }

    @Test func `a member without tokens accepts and stakes, even after a failed attempt`() throws {
        let net = try invited()
        func accept(stakingWith validator: Address) throws -> String {
            try net.attempt(
                .community(.acceptInvitation(id)),
                .staking(.delegate(validator: validator, amount: .whole(48))), from: bob)
        }
        #expect(try accept(stakingWith: alice) == "staking.unknown_validator")
        #expect(net.units(of: bob) == 0 && net.tokens(of: id.account) == 49)
        #expect(try accept(stakingWith: Community.operators[0]) == "ok")
        #expect(net.tokens(of: bob) == 1 && Staking.bonded(of: bob, in: net.state) == .whole(48))
        #expect(try net.attempt(.acceptInvitation(id), by: bob) == "invitation.ended")
        try net.chain.audit()
    }

    @Test func `an invitation needs its key, and pays for nothing else`() throws {
        let net = try invited()
        let (own, accept) = (Community.keys[7], Action.community(.acceptInvitation(id)))
        #expect(try net.attempt(signed([accept], by: [own], net)) == "tx.wrong_signers")
        #expect(
            try net.attempt(signed([accept], by: [own, Community.keys[6]], net))
                == "tx.wrong_signers")
        #expect(
            try net.attempt(signed([.staking(.claim), accept], by: [own, key], net))
                == "tx.module_cannot_sign")
        #expect(
            try net.attempt(.staking(.claim), accept, from: Mainnet.carol) == "invitation.not_payer"
        )
        #expect(
            try net.attempt(.cancelInvitation(id), by: Mainnet.carol) == "invitation.not_funder")
        #expect(net.tokens(of: id.account) == 50)
    }

    @Test(arguments: [0, 1] as [UInt64])
    func `an invitation cannot create a dust balance`(left: UInt64) throws {
        let net = try invited()
        let back = Action.transfer(
            to: alice, asset: .native, amount: Amount.whole(50).lowered(by: 500 + left))
        var transaction = net.chain.transaction(
            [.community(.acceptInvitation(id)), back], from: bob)
        (transaction.gasLimit, transaction.maxFee) = (500_000, Amount(500))
        #expect(
            try net.attempt(net.chain.signed(transaction))
                == (left == 0 ? "ok" : "bank.balance_too_small"))
        #expect(net.units(of: bob) == 0)
        try net.chain.audit()
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `every invitation ends once and leaves no state`(seed: UInt64) throws {
        let (net, dice) = (try invited(), Dice(seed: seed))
        var open = [id: (key: key, expiry: net.now.value + day)]
        var (last, fees, accepted) = (id, UInt64(0), UInt64(0))
        let wealth = net.units(of: alice) + 50 * Community.token
        func send(_ action: CommunityAction, from sender: Address) throws -> Bool {
            let signed = net.chain.signed(net.chain.transaction([.community(action)], from: sender))
            let receipt = try net.chain.append([signed]).execution.receipts.first
            fees += receipt?.fee.value ?? 0
            open = open.filter { $1.expiry > net.now.value }
            return receipt?.status.isOK == true
        }
        for _ in 0..<150 {
            let (target, key) = (
                last.lowered(by: UInt64(dice.below(4))), Community.keys[dice.below(6)]
            )
            if dice.oneIn(2) {
                let isOK = try send(
                    .createInvitation(key: key, amount: .whole(50), lifetime: day), from: alice)
                #expect(isOK == !open.values.contains { $0.key == key })
                if isOK { last = last.advanced(by: 1) }
                if isOK { open[last] = (key, net.now.value + day) }
            } else {
                let accepts = dice.oneIn(2)
                let isOK = try send(
                    accepts ? .acceptInvitation(target) : .cancelInvitation(target),
                    from: accepts ? bob : alice)
                #expect(isOK == (open.removeValue(forKey: target) != nil))
                if isOK, accepts { accepted += 1 }
            }
            let held = UInt64(open.count) * 50 * Community.token
            #expect(net.units(of: alice) + net.units(of: bob) + fees + held == wealth)
            try net.wait(hours: UInt64(dice.below(6)))
        }
        try net.wait(days: 2)
        #expect(accepted > 0 && net.tokens(of: bob) == 50 * accepted - 1)
        #expect(net.communityEntries == 0)
        #expect(
            !(1...last.value).contains { net.state.contains(.account(InvitationID($0).account)) })
    }

    @Test func `an expired invitation is refused while it waits in the refund queue`() throws {
        let net = try invited()
        let keys = (20..<70).map { Community.signingKey($0).publicKey } + [Community.keys[0]]
        let actions = keys.map {
            Action.community(.createInvitation(key: $0, amount: .whole(5), lifetime: 1))
        }
        try net.append([net.chain.signed(net.chain.transaction(actions, from: alice))])
        #expect(try net.attempt(.acceptInvitation(InvitationID(52)), by: bob) == "invitation.ended")
        #expect(Queries.invitations(of: alice, limit: 100, over: net.chain.state).count == 52 - 32)
    }
}
