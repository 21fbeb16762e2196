import Chain
import Cryptography

/// Token holders who each sign once.
struct Holders: Sendable {
    static let stake = Amount(100_000_000)
    /// Clear of the seeds that `Accounts` uses.
    private static let firstSeed = 1 << 32

    let addresses: [Address]

    /// - Parameter signers: only this many holders get a key, which is slow to derive.
    init(count: Int, signers: Int) async {
        addresses = await Self.inParallel(0..<count, size: 10_000) { range in
            range.map { $0 < signers ? Address(Self.key($0).publicKey) : Self.keyless($0) }
        }.flatMap(\.self)
    }

    static func key(_ holder: Int) -> SigningKey {
        SigningKey(seed: Accounts.seed(firstSeed + holder))
    }

    static func keyless(_ number: Int) -> Address {
        Address(PublicKey(Digest(.address, encoding: UInt64(number)).bytes))
    }

    static func validator(of holder: Int, in genesis: Genesis) -> Address {
        genesis.validators[holder % genesis.validators.count].operatorAddress
    }

    /// Counts from the last holder, so that recipients are not senders.
    func recipient(_ number: Int) -> Address {
        addresses[addresses.count - 1 - number % addresses.count]
    }

    func delegations(in genesis: Genesis) -> [GenesisDelegation] {
        addresses.enumerated().map {
            GenesisDelegation(
                delegator: $1, validator: Self.validator(of: $0, in: genesis), amount: Self.stake)
        }
    }

    /// The holder's first transaction.
    func sign(_ actions: [Action], by holder: Int, gas: UInt64, on chain: ChainFacts)
        -> SignedTransaction
    {
        let key = Self.key(holder)
        let transaction = Transaction(
            chainID: chain.chainID, sender: addresses[holder], sequence: 0,
            validUntil: Height(.max), maxFee: Amount(gas / 1_000 + 1), gasLimit: gas,
            actions: actions)
        let signature = key.sign(transaction.signBytes(genesisHash: chain.genesisHash))
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: signature)])
    }

    func batches(
        from senders: Range<Int>, size: Int, gas: UInt64, on chain: ChainFacts,
        _ actions: @escaping @Sendable (Int) -> [Action]
    ) async -> [Batch] {
        await Self.inParallel(senders, size: size) { range in
            Batch(
                range.map { sign(actions($0), by: $0, gas: gas, on: chain) }, senders: Array(range))
        }
    }

    private static func inParallel<Part: Sendable>(
        _ range: Range<Int>, size: Int, _ work: @escaping @Sendable (Range<Int>) -> Part
    ) async -> [Part] {
        let tasks = stride(from: range.lowerBound, to: range.upperBound, by: size).map { start in
            Task { work(start..<min(start + size, range.upperBound)) }
        }
        var parts: [Part] = []
        for task in tasks { parts.append(await task.value) }
        return parts
    }
}
