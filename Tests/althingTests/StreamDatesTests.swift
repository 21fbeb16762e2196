import API
import Chain
import Cryptography
import Terminal
import Testing

@testable import CommandSupport

@Suite struct StreamDatesTests {
    @Test(arguments: [
        StreamSchedule.linear(
            amount: Amount(5), start: Timestamp(0), cliff: Timestamp(1), end: Timestamp(9)),
        .tranches([StreamTranche(time: Timestamp(3), amount: Amount(5))]),
    ])
    func `the API builds a printed stream again`(schedule: StreamSchedule) throws {
        let genesis = Genesis(
            chainID: try #require(ChainID("test")), revision: .newest, time: Timestamp(1),
            prefix: "alth", nativeAsset: Asset(symbol: "alt", decimals: 6), parameters: .standard)
        let (chain, account) = (ChainDescription(genesis), ModuleID.treasury.address)
        let plan = StreamPlan(recipient: account, asset: .native, afterExecution: schedule)
        let action = Action.submitProposal(
            ProposalDraft(title: "t", body: "", decisions: [.stream(plan)], deposit: .zero))
        let printed = JSON(sent: [ActionJSON(action, chain)]).addingStreamDates().compact
        let intent = #"{"sender": "\#(account.text(prefix: "alth"))", "actions": \#(printed)}"#
        #expect(try TransactionIntent(reading: Array(intent.utf8), chain).actions == [action])
    }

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
