import Terminal
import Testing

@testable import althing

@Suite struct StreamDatesTests {
    @Test(
        arguments: [
            (#""submittedAtMs": 1000"#, 1_120), (#""endsAtMs": 2000"#, 2_020),
            (#""endsAtMs": 2000, "etaMs": 3000"#, 3_000),
            (#""status": "executed", "etaMs": 3000, "result": {"timeMs": 4000}"#, 4_000),
        ] as [(String, UInt64)])
    func `a relative stream has dates that count from the execution`(
        fields: String, execution: UInt64
    ) throws {
        let text = """
            {\(fields), "rules": {"period": 100, "delay": 20}, "actions": [
            {"kind": "relativeLinear", "startAfterMs": 0, "cliffAfterMs": 5, "endAfterMs": 60},
            {"kind": "relativeTranches", "tranches": [
                {"afterMs": 7, "amount": "2"}, {"afterMs": 8, "amount": "3"}]}]}
            """
        let actions = try #require(
            try JSON(parsing: Array(text.utf8)).addingStreamDates()["actions"])
        let times = ["startMs", "cliffMs", "endMs", "timeMs"].flatMap { actions.values(named: $0) }
            .compactMap(\.integer)
        #expect(times.map { $0 - execution } == [0, 5, 60, 7, 8])
        #expect(actions.values(named: "amount").first == .string("5"))
    }
}
