import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct UnsignedSimulationTests {
    private static let transfer = Action.transfer(
        to: Mainnet.bob, asset: .native, amount: Amount(1))

    @Test(arguments: Revision.newestTwo)
    func `a ledger account can neither send nor pay`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        for account in ModuleAccounts.all + [ModuleAccounts.deposits] {
            var transaction = net.chain.transaction([Self.transfer], from: account)
            transaction.feePayer = Mainnet.alice
            #expect(throws: Rejection.moduleCannotSign(account)) {
                try net.chain.simulate(transaction)
            }
        }
        var transaction = net.chain.transaction([Self.transfer], from: Mainnet.alice)
        transaction.feePayer = ModuleAccounts.bondedPool
        #expect(throws: Rejection.moduleCannotSign(ModuleAccounts.bondedPool)) {
            try net.chain.simulate(transaction)
        }
    }

    @Test func `an invitation pays for its acceptance and nothing else`() throws {
        let (net, id) = (try Mainnet(age: 0), InvitationID(1))
        try net.send(
            .community(
                .createInvitation(
                    key: Community.keys[0], amount: .whole(50), lifetime: Milliseconds.day)))
        var transaction = net.chain.transaction(
            [.community(.acceptInvitation(id))], from: Mainnet.bob)
        #expect(try net.chain.simulate(transaction).failure == nil)
        transaction.actions = [Self.transfer]
        #expect(throws: Rejection.moduleCannotSign(id.account)) {
            try net.chain.simulate(transaction)
        }
    }
}
