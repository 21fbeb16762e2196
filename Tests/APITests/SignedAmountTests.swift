import API
import Testing

@Suite struct SignedAmountTests {
    @Test(arguments: [0, -1, 1 << 64, -(1 << 64), 1 << 88 - 1] as [Int128])
    func `a total above any balance is decoded`(value: Int128) {
        #expect(SignedAmountJSON(form: String(value))?.value == value)
    }

    @Test(arguments: [1 << 88, -(1 << 88), .max, .min] as [Int128])
    func `a value that could overflow a sum is refused`(value: Int128) {
        #expect(SignedAmountJSON(form: String(value)) == nil)
    }
}
