import Chain
import Testing

@testable import ClientCommands

@Suite struct InviteAcceptTests {
    @Test(
        arguments: [
            (3_000_000_000, 2_698_900_000), (100_000_000, 75_000_000), (10_000_003, 7_500_003),
            (1_200_000, 1_000_000),
        ] as [(UInt64, UInt64)])
    func `joining keeps a deposit liquid, up to a quarter`(amount: UInt64, stake: UInt64) {
        let parameters = Parameters(kind: .main, decimals: 6)
        #expect(InviteCommand.Accept.stake(of: Amount(amount), parameters) == Amount(stake))
    }
}
