import API
import ArgumentParser
import Chain
import Cryptography
import KeyTool
import Terminal
import Testing

@testable import ClientCommands
@testable import CommandSupport

private func address(_ number: UInt8) -> Address {
    Address(SigningKey(seed: [UInt8](repeating: number, count: 32)).publicKey)
}

private func book(_ chain: ChainInfo) -> AssetBook {
    AssetBook(chain, [.init(id: AssetID(3), symbol: "gold", decimals: 2)])
}

@Suite struct DraftFileTests {
    private let now = Timestamp(1_700_000_000_000)

    private func desk() throws -> DraftDesk {
        let chain = try TestChain.info()
        return DraftDesk(chain: chain, book: book(chain), now: now, home: "/nowhere/at/all")
    }

    private func read(_ text: String) throws -> DraftFile {
        try DraftFile.parse(Array(text.utf8), name: "p.json", desk())
    }

    private var bob: String { address(2).text(prefix: "alth") }

    @Test func `a spend is written with units and accounts`() throws {
        let draft = try read(
            """
            {"title": "Pay", "body": "Why.", "deposit": "50alt",
             "actions": [{"type": "spend", "payments": [
                {"recipient": "\(bob)", "amount": "5.5alt"},
                {"recipient": "treasury", "amount": "2gold"}]}],
             "conditions": [{"type": "treasuryAtLeast", "amount": "100alt"},
                            {"type": "heightAtMost", "height": 9},
                            {"type": "executed", "proposal": 2}]}
            """)
        #expect(draft.title == "Pay")
        #expect(draft.body == "Why.")
        #expect(draft.deposit == "50alt")
        #expect(
            draft.decisions == [
                .spend(
                    TreasurySpend(payments: [
                        TreasuryPayment(
                            recipient: address(2), asset: .native, amount: Amount(5_500_000)),
                        TreasuryPayment(
                            recipient: ModuleID.treasury.address, asset: AssetID(3),
                            amount: Amount(200)),
                    ]))
            ])
        #expect(
            draft.conditions == [
                .treasuryAtLeast(asset: .native, amount: Amount(100_000_000)),
                .heightAtMost(Height(9)), .executed(ProposalID(2)),
            ])
    }

    @Test func `every kind can be written`() throws {
        let hash = String(repeating: "01", count: 32)
        let draft = try read(
            """
            {"actions": [
              {"type": "param", "name": "gov.spendSmallDelay", "value": "2h"},
              {"type": "setParameter", "name": "gov.textPlaces", "value": 3},
              {"type": "stream", "recipient": "\(bob)", "amount": "7alt", "over": "2h"},
              {"type": "stream", "recipient": "\(bob)", "tranches": [
                 {"time": "+2h", "amount": "1gold"}, {"time": "+1h", "amount": "2gold"}]},
              {"type": "recall-stream", "stream": 4}, {"type": "return-stake", "escrow": 5},
              {"type": "create-asset", "symbol": "Seat", "decimals": 0,
               "mintAuthority": "governance", "supply": [{"recipient": "\(bob)", "amount": "5"}]},
              {"type": "mint", "amount": "1.5gold", "recipient": "\(bob)"},
              {"type": "upgrade", "name": "2", "version": "\(hash)", "firstEpoch": 4,
               "lastEpoch": 8},
              {"type": "cancel-upgrade", "version": "\(hash)"},
              {"type": "pause", "module": "assets", "duration": "2d"},
              {"type": "resume", "module": "assets"}, {"type": "cancel", "proposal": 6}]}
            """)
        let later = now.advanced(by: 7_200_000)
        #expect(
            draft.decisions == [
                .setParameter(
                    ParameterChange(name: "gov.spendSmallDelay", value: .integer(7_200_000))),
                .setParameter(ParameterChange(name: "gov.textPlaces", value: .integer(3))),
                .stream(
                    StreamPlan(
                        recipient: address(2),
                        schedule: .linear(
                            amount: Amount(7_000_000), start: now, cliff: now, end: later))),
                .stream(
                    StreamPlan(
                        recipient: address(2), asset: AssetID(3),
                        schedule: .tranches([
                            StreamTranche(
                                time: now.advanced(by: 3_600_000), amount: Amount(200)),
                            StreamTranche(time: later, amount: Amount(100)),
                        ]))),
                .recallStream(StreamID(4)), .returnStake(EscrowID(5)),
                .createAsset(
                    AssetCreation(
                        name: "seat", asset: Asset(symbol: "seat", decimals: 0),
                        mintAuthority: .governance,
                        allotments: [AssetAllotment(recipient: address(2), amount: Amount(5))])),
                .mint(
                    AssetMint(
                        asset: AssetID(3), amount: Amount(150), recipient: address(2))),
                .upgrade(
                    UpgradePlan(
                        name: "2", version: try #require(Digest(hex: hash)), firstEpoch: Epoch(4),
                        lastEpoch: Epoch(8))),
                .cancelUpgrade(try #require(Digest(hex: hash))),
                .pause(ModulePause(module: .assets, duration: 2 * Milliseconds.day)),
                .resume(.assets), .cancelQueued(ProposalID(6)),
            ])
    }

    @Test(arguments: KindJSON.all)
    func `a file may have every field that is shown for its kind`(_ kind: KindJSON) throws {
        let names = GovernanceCommand.Kinds.fields(of: kind).map(\.name)
        for name in names where !name.hasPrefix("-") {
            var reader = DraftReader(desk: try desk())
            let text = #"{"actions": [{"type": "\#(kind.kind)", "\#(name)": "x"}]}"#
            _ = reader.draft(try JSON(parsing: text))
            #expect(!reader.problems.contains { $0.message.hasPrefix("unknown field") }, "\(name)")
        }
        #expect(names.isEmpty == (kind.kind == "charter"))
    }

    @Test func `an election has a nomination period, and an appointment has members`() throws {
        let election = try read(
            """
            {"nominations": "3d", "actions": [
              {"type": "election", "name": "board", "seats": 5, "threshold": 3, "term": "1y"}]}
            """)
        let plan = ElectionPlan(name: "board", seats: 5, threshold: 3, term: 365 * Milliseconds.day)
        #expect(election.decisions == [.committee(.elect(plan))])
        #expect(election.nominations == 3 * Milliseconds.day)

        let actions = """
            "actions": [{"type": "appoint", "name": "a", "members": ["\(bob)"], "threshold": 1}]
            """
        let appointment = Appointment(name: "a", roster: Roster([address(2)], threshold: 1))
        #expect(try read("{\(actions)}").decisions == [.committee(.appoint(appointment))])
        #expect(throws: CommandError.self) { try read(#"{"nominations": "3d", \#(actions)}"#) }
    }

    @Test func `decisions about contracts are read by the fields of their kinds`() throws {
        let hash = String(repeating: "01", count: 32)
        let draft = try read(
            """
            {"actions": [
              {"type": "deploy", "code": "\(hash)", "depositMax": "0alt"},
              {"type": "call", "contract": "\(bob)", "method": "go", "arguments": "07",
               "payments": [{"amount": "2gold"}, {"amount": "1alt"}], "depositMax": "1alt"},
              {"type": "set-keeper", "contract": "\(bob)", "keeper": "none"},
              {"type": "resume-contract", "contract": "\(bob)"}]}
            """)
        let code = try #require(Digest(hex: hash))
        let one = Amount(1_000_000)
        let paid = [
            AssetBalance(amount: one), AssetBalance(asset: AssetID(3), amount: Amount(200)),
        ]
        let terms = CallTerms(arguments: [7], payments: paid, depositMax: one)
        #expect(
            draft.decisions == [
                .contract(.create(code: code, keeper: nil, CallTerms(depositMax: .zero))),
                .contract(.call(address(2), code: nil, method: "go", terms)),
                .contract(.setKeeper(address(2), nil)),
                .resumeContract(address(2)),
            ])
    }

    @Test(
        arguments: [
            (#"{"actions": [{"type": "resume", "module": "moon"}]}"#, "actions[0].module: `moon`"),
            (#"{"actions": [{"type": "cancel-upgrade", "version": "1"}]}"#, "[0].version: `1`"),
            ("{", "p.json is not valid JSON"), ("[]", "expected an object"),
            ("{}", "actions: the field is missing"),
            ("{\"actions\": [{\"type\": \"spnd\"}]}", "did you mean `spend`?"),
            ("{\"actions\": [{}]}", "actions[0].type: the field is missing"),
            ("{\"actions\": [7]}", "actions[0]: expected an object"),
            ("{\"actions\": [], \"titel\": \"x\"}", "did you mean `title`?"),
            (
                "{\"actions\": [{\"type\": \"spend\", \"payments\": [{\"recipient\": "
                    + "\"treasury\", \"amount\": \"5\"}]}]}",
                "actions[0].payments[0].amount: `5` has no unit; write \"5alt\""
            ),
            (
                "{\"actions\": [{\"type\": \"spend\", \"payments\": [{\"recipient\": "
                    + "\"nobody\", \"amount\": \"5alt\"}]}]}",
                "actions[0].payments[0].recipient: "
            ),
            ("{\"actions\": [{\"type\": \"spend\", \"payments\": []}]}", "1 to 16 payments"),
            (
                "{\"actions\": [{\"type\": \"param\", \"name\": \"gov.textPlace\", \"value\": 1}]}",
                "did you mean `gov.textPlaces`?"
            ),
            (
                "{\"actions\": [{\"type\": \"param\", \"name\": \"gov.spendSmallDelay\", "
                    + "\"value\": 2}]}",
                "actions[0].value: gov.spendSmallDelay `2`: the unit is missing"
            ),
            (
                "{\"actions\": [{\"type\": \"pause\", \"module\": \"assets\", "
                    + "\"duration\": \"8d\"}]}", "is not within 7 days"
            ),
            (
                "{\"actions\": [{\"type\": \"recallStream\", \"stream\": \"1\"}]}",
                "actions[0].stream: expected a number"
            ),
        ] as [(String, String)])
    func `a mistake is named with its place`(_ text: String, _ expected: String) throws {
        let error = try #require(throws: CommandError.self) { try read(text) }
        #expect(error.message.contains(expected), "\(error.message)")
        #expect(error.message.contains("p.json"))
        #expect(error.code == "proposal.file")
        #expect(error.exit == .usage)
    }
}

@Suite struct ConditionTextTests {
    @Test(
        arguments: [
            ("treasury=100alt", .treasuryAtLeast(asset: .native, amount: Amount(100_000_000))),
            ("treasury>=1gold", .treasuryAtLeast(asset: AssetID(3), amount: Amount(100))),
            ("height<=9", .heightAtMost(Height(9))), ("height=9", .heightAtMost(Height(9))),
            ("executed=3", .executed(ProposalID(3))),
        ] as [(String, ProposalCondition)])
    func `a condition is written with its sign or without`(
        _ text: String, _ expected: ProposalCondition
    ) throws {
        #expect(try ConditionText.parse(text, book(try TestChain.info())) == expected)
    }

    @Test(
        arguments: [
            "", "treasury", "treasury=", "treasury<=5alt", "height>=9", "height=x", "executed=",
            "executed>=3", "treasry=5alt", "=5",
        ])
    func `anything else is refused with a hint`(_ text: String) throws {
        let chain = try TestChain.info()
        let error = #expect(throws: CommandError.self) {
            try ConditionText.parse(text, book(chain))
        }
        #expect(error?.exit == .usage)
        #expect(error?.hint != nil)
    }
}

@Suite struct SimulateTests {
    @Test(
        arguments: [
            (["spend", "bob", "5alt"], ["spend", "bob", "5alt", "--dry-run", "--from", "me"]),
            (["--file", "p"], ["custom", "--file", "p", "--dry-run", "--from", "me"]),
            (
                ["pause", "assets", "2d", "--from", "bob", "--dry-run"],
                ["pause", "assets", "2d", "--from", "bob", "--dry-run"]
            ),
            (["text", "x", "--from=bob"], ["text", "x", "--from=bob", "--dry-run"]),
        ] as [([String], [String])])
    func `a draft is proposed without being sent`(_ words: [String], _ expected: [String]) throws {
        let found = GovernanceCommand.Simulate.draft(words) { "me" }
        #expect(found == expected)
        let command = try ProposeCommand.parseAsRoot(found)
        #expect(!(command is ProposeCommand))
    }
}

@Suite struct NameBookTests {
    @Test func `known addresses in a text become names, and nothing else changes`() {
        let carol = "alth1" + String(repeating: "q", count: 58)
        let names = NameBook([carol: "carol"])
        #expect(
            names.relabel("The account \(carol) has 5 ALT; 6 ALT are needed.")
                == "The account carol has 5 ALT; 6 ALT are needed.")
        #expect(names.relabel(carol) == "carol")
        #expect(names.relabel(carol + "q") == carol + "q")
        #expect(names.relabel("") == "")
        #expect(names.long(carol) == "carol (\(carol))")
        #expect(names.long("alth1x") == "alth1x")
    }

    @Test func `the ledger's accounts have names without a keystore`() throws {
        let chain = try TestChain.info()
        let names = NameBook(chain, home: "/nowhere/at/all")
        let treasury = chain.text(ModuleID.treasury.address)
        #expect(names.short(treasury) == "the treasury")
        #expect(names.relabel("The account \(treasury) has 5 ALT.") == "The treasury has 5 ALT.")
        #expect(
            names.short(chain.text(StreamID(2).account)) == "the account of stream 2")
    }
}

@Suite struct ProposalTextTests {
    private func view() throws -> ProposalView {
        let chain = try TestChain.info()
        let bob = address(2).text(prefix: "alth")
        return ProposalView(chain: chain, names: NameBook([bob: "bob"]), book: book(chain))
    }

    private func proposal(_ changes: String, actions: String = "") throws -> ProposalJSON {
        let whole = try Sample.texts(ActionJSON.self, actions)
        return try Sample.value("{\"actions\": \(whole), \(changes)}")
    }

    @Test func `an action is a sentence with names and units`() throws {
        let view = try view()
        let bob = address(2).text(prefix: "alth")
        let lines = view.actionLines(
            try proposal(
                #""conditions": [{"type": "treasuryAtLeast", "asset": 3, "amount": "100"}]"#,
                actions: """
                    {"type": "spend", "payments": [
                      {"recipient": "\(bob)", "asset": 0, "amount": "5000000"}]},
                    {"type": "setParameter", "name": "a.b", "text": "2h", "expectedText": "1h"},
                    {"type": "mint", "asset": 3, "amount": "150", "recipient": "\(bob)"},
                    {"type": "pause", "module": "assets", "duration": 60000}
                    """))
        #expect(
            lines.rendered == [
                "pays     5 ALT from the treasury to bob (\(bob))", "action   set a.b: 1h → 2h",
                "action   mint 1.5 GOLD for bob (\(bob))", "action   pause assets for 1m",
                "only if  the treasury has at least 1 GOLD",
            ])
    }

    @Test func `an asset that a proposal would create is named in its changes`() throws {
        let view = try view()
        let bob = address(2).text(prefix: "alth")
        let run = try Sample.text(
            DryRunJSON.self,
            """
            {"changes": [
               {"type": "balance", "key": "balance of \(bob)", "asset": 4, "old": "?",
                "new": "?", "oldAmount": "0", "newAmount": "55"},
               {"type": "supply", "key": "supply", "asset": 3, "old": "?", "new": "?",
                "oldAmount": "100", "newAmount": "50"},
               {"type": "other", "key": "records of chain", "old": "", "new": ""}]}
            """)
        let lines = view.dryRunLines(
            of: try proposal(
                "\"status\": \"voting\", \"dryRun\": \(run)",
                actions: #"{"type": "createAsset", "symbol": "seat", "decimals": 1}"#))
        #expect(
            lines.rendered == [
                "would do  balance of bob: 0 SEAT → 5.5 SEAT (+5.5 SEAT)",
                "would do  supply of GOLD: 1 GOLD → 0.5 GOLD (−0.5 GOLD)",
            ])
    }

    @Test func `a parameter beyond its bounds is refused before anything is asked`() throws {
        let chain = try TestChain.info()
        for (name, value) in [
            ("gov.spendSmallDelay", "61d"), ("gov.spendSmallQuorum", "80%"),
            ("gov.spendSmallQuorum", "1/21"), ("gov.textPlaces", "0"),
        ] {
            let error = #expect(throws: CommandError.self) {
                try ParameterChange.parse(name, value, chain)
            }
            #expect(error?.code == "gov.parameter_invalid")
        }
        let edge = try ParameterChange.parse("gov.spendSmallQuorum", "1/20", chain)
        #expect(edge.1 == .ratio(numerator: 1, denominator: 20))
        _ = try ParameterChange.parse("gov.spendSmallDelay", "60d", chain)
    }

    @Test func `a change to what is already is found, however it is written`() throws {
        let chain = try TestChain.info()
        func change(_ name: String, _ value: ParameterValue) -> Decision {
            .setParameter(ParameterChange(name: name, value: value))
        }
        let delay = ParameterID.track(.spendSmall, .delay)
        let quorum = ParameterID.track(.spendSmall, .quorum)
        guard case .ratio(let numerator, let denominator) = chain.parameters[quorum] else { return }
        let twice = ParameterValue.ratio(numerator: 2 * numerator, denominator: 2 * denominator)
        let actions = [
            change(delay.name, chain.parameters[delay]), change(quorum.name, twice),
            change("gov.textDelay", .integer(77)),
        ]
        #expect(chain.unchanged(by: actions) == [delay, quorum])
        for id in [delay, quorum, .general(.depositBase), .general(.minValidators)] {
            let other = try #require(chain.otherValue(of: id))
            let (_, value) = try ParameterChange.parse(id.name, other, chain)
            #expect(!value.isSame(as: chain.parameters[id]), "\(id.name)=\(other)")
        }
    }

    private func ended(
        _ status: String, yes: Int, no: Int, veto: Int, body: String = ""
    ) throws -> ProposalJSON {
        func line(_ name: String, _ numerator: Int, _ isMet: Bool) -> String {
            "\"\(name)\": {\"numerator\": \(numerator), \"denominator\": 100, \"met\": \(isMet)}"
        }
        let result = try Sample.text(StepJSON.self, #"{"height": 9, "reason": ""}"#)
        return try proposal(
            """
            "id": 3, "status": "\(status)", "totalPower": "1000", "body": "\(body)",
            "tally": {"yes": "\(yes)", "no": "\(no)", "abstain": "0", "veto": "\(veto)",
                      "cast": "\(yes + no + veto)",
                      "vetoed": \(3 * veto > yes + no + veto),
                      \(line("quorum", 20, yes + no + veto >= 200)),
                      \(line("approve", 55, yes * 100 > 55 * (yes + no + veto))),
                      \(line("minYes", 6, yes >= 60))},
            "deposit": {"sum": "10", "refund": "fourFifths"}, "result": \(result)
            """)
    }

    @Test func `a long text hides neither the count nor what comes next`() throws {
        let proposal = try ended(
            "voting", yes: 100, no: 200, veto: 0, body: #"# Why\r\n\r\n* first\r\n* second\r\n"#)
        let lines = try
            (view().lines(proposal) + NextText(view: view(), voters: ["bob"]).lines(proposal))
            .rendered
        let body = try #require(lines.firstIndex(of: "  > * first"))
        #expect(lines[body...].prefix(3) == ["  > * first", "  > * second", ""])
        let count = try #require(lines.firstIndex { $0.hasPrefix("turnout") })
        #expect(body < count)
        #expect(lines.last?.hasSuffix(": althing gov vote 3 yes --from bob") == true)
    }

    @Test func `a memo is shown as text, and as digits where it is none`() throws {
        let view = TransactionView(chain: try TestChain.info())
        let text: TransactionJSON = try Sample.value(#"{"memo": "6869", "memoText": "hi"}"#)
        #expect(view.lines(text).rendered.contains("memo    hi"))
        #expect(view.lines(try Sample.value(#"{"memo": "ff"}"#)).rendered.contains("memo    ff"))
    }

    @Test func `why a vote failed is said in words`() throws {
        let view = try view()
        #expect(
            view.outcome(try ended("rejected", yes: 100, no: 50, veto: 0)) == [
                "REJECTED in block 9: 15% of the voting power voted; 20% is required"
            ])
        #expect(
            view.why(try ended("rejected", yes: 100, no: 200, veto: 0))
                == "33.33% of non-abstaining votes were yes; more than 55% is required")
        #expect(
            view.why(try ended("vetoed", yes: 100, no: 0, veto: 200))
                == "66.66% of non-abstaining votes were vetoes; the limit is 33.33%")
        #expect(view.why(try ended("cancelled", yes: 0, no: 0, veto: 0)) == nil)
    }

    @Test func `what would still pass it is one number`() throws {
        let proposal = try ended("voting", yes: 100, no: 200, veto: 0)
        let count = VoteCount(proposal.tally, total: Amount(1_000))
        // (100 + x)·100 > 55·(300 + x)
        #expect(count.missingYes == Amount(145))
        let lines = NextText(view: try view()).lines(proposal).rendered
        #expect(lines.first == "to pass, it needs 0.000145 ALT more in Yes votes")
    }

    @Test func `nobody who has voted is told to vote`() throws {
        let proposal = try ended("voting", yes: 100, no: 200, veto: 0)
        let next = NextText(view: try view(), voters: ["bob"], hasVoted: true)
        #expect(!next.lines(proposal).rendered.joined().contains("gov vote"))
    }

    @Test func `a fully funded proposal is not listed as needing a deposit`() throws {
        let waiting = try proposal(
            #""status": "deposit", "deposit": {"sum": "5", "required": "5", "missing": "0"}"#)
        #expect(try view().line(waiting) == "waiting for its vote to open")
    }

    @Test func `an end that was moved is said`() throws {
        let next = NextText(view: try view())
        func lines(end: Int, hardEnd: Int = 9_000) throws -> [String] {
            next.lines(
                try proposal(
                    """
                    "id": 3, "status": "voting", "opensAtMs": 1000, "endsAtMs": \(end),
                    "hardEndsAtMs": \(hardEnd),
                    "rules": {"period": 5000, "confirm": 600, "delay": 1000},
                    "totalPower": "10", "tally": {"passing": true}
                    """)
            ).rendered
        }
        #expect(try lines(end: 6_000).count == 1)
        #expect(try lines(end: 6_001).first?.contains("voting was extended") == true)
        // The chain stood still for two seconds: nobody moved anything.
        #expect(try lines(end: 8_000, hardEnd: 11_000).count == 1)
    }

    @Test func `what of a deposit is left is shown with who may claim it`() throws {
        let next = NextText(view: try view())
        let bob = address(2).text(prefix: "alth")
        func part(_ amount: Int) throws -> DepositorJSON {
            try Sample.value(#"{"account": "\#(bob)", "amount": "\#(amount)"}"#)
        }
        func lines(_ refund: String, _ depositors: [DepositorJSON]) throws -> [String] {
            next.lines(
                try proposal(
                    """
                    "id": 3, "status": "executed", "deposit": {"sum": "1", "refund": "\(refund)"}
                    """), depositors: depositors
            ).rendered
        }
        let left = [try part(2_000_000)]
        let claim = ": althing gov claim 3 --from bob"
        #expect(try lines("all", left) == ["to refund the deposit, 2 ALT to bob" + claim])
        #expect(try lines("all", []) == [])
        #expect(try lines("none", left) == ["the deposit is forfeited"])
        #expect(
            try lines("fourFifths", left) == [
                "to refund the deposit, 1.6 ALT to bob (80%, because the quorum was not met)"
                    + claim
            ])
        // The ledger rounds what is lost up.
        #expect(
            try lines("fourFifths", [part(2_000_001)]).first?.contains("1.6 ALT to bob") == true)
    }

    @Test func `a time is shown with how far away it is`() {
        let now = Timestamp(1_700_000_000_000)
        #expect(
            WhenText.print(at: Timestamp(1_699_999_875_000), now: now)
                == "2023-11-14 22:11:15 UTC, 2m ago")
        #expect(
            WhenText.print(at: Timestamp(1_700_000_012_000), now: now)
                == "2023-11-14 22:13:32 UTC, in 12s")
        #expect(
            WhenText.print(at: Timestamp(1_700_000_012_000), isFixed: true, now: now)
                == "2023-11-14 22:13:32 UTC")
        #expect(WhenText.print(at: nil) == "?")
    }
}
