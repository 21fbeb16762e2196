import Chain
import Cryptography
import Testing

@testable import CommandSupport

@Suite struct PartiesTests {
    @Test func `a node that names a threshold of 0 does not stop the program`() throws {
        let key = SigningKey(seed: Array(1...32)).publicKey
        let transaction = Transaction(
            chainID: try #require(ChainID("test-1")), sender: Address(key), sequence: 0,
            validUntil: Height(1), maxFee: .zero, gasLimit: 1, actions: [.account(.stop)])
        let parties = Parties(sender: SignerSet(keys: [Signer(key: .ed25519(key))], threshold: 0))
        #expect(parties.choose(from: [.ed25519(key)], for: transaction) == nil)
        #expect(
            parties.missing(beside: [.ed25519(key)], for: transaction, NameBook([:])).count == 1)
    }
}
