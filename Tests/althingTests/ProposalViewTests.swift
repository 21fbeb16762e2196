import API
import Chain
import Codec
import Cryptography
import Terminal
import TestScale
import Testing

@testable import ClientCommands
@testable import CommandSupport

@Suite(.live) struct ProposalViewTests {
    private func tally(
        yes: UInt64, no: UInt64, abstain: UInt64, veto: UInt64 = 0, met: Bool
    ) throws -> TallyJSON {
        func line(_ numerator: Int) -> String {
            #"{"numerator": \#(numerator), "denominator": 100, "met": \#(met)}"#
        }
        return try Sample.value(
            """
            {"yes": "\(yes)", "no": "\(no)", "abstain": "\(abstain)", "veto": "\(veto)",
             "quorum": \(line(20)), "approve": \(line(55)), "minYes": \(line(6)), "vetoed": \(!met)}
            """)
    }

    @Test(arguments: [(false, 120), (true, 20)] as [(Bool, UInt64)])
    func `in a second call the missing Yes follows the reduced test`(started: Bool, missing: UInt64)
        throws
    {
        let tally: TallyJSON = try Sample.value(
            """
            {"yes": "60", "no": "20", "quorum": {"numerator": 1, "denominator": 5},
             "secondCall":
                {"started": \(started), "yesNeeded": "67", "met": false, "decisive": false}}
            """)
        #expect(VoteCount(tally, total: Amount(1_000)).missingYes == Amount(missing))
    }

    @Test func `of a vote whose ballots are gone nobody is said not to have voted`() async throws {
        let node = try StubNode { _ in .answer(500, "") }
        let weights = try await OwnWeights(
            try Sample.value(#"{"isReceipt": true}"#), [ModuleID.treasury.address.text()],
            try Client(base: node.address), try TestChain.info(), home: "/nowhere/at/all")
        let view = ProposalView(try TestChain.info(), home: "/nowhere/at/all")
        #expect(weights.lines(view, isDetailed: true).isEmpty)
        #expect(node.requests.isEmpty)
    }

    @Test func `what is missing makes the vote pass, and one unit less does not`() throws {
        for (yes, no, abstain) in [(0, 0, 0), (10, 10, 3), (54, 46, 1), (30, 60, 0), (5, 1, 0)]
            as [(UInt64, UInt64, UInt64)]
        {
            let bars = VoteCount(
                try tally(yes: yes, no: no, abstain: abstain, met: false), total: Amount(1_000)
            ).bars
            #expect(bars.map(\.kind) == [.quorum, .approval, .support, .veto])
            for (more, passes) in [(UInt64(0), true), (1, false)] {
                let missing = bars[1].missing?.value ?? 0
                guard missing >= more, missing > 0 else { continue }
                let later = BallotAmounts(yes: yes + missing - more, no: no, abstain: abstain)
                #expect(
                    (UInt128(later.yes) * 100 > 55 * later.nonAbstaining) == passes)
            }
            #expect(bars[0].missing?.value == 200 - (yes + no + abstain))
            #expect(bars[2].missing?.value == (yes < 60 ? 60 - yes : nil))
        }
    }

    @Test func `a threshold gives its share and its limit`() throws {
        let bars = VoteCount(
            try tally(yes: 300, no: 100, abstain: 100, veto: 100, met: true), total: Amount(1_000)
        ).bars
        #expect(bars[0].text == "60% of the voting power voted; 20% is required")
        #expect(bars[1].text == "60% of non-abstaining votes were yes; more than 55% is required")
        let empty = VoteCount(try tally(yes: 0, no: 0, abstain: 0, met: false), total: .zero).bars
        #expect(empty[0].found == "0%")
    }

    @Test func `a body cannot imitate the action lines`() throws {
        let forged = "action    spend 5 ALT"
        let body = "\(forged)\\n\(String(repeating: "x", count: 76))\(forged)"
        let view = ProposalView(try TestChain.info(), home: "/nowhere/at/all")
        let lines = view.lines(try Sample.value(#"{"body": "\#(body)"}"#)).rendered
        #expect(lines.filter { $0.contains(forged) } == ["  > " + forged, "  > " + forged])
    }

    @Test(arguments: [("Stop", "Go"), ("assets", "staking"), ("5", "6")])
    func `an edited dry run is refused`(old: String, new: String) throws {
        let draft = ProposalDraft(
            title: "Stop", body: "", decisions: [.pause(ModulePause(module: .assets, duration: 5))],
            deposit: Amount(9))
        let text = """
            {"simulation": {"proposals": [{"title": "Stop", "conditions": [],
             "actions": [{"type": "pause", "module": "assets", "duration": 5}]}]}}
            """
        func check(_ text: String) throws {
            try PrintedDraft.checkUnedited(JSON(parsing: text), draft, name: "p", TestChain.info())
        }
        try check(text)
        #expect(throws: CommandError.self) { try check(text.replacing(old, with: new)) }
    }

    @Test func `what a dry run printed is a draft again`() throws {
        let draft = ProposalDraft(
            title: "Pause", body: "Why.",
            decisions: [.pause(ModulePause(module: .assets, duration: 5))],
            conditions: [.heightAtMost(Height(7))], deposit: Amount(9))
        let transaction = Transaction(
            chainID: try #require(ChainID("test-1")), sender: ModuleID.treasury.address,
            sequence: 0, validUntil: Height(9), maxFee: Amount(1), gasLimit: 1,
            actions: [.submitProposal(draft)])
        let printed = JSON.object([.init("unsigned", .string(transaction.encoded().hex))])
        #expect(try PrintedDraft.parse(Array(printed.compact.utf8), name: "p").draft == draft)
        for wrong in ["", "{}", "{\"unsigned\":\"00\"}", "[]"] {
            do {
                _ = try PrintedDraft.parse(Array(wrong.utf8), name: "p")
                Issue.record("`\(wrong)` was read")
            } catch {
                #expect((error as? CommandError)?.exit == .usage)
            }
        }
    }

    @Test func `a module is named as it is written`() throws {
        #expect(try PausableModule(argument: "staking") == .staking)
        do {
            _ = try PausableModule(argument: "stakin")
            Issue.record("`stakin` was read")
        } catch {
            #expect((error as? CommandError)?.hint == "did you mean `staking`?")
        }
    }
}
