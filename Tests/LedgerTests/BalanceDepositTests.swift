import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// What a balance deposits as long as it exists, and what the bytes of a transaction cost.
@Suite struct BalanceDepositTests {
    private static let alice = TestChain.alice
    private static let nobody = TestChain.nobody
    /// 4 M gas at the floor of a thousandth.
    private static let least: UInt64 = 4_000

    private func chain(_ revision: Revision = .newest) -> TestChain {
        TestChain(TestChain.genesis(revision: revision))
    }

    /// - Returns: the code of what one transaction came to.
    private func send(
        _ amounts: [UInt64], from sender: Person = alice, to recipient: Person = nobody,
        asset: AssetID = .native, maxFee: UInt64 = 1_000, on chain: inout TestChain
    ) throws -> String {
        var transaction = chain.transfer(
            from: sender, sequence: Queries.account(sender.address, over: chain.state).sequence)
        transaction.maxFee = Amount(maxFee)
        transaction.actions = amounts.map {
            .transfer(to: recipient.address, asset: asset, amount: Amount($0))
        }
        let execution = try chain.append([chain.signed(transaction, by: [sender])])
        #expect(Invariants.violations(over: chain.state).isEmpty)
        return execution.receipts[0].status.code
    }

    @Test func `a balance begins with a deposit, and takes any amount after that`() throws {
        var chain = chain()
        #expect(try send([Self.least - 1], on: &chain) == "bank.balance_too_small")
        #expect(chain.balance(Self.nobody) == 0)
        #expect(try send([Self.least, 1], on: &chain) == "ok")
        #expect(try send([1], on: &chain) == "ok")
        #expect(chain.balance(Self.nobody) == Self.least + 2)
        var old = self.chain(.one)
        #expect(try send([1], on: &old) == "ok")
    }

    @Test func `an account leaves a deposit or nothing`() throws {
        var chain = chain()
        #expect(try send([30_000], on: &chain) == "ok")
        #expect(
            try send([26_500], from: Self.nobody, to: Self.alice, on: &chain)
                == "bank.balance_too_small")
        // The fee of what failed is gone, and nothing else.
        let rest = chain.balance(Self.nobody)
        #expect(rest > 29_000 && rest < 30_000)
        // Everything but the fee: what is unused of it stays with the chain.
        #expect(
            try send([rest - 1_000], from: Self.nobody, to: Self.alice, on: &chain) == "ok")
        #expect(chain.balance(Self.nobody) == 0)
    }

    @Test func `fees alone may use up a balance`() throws {
        var chain = chain()
        #expect(try send([Self.least], on: &chain) == "ok")
        #expect(
            try send([1], from: Self.nobody, to: Self.alice, maxFee: 3_000, on: &chain)
                == "bank.balance_too_small")
        let rest = chain.balance(Self.nobody)
        #expect(rest > 0 && rest < Self.least)
    }

    @Test func `the deposit for another asset comes back to who empties its balance`() throws {
        var chain = chain()
        let asset = AssetID(7)
        chain.edit { state in
            state.write(.asset(asset), Asset(symbol: "gold", decimals: 0))
            state.write(.supply(asset), Amount(100))
            state.write(.balance(Self.alice.address, asset), Amount(100))
        }
        let before = chain.balance(Self.alice)
        #expect(try send([40], asset: asset, on: &chain) == "ok")
        #expect(before - chain.balance(Self.alice) >= Self.least)
        #expect(try send([1], asset: asset, on: &chain) == "ok")
        #expect(try send([50_000], on: &chain) == "ok")
        let owned = chain.balance(Self.nobody)
        #expect(
            try send([41], from: Self.nobody, to: Self.alice, asset: asset, on: &chain) == "ok")
        // Alice has a balance already, so that nothing is taken for hers.
        #expect(chain.balance(Self.nobody) > owned + Self.least - 1_000)
        #expect(Queries.balance(of: BalanceDeposits.account, over: chain.state) == .zero)
    }

    @Test func `nobody pays the account that holds the deposits`() throws {
        var chain = chain()
        var transaction = chain.transfer(to: BalanceDeposits.account, amount: 50_000)
        #expect(
            try chain.append([chain.signed(transaction)]).receipts[0].status.code
                == "bank.recipient_is_module")
        var old = self.chain(.one)
        transaction.chainID = old.genesis.chainID
        #expect(try old.append([old.signed(transaction)]).receipts[0].status.code == "ok")
    }

    @Test func `no decision pays the account that holds the deposits`() throws {
        for revision in [Revision.one, .two, .newest] {
            var world = GovernanceWorld(revision: revision)
            let schedule = StreamSchedule.linear(
                amount: Amount(1), start: Timestamp(world.now), cliff: Timestamp(world.now),
                end: Timestamp(world.now + 1_000))
            let plan = StreamPlan(
                recipient: BalanceDeposits.account, asset: .native, schedule: schedule)
            for decision in [.pay(1, to: BalanceDeposits.account), .stream(plan)] as [Decision] {
                var code = "ok"
                do {
                    try world.submit([decision])
                } catch let error as Rejection {
                    code = error.code
                }
                #expect(code == (revision >= .two ? "gov.payment_to_module" : "ok"))
            }
        }
    }

    @Test func `a stream's account takes no asset but the one that it pays out`() throws {
        var chain = chain()
        let stream = StreamID(1).account
        chain.edit { state in
            state.write(.account(stream), Account(sequence: 0, authority: .module(6)))
            state.write(.asset(AssetID(7)), Asset(symbol: "gold", decimals: 0))
            state.write(.supply(AssetID(7)), Amount(100))
            state.write(.balance(stream, AssetID(7)), Amount(100))
        }
        let transaction = chain.transfer(to: stream, amount: 50_000)
        #expect(
            try chain.append([chain.signed(transaction)]).receipts[0].status.code
                == "bank.recipient_is_module")
    }

    // MARK: Bytes

    @Test func `a block full of bytes uses as much gas as one full of gas`() {
        let rules = chain().rules
        let full = GasSchedule.occupied(byteCount: Limits.transactionsBytesMax, rules)
        #expect(full == rules.blockGasLimit)
        #expect(GasSchedule.occupied(byteCount: 1_000, chain(.one).rules) == 0)
    }

    @Test func `bytes that fail pay for their room`() throws {
        var chain = chain()
        var transaction = chain.transfer(amount: .max)
        transaction.memo = [UInt8](repeating: 7, count: Limits.memoBytesMax)
        transaction.gasLimit = 80_000
        transaction.maxFee = Amount(80_000)
        let signed = chain.signed(transaction)
        let least = GasSchedule.occupied(byteCount: signed.encodedByteCount, chain.rules)
        let receipt = try chain.append([signed]).receipts[0]
        #expect(receipt.status.code == "bank.insufficient_funds")
        #expect(receipt.gasUsed == least && least > 55_000)
        transaction.gasLimit = least - 1
        transaction.sequence = 1
        #expect(chain.rejection(transaction)?.code == "fee.gas_limit_too_low")
    }
}
