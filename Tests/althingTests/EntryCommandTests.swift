import GenesisTool
import Terminal
import Testing

@testable import OperatorCommands

/// `EndToEnd/Operators/founding.py` signs entries and launches chains from them.
@Suite struct EntryCommandTests {
    @Test(
        arguments: [
            ("10%", 1_000, nil), ("2.5 %", 250, nil), ("1/20", 500, nil),
            ("10", 10, "--commission: 10 is 0.1%; write 10% for a tenth"),
            ("5", 5, "--commission: 5 is 0.05%; write 5% for 5 hundredths"),
            ("500", 500, "--commission: 500 is 5%"),
        ] as [(String, UInt16, String?)])
    func `a commission has a sign, or is in basis points and said to be`(
        _ text: String, _ points: UInt16, _ warning: String?
    ) throws {
        let found = try GenesisCommand.Entry.commission(text)
        #expect(found.points == points)
        #expect(found.warning == warning)
    }

    @Test(arguments: ["10001", "-1", "101%", "five", "", "12,5%"])
    func `what is no commission is refused`(_ text: String) {
        #expect(throws: CommandError.self) { try GenesisCommand.Entry.commission(text) }
    }
}
