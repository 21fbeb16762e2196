import API
import AlthingClient
import Chain
import Cryptography

// pay URL GENESIS-HASH SEED: pays a new account, and prints its balance as it is proven.
let words = CommandLine.arguments
guard words.count == 4, let hash = Digest(hex: words[2]), let seed = [UInt8](hex: words[3]) else {
    preconditionFailure("pay URL GENESIS-HASH SEED")
}
let node = try await NodeClient(words[1], genesisHash: hash)
let friend = Address(SigningKey(seed: SecureRandom.bytes(count: 32)).publicKey)
let payment = Action.transfer(to: friend, asset: .native, amount: Amount(12_500_000))
let receipt = try await node.send(
    [payment], signedBy: SigningKey(seed: seed), feeLimit: Amount(1_000))
let account = try await node.verified(Routes.account, friend.text(prefix: node.genesis.prefix))
print(receipt.status, account.value.balances.first?.amount ?? .zero)
