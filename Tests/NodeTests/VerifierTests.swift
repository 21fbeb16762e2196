import Chain
import Consensus
import Cryptography
import Logging
import Replica
import Testing

@testable import Node

@Suite struct VerifierTests {
    private static func transfer(
        _ network: TestNetwork, from user: UInt8, sequence: UInt64, isForged: Bool = false
    ) -> SignedTransaction {
        let key = TestNetwork.userKey(user)
        let transaction = Chain.Transaction(
            chainID: network.genesis.chainID, sender: Address(key.publicKey), sequence: sequence,
            validUntil: Height(1_000), maxFee: Amount(1_000_000), gasLimit: 1_000_000,
            actions: [.transfer(to: Address(key.publicKey), asset: .native, amount: Amount(1))])
        let message = isForged ? [] : transaction.signBytes(genesisHash: network.genesis.hash)
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: key.sign(message))])
    }

    @Test func `of transactions that are checked together only the right ones pass`() throws {
        let network = try TestNetwork(validators: 1)
        defer { network.remove() }
        let data = try DataFolder.open(network.members[0].home, genesis: network.genesis)
        let loop = Mailbox<LoopInput>(capacity: 1_024)
        let verifier = Verifier(
            genesisHash: network.genesis.hash, view: StateView(data.view), loop: loop,
            logger: Logger(label: "test"))
        let good = (0..<3).map { Self.transfer(network, from: 1, sequence: $0) }
        let forged = Self.transfer(network, from: 1, sequence: 3, isForged: true)
        let poor = Self.transfer(network, from: 200, sequence: 0)
        #expect(verifier.verifiedTransaction(good[1]) != nil)
        verifier.check(
            [poor, good[0], forged, good[1], good[0], forged, good[2]],
            source: TestNetwork.networkKey(9).publicKey, tickets: nil, credit: nil)
        var (passed, reportCount) = ([SignedTransaction](), 0)
        for case .replica(let input, _) in try #require(loop.receive(until: nil)) {
            if case .transaction(let verified, _, _) = input { passed.append(verified.value) }
            if case .forgedTransaction = input { reportCount += 1 }
        }
        #expect(passed == [good[0], good[1], good[0], good[2]])
        #expect(reportCount == 1)
        #expect(verifier.verifiedTransaction(forged) == nil)
    }

    @Test func `a caller checks votes itself within its allowance, and others the rest`() throws {
        let network = try TestNetwork(validators: 1)
        defer { network.remove() }
        let data = try DataFolder.open(network.members[0].home, genesis: network.genesis)
        let loop = Mailbox<LoopInput>(capacity: 1_024)
        let verifier = Verifier(
            genesisHash: network.genesis.hash, view: StateView(data.view), loop: loop,
            logger: Logger(label: "test"))
        let forged = Vote(
            epoch: .zero, view: View(1), signer: 0, statement: .nullify,
            signature: TestNetwork.userKey(1).sign([]))
        let peer = Peer(key: TestNetwork.networkKey(0).publicKey)
        var (allowance, failureCount) = (1, 0)
        for isOwn in [true, false] {
            verifier.verify(
                .vote(forged), in: data.view.instance, from: peer, credit: nil,
                allowance: &allowance)
            #expect(allowance == 0)
            if isOwn { #expect(loop.count == 1) }
            for case .replica(.verificationFailed, _) in try #require(loop.receive(until: nil)) {
                failureCount += 1
            }
        }
        #expect(failureCount == 2)
    }
}
