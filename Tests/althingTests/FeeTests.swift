import API
import Chain
import Terminal
import Testing

@testable import CommandSupport

@Suite struct FeeTests {
    private let floor = Ratio(1, 1_000)
    private let text = { (amount: Amount) in "\(amount)" }

    @Test func `the floor of the price is offered while the pool has room`() throws {
        let mempool: MempoolJSON = try Sample.value(#"{"size":3,"offerToExceed":null}"#)
        let offer = FeeOffer(named: nil, floor: floor, mempool: mempool)
        #expect(try offer.fee(forGas: 41_500, text) == Amount(42))
    }

    @Test func `an eighth more than the cheapest is offered where the pool is full`() throws {
        let mempool: MempoolJSON = try Sample.value(
            #"{"size":20000,"offerToExceed":{"maxFee":"80","gasLimit":"40000"}}"#)
        let offer = FeeOffer(named: nil, floor: floor, mempool: mempool)
        #expect(try offer.fee(forGas: 40_000, text) == Amount(90))
        #expect(try offer.fee(forGas: 80_001, text) == Amount(181))
        let named = FeeOffer(named: Amount(500), floor: floor, mempool: mempool)
        #expect(try named.fee(forGas: 40_000, text) == Amount(500))
        #expect(throws: CommandError.self) { try named.fee(forGas: 500_001, text) }
    }

    @Test(arguments: [
        #"{"maxFee":"80","gasLimit":"0"}"#, #"{"maxFee":"18446744073709551615","gasLimit":"1"}"#,
    ])
    func `a node cannot raise the fee above the cap`(_ offer: String) throws {
        let mempool: MempoolJSON = try Sample.value("{\"offerToExceed\":\(offer)}")
        let fee = try FeeOffer(named: nil, floor: floor, mempool: mempool).fee(forGas: 40_000, text)
        #expect(fee == Amount(4_500))
    }

    @Test func `full blocks raise the offer unless a fee is named`() throws {
        let price = GasOffer(maxFee: Amount(8), gasLimit: 1_000)
        for (named, fee) in [(nil, 360), (Amount(50), 50)] as [(Amount?, UInt64)] {
            let offer = FeeOffer(named: named, floor: floor, congestion: price)
            #expect(try offer.fee(forGas: 40_000, text) == Amount(fee))
        }
    }

    /// Tries until a limit is neither too dear nor too little.
    private func search(used: UInt64, payable: UInt64, most: UInt64 = 60_000_000) -> UInt64? {
        var trial = GasTrial(most: most)
        while true {
            if trial.limit > payable {
                guard trial.isTooDear() else { return nil }
            } else if trial.limit < used {
                guard trial.isTooLittle() else { return nil }
            } else {
                return trial.limit
            }
        }
    }

    @Test(arguments: [21_000, 30_000, 99_999, 150_001, 812_345, 7_654_321] as [UInt64])
    func `whoever can pay a quarter more than is used can pay for the dry run`(used: UInt64) {
        #expect(search(used: used, payable: .max) == 10_000_000)
        #expect(search(used: used, payable: used + used / 4) != nil)
        #expect(search(used: used, payable: used - 1) == nil)
    }

    @Test func `no dry run asks for more gas than a block has`() {
        #expect(search(used: 30_000, payable: .max, most: 1_000_000) == 1_000_000)
        #expect(search(used: 3_000, payable: .max, most: 5_000) == 5_000)
    }
}
