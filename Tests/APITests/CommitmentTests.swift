import API
import Chain
import Cryptography
import Testing

@testable import APIServer

@Suite struct CommitmentTests {
    private let now = Timestamp(100 * Milliseconds.day)

    /// Pays 40 people, of whom the first `changed` get another amount.
    private func payroll(_ title: String?, changed: Int = 0, daysAgo: UInt64? = nil) -> Commitment {
        let actions = (0..<40).map {
            Action.transfer(
                to: Address([UInt8](repeating: UInt8($0), count: 32)), asset: .native,
                amount: Amount($0 < changed ? 6 : 5))
        }
        let content = MotionContent(
            committee: FakeChain.bob.address,
            title: title ?? MotionContent.defaultTitle(for: actions),
            actions: actions)
        return Commitment(
            MotionID(1), content, executedAt: daysAgo.map { now.lowered(by: $0 * Milliseconds.day) }
        )
    }

    /// Remedy for ALT-20.
    @Test(
        arguments: [
            ("January", "February", 0, 28, false), (nil, nil, 0, 28, false),
            (nil, nil, 0, 7, false),
            ("January", "january", 1, 60, true), ("January", "February", 1, 4, true),
            ("January", "January", 19, 0, true), ("January", "January", 20, 0, false),
        ] as [(String?, String?, Int, UInt64, Bool)])
    func `a payroll is a repetition under the same title or within days`(
        earlier: String?, title: String?, changed: Int, daysAgo: UInt64, warns: Bool
    ) {
        let warnings = payroll(title, changed: changed).warnings(
            among: [payroll(earlier, daysAgo: daysAgo)], at: now, available: { _ in Amount(250) })
        #expect(warnings.count == (warns ? 1 : 0))
    }

    @Test(arguments: [(440, false), (439, true), (239, false)] as [(UInt64, Bool)])
    func `open motions compete only for funds that would cover this one`(funds: UInt64, warns: Bool)
    {
        let warnings = payroll("February", changed: 40).warnings(
            among: [payroll("January")], at: now, available: { _ in Amount(funds) })
        #expect(warnings.count == (warns ? 1 : 0))
    }
}
